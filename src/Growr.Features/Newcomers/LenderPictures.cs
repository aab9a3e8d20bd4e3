using System.Security.Cryptography;
using System.Text.Json.Serialization;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Pictures;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Newcomers;

/// <summary>
/// The logo and the photo of each lender. They are public, so they are not encrypted. They are in no book or manifest,
/// so they can be removed, and only this node shows them.
/// </summary>
internal sealed class LenderPictures(GrowrNode node, AccountsStore store)
{
    public static readonly FileUse Setting =
        new("setLenderPicture", Access.To(Act.ManageOrganization)) { IsChange = true };

    /// <summary>Replaces the caller's organization's picture of a kind.</summary>
    /// <exception cref="RefusedError">Nothing of the file is kept.</exception>
    public async Task<LenderPicture> SetAsync(Call call, LenderPictureKind kind, SentFile sent)
    {
        call.NeedsLender();
        if (call.Organization.IsSandbox)
            throw new RefusedError(Codes.IllegalState, "A sandbox has no public page, so it needs no pictures.");
        var picture = await Picture.CleanAsync(sent, kind == LenderPictureKind.Logo ? LogoLimits : PhotoLimits)
            ?? throw RefusedError.Invalid("file", "This is not a whole JPEG or PNG picture. Save it as one of these.");
        var row = new LenderPictureRow
        {
            TenantId = call.Tenant.Value,
            Kind = kind,
            Hash = Convert.ToHexStringLower(SHA256.HashData(picture.Bytes))[..HashLength],
            Content = picture.Bytes,
        };
        return await store.DoAsync(async db =>
        {
            if (await db.Set<LenderPictureRow>().FindAsync(row.TenantId, kind) is { } earlier)
                db.Entry(earlier).CurrentValues.SetValues(row);
            else
                db.Add(row);
            return LenderPicture.Of(row.TenantId, kind, row.Hash);
        });
    }

    /// <summary>Null unless an active lender has this picture now.</summary>
    public async Task<Picture?> ReadAsync(TenantId lender, string hash)
    {
        if (node.FindOrganization(lender) is not { Status: OrganizationStatus.Active })
            return null;
        var content = await store.DoAsync(db => db.Set<LenderPictureRow>()
            .Where(row => row.TenantId == lender.Value && row.Hash == hash)
            .Select(row => row.Content).FirstOrDefaultAsync());
        // An organization that has moved here has brought rows that this node never checked.
        return content is not null && content.Length <= PhotoLimits.BytesMax ? Picture.OfStored(content) : null;
    }

    // The pages must load on a slow network.
    private static readonly PictureLimits LogoLimits = new(512 * 512, 100_000);
    private static readonly PictureLimits PhotoLimits = new(1920 * 1080, 1_000_000);

    private const int HashLength = 32;
}

/// <summary>What a lender's picture shows.</summary>
[JsonConverter(typeof(CodeEnumConverter<LenderPictureKind>))]
internal enum LenderPictureKind
{
    /// <summary>It is shown beside the lender's name.</summary>
    Logo,

    /// <summary>It is shown on the lender's page.</summary>
    Photo,
}

/// <summary>A picture that a lender of this node has published.</summary>
/// <param name="OrganizationId">ID of the organization.</param>
/// <param name="Kind">What it shows.</param>
/// <param name="Path">Where this node serves it as JPEG or PNG, relative to its public URL.</param>
internal sealed record LenderPicture(TenantId OrganizationId, LenderPictureKind Kind, string Path)
{
    internal static LenderPicture Of(string tenant, LenderPictureKind kind, string hash) =>
        new(new(tenant), kind, $"lenders/{tenant}/pictures/{hash}");
}

internal sealed class LenderPictureRow
{
    public const string Table = "lender_pictures";

    public required string TenantId { get; init; }
    public required LenderPictureKind Kind { get; init; }

    /// <summary>Of the content, so that a new picture has a new address.</summary>
    public required string Hash { get; set; }

    public required byte[] Content { get; set; }
}
