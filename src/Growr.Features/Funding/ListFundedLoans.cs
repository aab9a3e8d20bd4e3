using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>The loans of a project without their borrowers, for as long as your capital is in it.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="NewestFirst">True to sort by the month of the payout, instead of by reference.</param>
[Named("fundedLoans"), Needs(Act.ReadLoans), Costly]
internal sealed record ListFundedLoans(ProjectKey ProjectKey, bool NewestFirst = false) : ListQuery<Page<FundedLoan>>
{
    public static string PrefixOf(bool isNewestFirst) => isNewestFirst ? "newest/" : "ref/";

    protected override async Task<Page<FundedLoan>> RunAsync(Call call)
    {
        var prefix = PrefixOf(NewestFirst);
        var size = this.Size();
        var loans = new List<(string Place, FundedLoan Shown)>();
        if (await LenderAsync(call) is { } tenant)
        {
            var capital = await ProjectCapital.OfAsync(call.Node, tenant, ProjectKey);
            var (book, today) = (call.Node.BooksOf(tenant).Read("loans"), await call.Node.TodayAsync(tenant));
            // Another member's copy of the book may still lack the newest loans.
            for (var after = this.KeyAfter(prefix);
                loans.Count <= size && capital.After(after, size + 1, NewestFirst).ToList() is [.., var last] some;
                after = last.PublicPlace(NewestFirst))
                loans.AddRange(
                    from loan in some
                    let row = book.Row(loan.Id)
                    where row is not null
                    select (loan.PublicPlace(NewestFirst), FundedLoan.Of(row).With(loan.RiskOn(today))));
        }
        return this.PageOf(loans, prefix, loan => loan.Place, loan => loan.Shown);
    }

    /// <summary>The project's organization; null if the caller may not see its loans.</summary>
    internal async Task<TenantId?> LenderAsync(Call call)
    {
        call.Needs(Scope.FundedPseudonymously);
        // Of a project that one has not funded there are none, whether it exists or not.
        if ((await Positions.OfAsync(call))
            .FirstOrDefault(one => one.ProjectKey == ProjectKey && one.PaidIn.IsPositive) is not { } own
            || !await HasMoneyInAsync(call, own.OrganizationId))
            return null;
        return own.OrganizationId;
    }

    /// <summary>Money of an intent counts while that is FUNDED; other capital, until nothing is owed for it.</summary>
    private async Task<bool> HasMoneyInAsync(Call call, TenantId lender)
    {
        var account = (await call.Node.Funding.Find(lender, ProjectKey))!;
        var paid = account.Rows.Where(one => one.Status == FundingRowStatus.Confirmed).Select(one => one.Row)
            .Where(row => row is { PaymentType: FundingDirection.Incoming, Reverts: null }
                && row.InvestorRef == call.User.Value);
        foreach (var row in paid)
            if (Ids.IsValid(row.IntentId) && await call.Node.Intents.Find(lender, new(row.IntentId!)) is { } intent
                ? intent.Status == IntentStatus.Funded
                : row.Kind == FundingKind.Donation || await IsOwedAsync(row))
                return true;
        return false;

        async Task<bool> IsOwedAsync(FundingRow row) => (await call.Get<FundedLoans>().PlanAsync(lender, account)).Lines
            .Any(line => line.SourceId == row.FundingId && line.IntentId == row.IntentId
                && (line.Principal + line.Yield).IsPositive);
    }
}
