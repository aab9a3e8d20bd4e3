using Growr.Features.Newcomers;

namespace Growr.Web.Portals.Parts;

/// <summary>The pictures of the lenders on one page, read with one query.</summary>
internal sealed class ShownPictures(IReadOnlyList<LenderPicture> pictures)
{
    public static readonly ShownPictures None = new([]);

    /// <param name="visit">Whose page.</param>
    /// <param name="lenders">Null stands for a lender on another node.</param>
    public static async Task<ShownPictures> OfAsync(Visit visit, params IEnumerable<TenantId?> lenders) =>
        lenders.OfType<TenantId>().Distinct().ToList() is [_, ..] own
            ? new(await visit.AskAsPublicAsync(new ListLenderPictures([.. own])))
            : None;

    public string? PathOf(TenantId? lender, LenderPictureKind kind) =>
        pictures.FirstOrDefault(picture => picture.OrganizationId == lender && picture.Kind == kind)?.Path;

    public ShownLender Dress(ShownLender lender) => lender with { Logo = PathOf(lender.Id, LenderPictureKind.Logo) };
}
