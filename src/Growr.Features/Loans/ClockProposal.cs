using System.Collections.Immutable;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;

namespace Growr.Features.Loans;

/// <summary>Pauses the days that a wrong clock has closed too early, for all loans that were late on them.</summary>
internal sealed class ClockProposal() : ProposalKind<EarlyDays>(ApprovalRule.CorrectingClock)
{
    public static readonly ClockProposal Kind = new();

    // Borrowers owe the charges until somebody decides.
    public override TimeSpan? Lifetime => null;

    public override async Task<ProposalText> DescribeAsync(Call call, Words T, EarlyDays change)
    {
        var named = await Task.WhenAll(change.Loans.Take(NamedMax).Select(async loan =>
            $"{await call.Get<BorrowerTexts>().NumberAsync((await call.FindAnyLoanAsync(loan.Key))!)} "
            + $"({T.Of(loan.Charged)})"));
        var list = string.Join(", ", change.Loans.Length > NamedMax ? named.Append("…") : named);
        return new(
            T["Loans that were late on days that had not come: {0}", T.Of(change.Loans.Length)],
            T["On {0} the business date was already {1}. If the clock was ahead, confirm to take back these fees: {2}",
                T.Of(change.Days.FromOn), T.Of(change.Days.UntilOn), list]);
    }

    public override Task CarryOutAsync(Call call, Agreed<EarlyDays> agreed) => Parallel.ForEachAsync(
        agreed.Change.Loans, new ParallelOptions { MaxDegreeOfParallelism = LoansAtOnceMax },
        async (loan, _) => await call.ChangeAsync(new LoanCommands.ExcuseEarlyDays(
            call.IdOf(loan.Key), call.Command, call.User, agreed.Change.Days.FromOn, agreed.Change.Days.UntilOn)));

    protected override EarlyDays? Adopted(EarlyDays change) =>
        change.IsByAdmin ? null : change with { IsByAdmin = true };

    private const int NamedMax = 200, LoansAtOnceMax = 16;
}

/// <param name="Days">From the calendar's day to the business date, when the node noticed that they differ.</param>
/// <param name="Loans">Those with the highest charges come first.</param>
/// <param name="IsByAdmin">False while only the node has proposed it.</param>
internal sealed record EarlyDays(DelinquencyPause Days, ImmutableArray<EarlyCharge> Loans, bool IsByAdmin = false);

internal sealed record EarlyCharge(LoanKey Key, Money Charged);
