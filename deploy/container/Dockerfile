# One node as an image. Build it in the root of the repository:
#   docker build -f deploy/container/Dockerfile -t growr:2.1.0 .
FROM --platform=$BUILDPLATFORM mcr.microsoft.com/dotnet/sdk:10.0 AS build
ARG TARGETARCH
# Compiling ahead of time takes two minutes here, and shortens every start.
ARG READY_TO_RUN=true
WORKDIR /source
COPY .editorconfig BannedSymbols.txt Directory.Build.props Directory.Build.targets Directory.Packages.props ./
COPY LICENSE README.md THIRD-PARTY-NOTICES.txt global.json ./
COPY build build
COPY src src
RUN dotnet publish src/Growr.Host -c Release -a $TARGETARCH --self-contained false -p:PublishReadyToRun=$READY_TO_RUN -o /program

# With the .NET of the base image: its security fixes come with a new base, without a change of the program.
FROM mcr.microsoft.com/dotnet/aspnet:10.0
COPY --from=build /program /program
# A new volume takes the owner of the folder that it covers.
RUN install -d -o $APP_UID -g $APP_UID -m 700 /data /keys /backups
# Not the volume itself: its owner and rights are not always ours, and some have a folder lost+found.
ENV PATH=$PATH:/program GROWR_DATA=/data/growr GROWR_LISTEN=0.0.0.0:49737
VOLUME /data
EXPOSE 8080 49737
USER $APP_UID
# For an API without TLS, behind a proxy. The first start after an upgrade may read the whole journal.
HEALTHCHECK --interval=5s --timeout=6s --start-period=1h --retries=3 \
  CMD ["bash", "-c", \
    "exec 3<>/dev/tcp/127.0.0.1/8080 && printf 'GET /health/ready HTTP/1.0\\r\\n\\r\\n' >&3 && grep -q ^ready <&3"]
# Without a shell in between, which would keep the signal to stop for itself.
ENTRYPOINT ["growr"]
CMD ["run"]
