using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Newcomers;

namespace Growr.Host.Demo;

/// <summary>What the invented lenders publish. Their numbers and domains are reserved for fiction.</summary>
internal static class DemoProfiles
{
    public static PublicProfile Ahero { get; } = new("Ahero", "+12025550110", "office@ahero.example",
        "We are rice and dairy farmers on the Kano plain, and lend to each other for animals, seeds and tools.");

    public static PublicProfile Bondo { get; } = new("Bondo", "+12025550120", "office@bondo.example",
        "We finance the stock of small shops and market stalls.");

    public static PublicProfile Kibuye { get; } = new("Kisumu", "+12025550130", "office@kibuye.example",
        "Women who sew and trade at the market founded us, so that none of them needs a moneylender.");

    public static PublicProfile Mbita { get; } = new("Mbita", "+12025550140", "office@mbita.example",
        "We help fishing families on Lake Victoria to own their nets, and to bring their catch to market fresh.");

    /// <summary>Publishes the picture in the folder Logos that has the first word of the lender's name.</summary>
    public static async Task PublishLogoAsync(Stage stage)
    {
        var name = stage.Node.FindOrganization(stage.Tenant)!.Name.Split(' ')[0].ToLowerInvariant();
        await using var logo = typeof(DemoProfiles).Assembly.GetManifestResourceStream($"logos/{name}")!;
        await stage.Gate.HandleFileAsync(stage.Admin, LenderPictures.Setting, call => call.Get<FileTurns>().WorkAsync(
            stage.Tenant, logo, sent => call.Get<LenderPictures>().SetAsync(call, LenderPictureKind.Logo, sent),
            CancellationToken.None));
    }
}
