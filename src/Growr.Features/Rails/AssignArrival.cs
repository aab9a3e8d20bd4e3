using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails;

/// <summary>
/// Books unmatched money as a repayment of a loan. If the loan cannot take it, it stays unmatched: mobile money is
/// refused, and for other money `doubt` says why.
/// Mobile money for another loan than its `loanKey` suggests stays unmatched until approved under `proposals`.
/// Money from a chain or Lightning can also become capital; if it was dismissed, two admins must ask for the same.
/// So must they for a repayment with money at a typed address, or from the organization's own.
/// </summary>
/// <param name="Key">Key of the arrival.</param>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="ValueDate">The day from which it counts; by default the day the money moved.</param>
/// <param name="IntentId">Instead of a loan: the intent whose capital it is.</param>
/// <param name="SourceId">Instead of a loan: the source whose capital it is.</param>
/// <param name="ProjectKey">The project of that source; by default the one that the money was sent to.</param>
/// <param name="IsGift">True if capital for a source is a donation.</param>
/// <param name="IsSeparate">True if an entry by hand that looks like this money is another payment.</param>
/// <param name="Guarantee">For mobile money: number of the guarantee whose guarantor has paid it. By default that of
/// its code, if the code is for this loan.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record AssignArrival(
    [property: Id] string Key, LoanKey? LoanKey = null, DateOnly? ValueDate = null, IntentId? IntentId = null,
    string? SourceId = null, ProjectKey? ProjectKey = null, bool IsGift = false, bool IsSeparate = false,
    int? Guarantee = null) : ApprovingCommand<ArrivedMoney>
{
    protected override async Task<ArrivedMoney> RunAsync(Call call)
    {
        var (id, money) = (call.ArrivalId(Key), await call.ArrivalAsync(Key));
        var purpose = await PurposeAsync(call, money);
        if (await call.Get<WatchedMoney>().FindAsync(id) is { } seen)
        {
            if (Guarantee is not null)
                throw RefusedError.Invalid("guarantee", "Only mobile money can be assigned to a guarantor.");
            await call.Get<Bookings>().AssignAsync(call, seen, purpose, ValueDate, IsSeparate);
            await call.LookAsync(id);
        }
        else
        {
            var day = ValueDate ?? await call.Get<RailReports>().DayAsync(call.Tenant, money.At);
            var guarantee = Guarantee ?? await GuaranteeOfCodeAsync(call, id);
            await call.Get<Proposals>().SubmitAsync(call, AssignmentProposal.Kind, Key,
                new Assignment(Key, LoanKey!.Value, purpose.ProjectKey, day, guarantee, IsSeparate));
        }
        money = await call.ArrivalAsync(Key);
        if (money.PaymentKey is { } payment)
            await call.ShownAsync(payment);
        if (LoanKey is { } loan)
            await call.ShownAsync(loan);
        return money;
    }

    private async Task<int?> GuaranteeOfCodeAsync(Call call, EntityId id) =>
        await call.Node.Entities.Query<ArrivalView>(new GetArrival(id)) is { Facts.Code: { } code }
        && await call.Node.Entities.Query<ExpectedView>(new GetExpected(Expected.IdOf(call.Tenant, code)))
            is { Facts: var expected } && expected.LoanKey == LoanKey
            ? expected.Guarantee
            : null;

    private async Task<PlacePurpose> PurposeAsync(Call call, ArrivedMoney money) => (LoanKey, IntentId, SourceId) switch
    {
        ({ } loan, null, null) => PlacePurpose.OfLoan((await call.LoanAsync(loan)).ProjectKey, loan),
        (null, { } id, null) when money.Token is not null =>
            await call.Node.Intents.Find(call.Tenant, id) is { Contract.Commitment: var terms } intent
                ? PlacePurpose.OfIntent(intent.ProjectKey, terms.SourceId, id)
                : throw RefusedError.NotFound("No such intent."),
        (null, null, { } source) when money.Token is not null && (ProjectKey ?? money.ProjectKey) is { } project =>
            (await call.Node.Funding.Find(call.Tenant, project))?.Sources.Any(one => one.Source.Id == source) == true
                ? PlacePurpose.OfSource(project, source) with { IsGift = IsGift }
                : throw RefusedError.NotFound($"There is no funding source {Input.Id(SourceId)} in this project."),
        _ => throw RefusedError.Invalid(
            "loanKey", "Name one loan. Money in a wallet can also go to one contract, or to a source of a project."),
    };
}
