# Stand-ins for the public images that deploy/ names.
FROM localhost/debian AS sdk
COPY --from=dotnet . /usr/share/dotnet
ENV PATH=/usr/share/dotnet:/usr/bin RestoreSources=/packages NUGET_FALLBACK_PACKAGES=/packages \
  DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=1 \
  DOTNET_TieredPGO=0 DOTNET_gcServer=0

FROM localhost/debian AS aspnet
COPY --from=dotnet host /usr/share/dotnet/host
COPY --from=dotnet shared /usr/share/dotnet/shared
ENV PATH=/usr/sbin:/usr/bin APP_UID=1654 ASPNETCORE_HTTP_PORTS=8080 DOTNET_RUNNING_IN_CONTAINER=true
RUN useradd --uid $APP_UID --user-group --create-home app

FROM localhost/debian AS caddy
COPY caddy /usr/bin/
ENV XDG_DATA_HOME=/data
CMD ["caddy", "run", "--config", "/etc/caddy/Caddyfile"]

FROM localhost/debian AS postgres
ARG POSTGRES
COPY postgres start-postgres /
ENV PATH=$POSTGRES:/usr/sbin:/usr/bin PGDATA=/var/lib/postgresql/data
RUN useradd --system postgres
STOPSIGNAL SIGINT
ENTRYPOINT ["/start-postgres"]
