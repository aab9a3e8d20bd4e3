using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Loans;
using Growr.Features.Texts;

namespace Growr.Features.Origination;

/// <summary>
/// Asks a borrower whether you may apply for a loan in their name. The borrower gets a code by text message, and sees
/// it under `myCodes`.
/// </summary>
[Needs(Act.ApplyForLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record RequestApplicationOtp(ActorId BorrowerId, ProjectKey ProjectKey, LoanWish Loan)
    : Command<BorrowerAsked>
{
    protected override async Task<BorrowerAsked> RunAsync(Call call)
    {
        var (user, record) = await OnBehalf.BorrowerAsync(call, BorrowerId);
        var key = call.NewId("behalf");
        var id = BehalfGateway.IdOf(call.Tenant, key);
        var earlier = await call.Node.Behalf.Find(id);
        var project = earlier?.ProjectKey == ProjectKey
            ? (await call.Node.Projects.Find(call.Tenant, ProjectKey))!
            : await call.OpenProjectAsync(ProjectKey);
        var planned = PlannedLoan.Dated(
            PlannedLoan.Nearest(project.Offer, Loan.Amount, Loan.Duration), call.Organization, Loan.FirstDueOn,
            Loan.DueDay, await call.TodayAsync(), isRepeat: earlier is not null);
        var door = call.Get<AccountKeys>().Lookup("behalf door", user.Id.Value);
        var sent = await (earlier is null ? call.CountAsync(door, LockPolicy.Agreement, SendAsync) : SendAsync());
        sent.Reply.OrThrow();
        var asked = (await call.Node.Behalf.Find(id))!;
        using var names = await call.Get<Borrowers>().NamesAsync(record);
        if (asked.IsAgreed)
            return new BorrowerAsked(key, asked.ExpiresAt, IsSent: false);
        var code = new WaitingCode(CodePurpose.LoanWanted, OnBehalf.LoanOf(call, key), key, sent.Code!,
            asked.ExpiresAt);
        call.Get<PendingCodes>().Put(
            call.Tenant, names.In(ProjectKey), code with { Amount = Loan.Amount }, call.Now);
        var letter = Letter.Agreement(
            user.Locale, Sender.Of(call.Organization), $"{Loan.Amount}", project.Offer.Name, sent.Code!);
        return new BorrowerAsked(
            key, asked.ExpiresAt, (await call.Get<TextMessages>().TellAsync(user, letter, key)).OrThrow());

        Task<CodeSent> SendAsync() => call.Node.Behalf.Ask(
            id, call.Command, call.User, user.Id, ProjectKey, Loan.Amount, Loan.Duration, planned.DueDates?.Chosen());
    }
}
