using System.Collections.Immutable;
using System.Text.Json;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Marketplace.Partners;
using Growr.Actors.Projects;
using Growr.Features.Credentials;

namespace Growr.Features.Network.Partners;

/// <summary>The asking side of <c>present</c>. The key that a keeper holds counts here as a wallet's key.</summary>
// The link outlasts the removal of its keeper as a partner, so adding that partner again restores it.
internal sealed class Keepers(
    GrowrNode node, PartnerList partners, PartnerLine line, RecordNotes notes, NetworkMetrics metrics) : IKeepers
{
    /// <summary>The reason of the refusal when a keeper gives no sound answer.</summary>
    public const string Away = "KeeperAway";

    /// <summary>Returns null without a keeper, also once the wallet was reset or the partner removed.</summary>
    public async Task<Link?> FindAsync(EntityId record) =>
        await LinkOfAsync(record) is { } link && await IsPartnerAsync(record, link) ? link : null;

    public async Task<Keeper> LinkAsync(EntityId record, PartnerRow partner, string phone, string code)
    {
        var (link, consent, _) =
            await AskAsync(record, new(partner.Did, partner.Name, []), new(PresentationNonce.New(), phone, code));
        if (await node.Holders.BindAsync(record, new(record.Key), consent.Key, besideCredentials: true) is { } refusal)
            throw refusal.Code != Codes.HolderMismatch ? new RefusedError(refusal) : new(refusal.Code,
                "Your account or this record is already linked to another one. Ask the office to reset your wallet.");
        await notes.PutAsync(record, Kept, link);
        return link.Keeper;
    }

    public async Task<IReadOnlyList<string>> CategoriesAsync(EntityId record) =>
        (await FindAsync(record))?.Keeper.Categories ?? [];

    public async Task<ImmutableArray<Presentation>> PresentAsync(
        EntityId record, EligibilityCriteria wanted, string nonce)
    {
        if (await LinkOfAsync(record) is not { } known)
            return [];
        if (!await IsPartnerAsync(record, known))
            throw new RefusedError(Codes.ConsentRequired,
                $"{known.Keeper.Name} keeps your record, but is no longer our partner. Ask the office.");
        var query = JsonSerializer.SerializeToElement(PresentationRequest.ToDcql(wanted));
        var (link, _, answer) = await AskAsync(record, known.Keeper, new(nonce, Holder: known.Holder, Query: query));
        await notes.PutAsync(record, Kept, link);
        var ids = wanted.Credentials.Select(one => one.Id).ToList();
        if (answer.Missing?.Intersect(ids).ToImmutableArray() is [_, ..] missing)
            throw new RefusedError(WalletChoice.Lacking(missing));
        return [.. answer.Presentations.Where(one => ids.Contains(one.CredentialId))];
    }

    /// <summary>The consent that came with the credentials, or else a new one; null if the keeper refuses.</summary>
    /// <exception cref="RefusedError">The keeper is away.</exception>
    public async Task<DebtConsent?> ConsentAsync(EntityId record, Link link, string nonce)
    {
        if (DebtConsent.Read(link.Consent, line.DidOf(record.Tenant), node.Now) is { } last && last.Nonce == nonce)
            return last;
        try
        {
            return (await AskAsync(record, link.Keeper, new(nonce, Holder: link.Holder))).Consent;
        }
        catch (RefusedError refused) when (!refused.Refusal.Retryable)
        {
            return null;
        }
    }

    private async Task<Link?> LinkOfAsync(EntityId record) => await node.Wallets.Find(record) is { Wallet: { } key }
        && await notes.FindAsync(record, Kept) is { } link && link.Holder == key
        ? link
        : null;

    private async Task<bool> IsPartnerAsync(EntityId record, Link link) =>
        await partners.FindAsync(record.Tenant, link.Keeper.OrganizationDid) is not null;

    private async Task<(Link Link, DebtConsent Consent, KeeperAnswer Answer)> AskAsync(
        EntityId record, Keeper keeper, PartnerArguments sent)
    {
        var (answer, code) =
            await line.CallAsync<KeeperAnswer>(record.Tenant, keeper.OrganizationDid, PartnerCall.Present, sent);
        if (answer is { Presentations.Count: <= IdentityLimits.PresentationsMax }
            && DebtConsent.Read(answer.Consent, line.DidOf(record.Tenant), node.Now) is { } consent
            && consent.Nonce == sent.Nonce && consent.Holder == (sent.Holder ?? consent.Holder))
        {
            var all = CredentialCategory.All.Select(one => one.Name).ToList();
            var shared = keeper with { Categories = [.. all.Intersect(answer.Categories ?? all)] };
            return (new(shared, consent.Holder, consent.Text), consent, answer);
        }
        if (answer is not null)
            metrics.Refused("answer");
        throw ErrorOf(code, keeper.Name, isLinking: sent.Holder is null);
    }

    // The keeper's own message is a stranger's text, and is never shown.
    private static RefusedError ErrorOf(string? code, string keeper, bool isLinking) => code switch
    {
        Codes.ConsentRequired when isLinking => new(
            code, $"{keeper} has no consent for your phone number and this code. Get a new code there.", "code"),
        Codes.ConsentRequired => new(
            code, $"{keeper} has no consent to show what this loan needs. Share your record there again. "
                + $"If it is in your wallet now, ask our office to reset your wallet here."),
        Codes.Forbidden => new(Codes.ConsentRequired, $"{keeper} does not have this lender as a partner."),
        Codes.LimitExceeded => new(code, $"{keeper} was asked for your record too often this month. Ask the office."),
        _ => new(new Refusal(Codes.Timeout, $"{keeper} keeps your record and does not answer now. Try again later.")
        {
            Retryable = true,
            Reasons = [Away],
        }),
    };

    /// <summary>A record's keeper, the key that it holds, and the last consent that it has sent.</summary>
    internal sealed record Link(Keeper Keeper, string Holder, string Consent);

    private static readonly NoteKind<Link> Kept = new("keeper", KeptFor: null);
}
