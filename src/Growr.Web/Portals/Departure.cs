using Growr.Actors.Tenancy;
using Growr.Features.Newcomers;

namespace Growr.Web.Portals;

/// <summary>The move that a request was refused for.</summary>
/// <param name="Move">Where to, and how far it has got.</param>
/// <param name="Lender">Null if the refusal fits several organizations that went to the same host.</param>
public sealed record Departure(OrganizationMove Move, Organization? Lender)
{
    /// <summary>Whoever is refused at signing in has no organization yet, so the refusal leads to it.</summary>
    public static Departure? Of(Refusal refusal, TenantId own, IEnumerable<Organization> organizations)
    {
        if (refusal.Code != Codes.OrgMoved)
            return null;
        var moved = organizations.Where(one => one.Move?.ToRefusal().Message == refusal.Message).ToList();
        return moved is [var first, ..]
            ? new(first.Move!, moved.Count == 1 ? first : moved.Find(one => one.Id == own))
            : null;
    }

    /// <summary>For a page that was not found: the move of the lender or public project in its address.</summary>
    internal static Departure? OfMissing(GrowrNode node, string? lenderId, string? projectKey)
    {
        var lender = projectKey is not null ? node.MovedLenderOf(new(projectKey))
            : lenderId is not null ? node.FindOrganization(new(lenderId))
            : null;
        if (lender is { Move: { } move })
            return new(move, lender);
        return lenderId is not null && node.DeletedAfterMove().FirstOrDefault(one => one.Id == lenderId) is { } left
            ? new(left.Move, null)
            : null;
    }
}
