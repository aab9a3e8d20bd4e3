using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Manual;

/// <summary>The program and the library, installed outside the checkout as their users install them.</summary>
[Requires(Need.Build)]
public sealed class InstallTests
{
    [Fact, Requires(Need.Tools)]
    public Task The_tool_is_installed_from_its_package_tells_its_story_and_cleans_a_photo() =>
        RunAsync(
            """
            dotnet pack "$root/src/Growr.Host" -c "$configuration" --no-build -p:PublishReadyToRun=false -o packages
            export NUGET_PACKAGES=$PWD/restored      # a package of an earlier run would be taken for this one
            dotnet tool install growr --tool-path tools --source packages
            program=$(dirname "$(find tools -name growr.dll)")
            for file in LICENSE THIRD-PARTY-NOTICES.txt; do cmp "$root/$file" "$program/$file"; done
            [ "$(find "$program" -name 'libSkiaSharp.*' | wc -l)" = 3 ]
            tools/growr demo --json | grep '"books"' >/dev/null

            exec 3< <(exec tools/growr run --data data --http 127.0.0.1:0 --listen 127.0.0.1:0 2>&1)
            trap "kill $!; wait $!" EXIT
            while read -r line <&3 && echo "$line" >>said && [[ $line != *'first operator: '* ]]; do :; done
            . "$root/tests/curl-story.sh" "$(grep -om 1 'http://[^ ]*/graphql' said)" \
                "$(grep -oP 'first operator: \K[\w-]+' said)" >/dev/null
            . "$root/tests/photo-story.sh"
            """,
            "The photo is cleaned"
        );

    [Fact]
    public Task The_library_is_installed_from_its_package_and_runs_its_first_sample() =>
        RunAsync(
            """
            dotnet pack "$root/src/Growr.Hypercore" -c "$configuration" --no-build -o packages
            export NUGET_PACKAGES=$PWD/restored
            mkdir sample && cd sample
            dotnet new console --no-restore
            printf '<configuration><packageSources><add key="here" value="../packages" /></packageSources></configuration>' >nuget.config
            # The first two samples of the library's page are one program.
            awk '/^```csharp$/ { on = ++blocks <= 2; next } /^```$/ { on = 0 } on' "$root/src/Growr.Hypercore/README.md" >Program.cs
            dotnet add package Growr.Hypercore
            cmp "$root/LICENSE" "$NUGET_PACKAGES"/growr.hypercore/*/LICENSE
            dotnet run
            """,
            "has 2 blocks, intact"
        );

    [Fact, Requires(Need.Deep)]
    public Task The_program_is_built_from_a_clone_with_the_runtime_it_needs() =>
        RunAsync(
            """
            git clone --quiet --depth 1 "file://$root" source
            runtime=$(dotnet msbuild source/src/Growr.Host -getProperty:NETCoreSdkPortableRuntimeIdentifier)
            CI= dotnet publish source/src/Growr.Host -c Release -r "$runtime" --self-contained -o alone \
                -p:PublishReadyToRun=false
            for file in LICENSE THIRD-PARTY-NOTICES.txt; do cmp "source/$file" "alone/$file"; done
            DOTNET_ROOT=/nowhere alone/growr demo --json
            """,
            "\"books\""
        );

    private static async Task RunAsync(string script, string said)
    {
        using var folder = new TestFolder();
        var configuration = AppContext.BaseDirectory.Contains("Release", StringComparison.Ordinal)
            ? "Release"
            : "Debug";
        Assert.Contains(
            said,
            await Bash.RunAsync(
                script,
                folder.Path,
                ("root", Sources.Root),
                ("configuration", configuration),
                ("DOTNET_NOLOGO", "1")
            ),
            StringComparison.Ordinal
        );
    }
}
