using System.Reflection;
using System.Runtime.Loader;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Upgrades;

/// <summary>The last release, which <c>tests/setup</c> has built.</summary>
[CollectionDefinition, Requires(Need.Build, Need.PostgreSql)]
public sealed class LastRelease
{
    /// <summary>Its Growr.Actors, beside ours.</summary>
    public static async Task<Assembly> ActorsAsync() => new AssemblyLoadContext(ReleasedProgram.Commit)
        .LoadFromAssemblyPath(
            Path.Combine(Path.GetDirectoryName(await ReleasedProgram.FindAsync())!, "Growr.Actors.dll"));
}
