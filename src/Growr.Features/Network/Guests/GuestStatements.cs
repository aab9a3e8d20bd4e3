using System.Text.Json;
using Growr.Actors.Books;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Ledgers;
using Growr.Features.Rails.Paying;

namespace Growr.Features.Network.Guests;

/// <summary>States what an investor of this node would read in intents, funding entries and returns.</summary>
internal sealed class GuestStatements(
    GrowrNode node, IntentDesk desk, FundingProgresses progresses, FundedLoans loans, GuestAccounts guests)
{
    /// <summary>One statement for each project in which the guest has an intent.</summary>
    public async Task<List<string>> SignAsync(Call call, string investorDid)
    {
        var (signer, signed) = (node.Verifiers.SignerOf(call.Tenant), new List<string>());
        var projects = desk.OwnIn(call.Tenant, call.User).Select(one => one.Project).Distinct().ToList();
        var contact = (await guests.FindAsync(call.User))?.Contact;
        Dictionary<ProjectKey, StatedReturns>? returns = null;
        foreach (var project in projects)
        {
            // An intent hears of money after the account, so in this order the entries cover what it counts.
            var place = desk.Between(call.User, call.Tenant, project);
            var view = (await node.Intents.Find(place))!;
            var account = await node.Funding.Find(call.Tenant, project);
            var entries = account is null ? [] : LocalLedgers.StatedTo(account, call.User);
            if (entries.Count > 0) returns ??= await ReturnsAsync(call);
            var shown = await Task.WhenAll(view.Intents.Select(async one =>
                Stated(await desk.ShownAsync(call.Caller.User, call.Tenant, one),
                    await progresses.OfAsync(call.Tenant, one))));
            signed.Add(new Statement
            {
                Organization = signer.Did(),
                Investor = investorDid,
                IssuedAtSeconds = call.Now.ToUnixTimeSeconds(),
                Version = view.Version,
                Project = JsonSerializer.SerializeToElement(PublicProjectBook.Sanitized(
                    call.Books.Read("projects").Row(BookKeys.Project(project))!,
                    [.. shown.Select(intent => intent.SourceId)])),
                Security = (await node.Projects.Find(call.Tenant, project))!.Offer.AskedSecurity(),
                Approvals = call.Organization.ForInvestors(),
                ContactHash = contact is null ? null : UnsentSteps.HashOf(investorDid, contact),
                Actions = InvestCall.NewActions,
                Intents = shown,
                Entries = entries,
                Terms = account?.Senior?.Terms,
                Health = account?.Senior is not null && Intent.ShowsHealth(view.Intents[^1].Status)
                    ? (await ProjectHealth.OfAsync(node, call.Tenant, account, view.Intents[^1].Id)).Stated()
                    : null,
                Notes = view.Lines is null
                    ? null
                    : call.Get<LocalLedgers>().NotesOf(place, view).ConvertAll(note => note.Call!),
                Returns = returns?.GetValueOrDefault(project),
                Risk = view.Intents.Any(one => one.Status == IntentStatus.Funded)
                    ? await RiskAsync(call.Tenant, account!)
                    : null,
            }.Sign(signer));
        }
        return signed;
    }

    private async Task<StatedRisk> RiskAsync(TenantId tenant, FundingView account)
    {
        var sums = (await loans.RiskAsync(tenant, account)).Sums();
        return new(sums.AtRiskPercent!.Value, sums.Provision!.Value, (await loans.PlanAsync(tenant, account)).Cash)
        {
            Secured = sums.Secured,
        };
    }

    private static StatedIntent Stated(IntentView intent, FundingProgress? progress) => new(intent.Id, intent.Status)
    {
        Amount = intent.Amount,
        SourceId = intent.SourceId,
        ContractHash = intent.Contracts.LastOrDefault()?.Hash,
        Countersigned = intent.Contracts is [.., var last] ? last.OriginatorSignedAt is not null : null,
        PayTo = intent.PayTo is { } to ? new(to.NetworkName, to.TokenName, to.Bank, to.Address) : null,
        Quote = progress?.Quote is var (amount, _, asked)
            ? new(amount, new(asked.Token, asked.Units, asked.Digits), asked.Until, asked.Rate, asked.Invoice)
            : null,
        Payments = progress?.Payments.Select(one =>
            new StatedPayment(one.Proof!, one.Token, one.State, one.Confirmations, one.ConfirmationsNeeded)).ToList(),
        InvestorAddress = intent.InvestorAddress,
        NewInvestorAddress = intent.NewAccount?.InvestorAddress,
        Funded = intent.Funded,
        RepaidPrincipal = intent.RepaidPrincipal,
        RepaidYield = intent.RepaidYield,
        Messages = [.. intent.Messages.Select(one => new StatedMessage(one.At, one.By == intent.InvestorId, one.Text))],
    };

    private static async Task<Dictionary<ProjectKey, StatedReturns>> ReturnsAsync(Call call)
    {
        var (all, today) = (new Dictionary<ProjectKey, StatedReturns>(), await call.TodayAsync());
        for (var list = new ListReturns { First = Paging.SizeMax }; list is not null;)
        {
            var page = await call.Gate.AskAsync(call.Caller, list);
            foreach (var one in page.Edges.Select(edge => edge.Node))
                all[one.ProjectKey] = new(today, one.Owed, one.Lost, one.ExpectedOn, one.OwedThen)
                {
                    Impairment = one.Impairment,
                    Covered = one.Covered,
                    HasYearlyReturn = one.YearlyReturn is not null,
                    PaidToOthers = [.. PaidToOthers(one, today)],
                };
            list = page.PageInfo.HasNextPage ? list with { After = page.PageInfo.EndCursor } : null;
        }
        return all;
    }

    private static IEnumerable<StatedPaymentToOthers> PaidToOthers(ProjectReturn returns, DateOnly today)
    {
        foreach (var (on, amount, reason) in returns.PaidToOthers)
            yield return new(on, amount, reason);
        if (returns.CostDebt is { } debt)
            yield return StatedPaymentToOthers.OfCostDebt(returns.LastCostOn ?? today, debt);
    }
}
