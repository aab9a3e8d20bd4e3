using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Payments;

namespace Growr.Features.Funding;

/// <summary>
/// Enters money that arrived by bank. What cannot be assigned is kept as UNMATCHED, never refused; what counts gets a
/// signed receipt. An investor's money that is dated over 35 days back needs `confirmFunding`.
/// </summary>
[Needs(Act.HandleFunding), ForKeys(ApiRight.RecordFunding), OnRepeat(Repeat.RunAgain)]
internal sealed record Fund(ProjectKey ProjectKey, IncomingFunding Funding) : Command<FundingRowView>
{
    protected override Task<FundingRowView> RunAsync(Call call) => PostAsync(call, approved: null);

    /// <summary>With the key of a proposal, this enters it.</summary>
    internal async Task<FundingRowView> PostAsync(Call call, FundingKey? approved)
    {
        var (account, key) = (await call.AccountAsync(ProjectKey), approved ?? call.NewEntry());
        var intent = await call.IntentOfAsync(account, Funding.IntentId);
        FundingAccess.CheckInvestor(intent, Funding.InvestorRef, "funding.investorRef");
        await call.CheckValueDateAsync(Funding.ValueDate);
        var isSenior = account.IsSenior(Funding.SourceId);
        var needsApproval = approved is null && Funding.Kind == FundingKind.Principal
            && (isSenior || intent is not null || account.HasJuniorContract())
            && await call.IsFarBackAsync(Funding.ValueDate);
        var loans = await call.SumsForAsync(account, Funding.SourceId, Funding.IntentId);
        var entry = new FundingCommands.Fund(
            call.FundsOf(ProjectKey), call.Command, call.User, key, Funding.SourceId, Funding.Amount, Funding.Kind,
            Funding.InvestorRef ?? intent?.Investor.Value, Funding.IntentId, Funding.Proof, Funding.ValueDate,
            FundingAccess.SignedHash(intent))
        {
            Agreed = FundingAccess.AgreedBy(intent, account.Currency),
            Loans = loans,
            BankAccount = approved is null
                ? await call.BankAccountAsync(Funding.BankAccount, account, Funding.SourceId)
                : Funding.BankAccount,
            EarnsFrom = isSenior || loans is { SharesByTime: true } ? await LaterSigningDayAsync(call, intent) : null,
            Proposal = needsApproval ? new(IsSeparate: Funding.IsSeparate) : null,
        };
        var purpose = new PlacePurpose(ProjectKey, null, Funding.SourceId, intent?.Id, IsGift: false);
        var money = new HandEntry.Incoming(
            entry.EntityId, purpose, Funding.Amount, Funding.ValueDate, Funding.Proof, Funding.IsSeparate)
        {
            Reuse = Funding.ReusesReference
                ? Reuse.OfCapital(
                    entry.EntityId, key, Funding.SourceId, Funding.Proof, Funding.Amount, Funding.ValueDate)
                : null,
        };
        await call.Get<HandEntries>().EnterAsync(call, money, () => SendAsync(call, account, entry));
        return await call.ShownAsync(ProjectKey, key, Funding.IntentId);
    }

    private static async Task<CommandReply> SendAsync(Call call, FundingView account, FundingCommands.Fund entry)
    {
        await call.RequireFreeReferenceAsync(account, entry.FundingKey, entry.Proof);
        return (await call.Node.Funding.Fund(entry)).Reply.OrThrow();
    }

    private async Task<DateOnly?> LaterSigningDayAsync(Call call, Intent? intent)
    {
        if (intent?.Contract?.Investor is not { } signature || Funding.Kind != FundingKind.Principal)
            return null;
        var signedOn = (await call.Node.Dates.DaysOfAsync(call.Organization))(signature.At);
        // The calendar is ahead of the business date until the day before has been closed.
        var from = DateOnly.FromDayNumber(Math.Min(signedOn.DayNumber, (await call.TodayAsync()).DayNumber));
        if (from <= Funding.ValueDate)
            return null;
        return from;
    }
}
