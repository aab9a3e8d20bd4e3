using System.Collections.Immutable;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Credentials;
using Growr.Features.Notifications;

namespace Growr.Features.Network.Partners;

/// <summary>
/// Lets a partner see some of your credentials for 30 days, and ask its own partners for your debts. Those who know you
/// then learn where you apply. It replaces your earlier consent for this partner, and `revokeConsent` ends it.
/// </summary>
/// <param name="OrganizationDid">DID of one of the `partners`.</param>
/// <param name="Categories">Kinds of credentials that it may see, such as credit-history.</param>
/// <param name="Pin">Your PIN.</param>
[Needs(Act.ReadCreditRecord), OnRepeat(Repeat.RunAgain)]
internal sealed record ShareRecord(string OrganizationDid, ImmutableArray<string> Categories, string Pin)
    : Command<SharedRecord>
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(30);

    /// <summary>The categories to offer. The histories are among them even before they are issued.</summary>
    public static ImmutableArray<string> Choices(IEnumerable<CredentialView> held) =>
    [
        .. held.Select(one => one.Category).Prepend(CreditHistories.Category).Append(CreditHistories.OfGuarantees)
            .Intersect(CredentialCategory.All.Select(one => one.Name)),
    ];

    protected override async Task<SharedRecord> RunAsync(Call call)
    {
        var partner = await call.Get<PartnerList>().RequireAsync(call.Tenant, OrganizationDid);
        var pin = Input.Pin(Pin);
        if (Categories.IsEmpty)
            throw RefusedError.Invalid("categories", "Choose at least one kind of credential.");
        if (Categories.FirstOrDefault(one => CredentialCategory.Named(one) is null) is { } unknown)
            throw RefusedError.Invalid("categories", CredentialCategory.Unknown(unknown));
        (await call.Get<Logins>().ProveAsync(call.User, pin)).OrThrow();
        var (id, consentId, shared) = (call.OwnRecordId(), call.NewId("consent"), call.Get<SharedRecords>());
        var given = shared.ConsentsFor(partner.Did, await GrantAsync(call, consentId)).ToList();
        var consent = given.Find(one => one.Id == consentId) ?? throw RefusedError.CommandReused;
        foreach (var earlier in given.TakeWhile(one => one != consent))
            await shared.EndAsync(id, earlier, call.User);
        if (await call.Get<UserAccounts>().FindAsync(call.User) is { } borrower)
            await call.Get<TextQueue>().AddAsync(
                borrower, consentId, MessageKind.News, new SharingCodeText(partner.Did, consentId), isAwaited: true);
        return new(shared.CodeOf(id, consent), consentId, consent.Until);
    }

    private async Task<CreditRecordView> GrantAsync(Call call, string consentId)
    {
        var (id, record) = await call.Get<Borrowers>().OwnAsync(call);
        if (record.Custodian != Custodian.Custodial)
            throw new RefusedError(
                Codes.IllegalState, "Your credentials are in a wallet of your own, so this node cannot use them.");
        // A repeat must be the same command.
        var until = record.Consents.FirstOrDefault(one => one.Id == consentId)?.Until ?? call.Now + Lifetime;
        (await call.Node.Wallets.Send(new CreditRecordCommands.GrantConsent(id, call.Command, call.User, consentId,
            OrganizationDid, KeyHistory.SharingPurpose, [.. Categories.Distinct()], until, IsOnce: false))).OrThrow();
        return (await call.Node.Wallets.Find(id))!;
    }
}

/// <summary>A consent that shares your record with a partner.</summary>
/// <param name="Code">Six digits, to send with `linkRecord` at the partner. Five wrong codes end the consent.</param>
/// <param name="ConsentId">ID of the consent, to send with `revokeConsent`.</param>
/// <param name="Until">When the consent ends.</param>
internal sealed record SharedRecord(string Code, string ConsentId, DateTimeOffset Until)
{
    public override string ToString() => "shared record";
}
