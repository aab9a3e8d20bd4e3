using Growr.Host.Tests.Deploy;
using Growr.Host.Tests.Support;

[assembly: AssemblyFixture(typeof(ImageBuild))]

namespace Growr.Host.Tests.Deploy;

/// <summary>
/// The steps of the Dockerfile, run on a clone without an engine for containers. Tests that publish share it, so the
/// sources are compiled once.
/// </summary>
public sealed class ImageBuild : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly Lock _turn = new();
    private Task? _built;

    /// <summary>Runs a script in the folder that has the copied <c>source</c> and the built <c>program</c>.</summary>
    public async Task<string> RunAsync(string script)
    {
        RequiresAttribute.Check(Need.Build);
        lock (_turn)
            _built ??= RunHereAsync(Steps);
        await _built;
        return await RunHereAsync(script);
    }

    public void Dispose() => _folder.Dispose();

    private Task<string> RunHereAsync(string script) =>
        Bash.RunAsync(script, _folder.Path, ("root", Sources.Root), ("DOTNET_NOLOGO", "1"), ("CI", ""),
            // The default of the image takes minutes more.
            ("READY_TO_RUN", Depth.Pick("false", "false", "true")));

    private const string Steps = """
        git clone --quiet --depth 1 "file://$root" context
        . "$root/tests/compiler.env"
        mkdir source
        cd context
        sed '/^FROM .*aspnet/,$d' deploy/container/Dockerfile >../steps
        eval "$(sed -nE 's#^COPY (.*) ([^ ]+)$#cp -r \1 ../source/\2#p' ../steps)"
        cd ../source
        export TARGETARCH=$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')
        eval "$(sed -nE 's#^RUN (.*) /program$#\1 ../program#p' ../steps)"
        """;
}
