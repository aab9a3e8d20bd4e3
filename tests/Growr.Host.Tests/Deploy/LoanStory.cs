using System.Text.RegularExpressions;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Deploy;

/// <summary>A loan from the first sign-in to the last repayment, on a node that nobody uses yet.</summary>
internal static partial class LoanStory
{
    /// <returns>The ID of its organization.</returns>
    public static async Task<string> TellAsync(Uri api, string setupCode)
    {
        var told = await Bash.RunAsync(
            """bash tests/curl-story.sh "$api" "$code" """,
            Sources.Root,
            ("api", api.AbsoluteUri),
            ("code", setupCode)
        );
        return Assert.Single(Organization().Matches(told)).Groups[1].Value;
    }

    [GeneratedRegex("\"createOrganization\":{\"id\":\"([^\"]+)")]
    private static partial Regex Organization();
}
