using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Payments;

namespace Growr.Features.Funding;

/// <summary>
/// Enters money that has left in another order than `planRepayment` allows. It counts once another admin confirms it
/// with `confirmRefund`; until then `funding` lists it under `outOfOrderRefunds`.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Funding">The money that was paid back.</param>
/// <param name="Reason">Why it left in this order, up to 500 characters. Every investor who loses by it can read
/// this, so name nobody.</param>
[Needs(Act.HandleFunding), OnRepeat(Repeat.RunAgain)]
internal sealed record ProposeRefund(ProjectKey ProjectKey, OutgoingFunding Funding, string Reason)
    : Command<OutOfOrderRefund>
{
    protected override async Task<OutOfOrderRefund> RunAsync(Call call)
    {
        var (account, key) = (await call.AccountAsync(ProjectKey), call.NewEntry());
        var row = (await Funding.PlacedAsync(call, account)).AsRow(key);
        await call.IntentOfAsync(account, Funding.IntentId);
        await call.CheckValueDateAsync(Funding.ValueDate);
        if ((account.OutOfOrder ?? []).All(refund => refund.Row.Key != key))
            await call.RequireNoCostDebtAsync(account, row);
        var entry = new HandEntry.Refund(call.FundsOf(ProjectKey), Funding.Proof)
        {
            Reuse = call.ReuseOf(account, row, Funding.ReusesReference),
        };
        return await call.Get<HandEntries>().EnterAsync(call, entry, () => SendAsync(call, account, row));
    }

    private async Task<OutOfOrderRefund> SendAsync(Call call, FundingView account, FundingRow row)
    {
        await call.RequireFreeReferenceAsync(account, row.Key, Funding.Proof);
        var proposal = new FundingCommands.ProposeRefund(
            call.FundsOf(ProjectKey), call.Command, call.User, row, Input.Words(Reason));
        var loans = await call.Get<FundedLoans>().SumsAsync(call.Tenant, account);
        (await call.Node.Funding.Send(proposal with { Loans = loans })).OrThrow();
        return ((await call.AccountAsync(ProjectKey)).OutOfOrder ?? []).FirstOrDefault(one => one.Row.Key == row.Key)
            ?? throw RefusedError.NotFound("No such refund waits for a second admin.");
    }
}
