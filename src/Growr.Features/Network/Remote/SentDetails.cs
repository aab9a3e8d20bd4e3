using System.Text.Json.Nodes;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Remote;

namespace Growr.Features.Network.Remote;

/// <summary>Compares a statement with the accounts, contacts and waivers that this node has sent.</summary>
internal sealed class SentDetails(RemoteIntents intents, Holders holders, AccountKeys keys)
{
    public const string OtherAccount = "OTHER_ACCOUNT", OtherContact = "OTHER_CONTACT", OtherWaiver = "OTHER_WAIVER";

    public async Task<List<string>> WarningsAsync(RemoteDeal deal, Statement latest)
    {
        var warnings = new List<string>();
        var taken = (deal.State.Details ?? []).Select(step => AccountIn(deal, step)).OfType<string>().ToList();
        if (UnsentSteps.HasOtherAccount(latest.Current(), taken, AccountIn(deal, deal.State.Step)))
            warnings.Add(OtherAccount);
        if (latest.ContactHash != deal.State.FirstContactHash
            && UnsentSteps.HasOtherContact(deal.State, latest, await ContactsAsync(deal)))
            warnings.Add(OtherContact);
        if (UnsentSteps.HasOtherWaiver(deal.State, latest))
            warnings.Add(OtherWaiver);
        return warnings;
    }

    /// <summary>What a warning is about, so that each further change is told too. It shows no account.</summary>
    public string? SubjectOf(string warning, Statement? latest) => (warning, latest?.Current()) switch
    {
        (OtherAccount, { } intent) => Mark($"{intent.InvestorAddress}\n{intent.NewInvestorAddress}"),
        (OtherContact, not null) => Mark($"{latest!.ContactHash}"),
        (OtherWaiver, not null) => $"{latest!.Health?.WaivedUntil:O}",
        _ => null,
    };

    private string Mark(string stated) => keys.Lookup("stated details", stated)[..MarkChars];

    // A lender has one contact for all of an investor's projects.
    private async Task<List<string>> ContactsAsync(RemoteDeal deal)
    {
        var sent =
            from other in await intents.OfAsync([deal.Investor])
            where other.OrganizationDid == deal.OrganizationDid
            from step in (other.State.Details ?? []).Append(other.State.Step)
            select (string?)ArgumentsOf(other, step)?["contact"];
        return [.. sent.Append((await holders.FindAsync(deal.Investor))?.Contact).OfType<string>()];
    }

    private string? AccountIn(RemoteDeal deal, RemoteStep? step)
    {
        var arguments = ArgumentsOf(deal, step);
        return ((string?)(arguments?["commitment"] ?? arguments)?["investorAddress"])?.Trim();
    }

    private JsonObject? ArgumentsOf(RemoteDeal deal, RemoteStep? step) =>
        step?.Action is RemoteAction.AcceptInvitation or RemoteAction.ChangeDetails
            ? intents.Open<JsonObject>(deal.Id, step.Arguments)
            : null;

    private const int MarkChars = 12;
}
