using Growr.Actors.Identity.Jose;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Notifications;
using Growr.Node.Documents;

namespace Growr.Features.Sheets;

/// <summary>
/// Pledges for the loans of your group for a year. With a card it counts once an admin has confirmed it. FORBIDDEN
/// within a day of a PIN reset.
/// </summary>
/// <param name="ContractHash">`hash` of the `pledgePaper` that was read.</param>
/// <param name="Pin">The PIN, 4 to 6 digits.</param>
[Needs(Act.ApplyForLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record SignPledge(string ContractHash, string Pin) : Command<Pledge>
{
    protected override async Task<Pledge> RunAsync(Call call)
    {
        call.Needs(Scope.Self);
        await call.Get<Pledges>().ChangeAsync(call, call.User, $"sign {ContractHash}", own => SignAsync(call, own));
        return await Pledge.OfAsync(call, call.User);
    }

    internal static SignableDocument PaperOf(Call call, User person, ISigner signer, Money total, DateOnly today) =>
        GuaranteePaper.OfPledge(call, person, signer, total, today, SignedPledge.UntilFrom(today));

    private async Task<SignedPledge?> SignAsync(Call call, Pledger member)
    {
        var today = await call.TodayAsync();
        var total = member.ToSignOn(today) ?? throw Pledges.NotAsked;
        var person = await call.ProveGuarantorAsync(Pin);
        using var keys = await GuaranteePaper.KeysAsync(call, member.GroupId);
        var signer = new Ed25519Signer(keys);
        var paper = PaperOf(call, person, signer, total, today);
        if (ContractHash != paper.Hash)
            throw ConfirmPledge.NotCurrent;
        GuaranteePaper.Keep(call, paper, signer);
        var signed = new SignedPledge(total, today, paper.Hash, AwaitsConfirmation: person.CardNumber is not null);
        // Whoever has taken her PIN cannot pledge unnoticed.
        await call.Get<TextQueue>().AddAsync(
            person, $"pledge:{call.Command}", MessageKind.News, new PledgeText(paper.Hash), isAwaited: true);
        return signed;
    }
}

/// <summary>
/// For a member who is asked to pledge: the paper to sign. Otherwise the one that was signed; null if there is none.
/// </summary>
/// <param name="UserId">For admins and auditors: the member. Members leave it out, and get their own.</param>
[Named("pledgePaper"), Needs(Act.ReadLoans)]
internal sealed record GetPledgePaper(ActorId? UserId = null) : Query<DocumentView?>
{
    protected override async Task<DocumentView?> RunAsync(Call call)
    {
        call.Needs(UserId is null ? Scope.Self : Scope.OwnOrganization);
        var member = await call.Get<Pledges>().OfAsync(call.Tenant, UserId ?? call.User);
        var today = await call.TodayAsync();
        if (UserId is not null || member?.ToSignOn(today) is not { } total)
            return member?.Signed is { } signed && call.Node.Documents.Find(call.Tenant, signed.PaperHash) is { } kept
                ? DocumentView.Of(kept)
                : null;
        using var keys = await GuaranteePaper.KeysAsync(call, member.GroupId);
        var person = (await call.Get<UserAccounts>().FindAsync(call.User))!;
        return DocumentView.Of(SignPledge.PaperOf(call, person, new Ed25519Signer(keys), total, today));
    }
}
