using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Sheets;

/// <summary>
/// Opens the collection sheet of a group and a day; asking again gives the same one. ILLEGAL_STATE while the group has
/// another open sheet. LIMIT_EXCEEDED while its agent has a sheet open more than 7 days after its day, or answers for
/// more cash than `agentCashMax`. A sheet of today or later that was cancelled without amounts opens again.
/// </summary>
/// <param name="GroupId">ID of the group.</param>
/// <param name="On">The day of the meeting, up to 7 days ahead. Only admins open a past day, up to a year back.
/// </param>
[Needs(Act.CollectCash), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record OpenSheet(string GroupId, DateOnly On) : Command<ShownSheet>
{
    // A repaid loan keeps its line while its borrower owes guarantors.

    protected override Task<ShownSheet> RunAsync(Call call) =>
        call.Get<Groups>().Turns.RunAsync([$"{call.Tenant}/{GroupId}"], () => OpenAsync(call));

    protected override Task<ShownSheet> RepeatAsync(Call call) => ShownAsync(call);

    internal async Task<ShownSheet> ShownAsync(Call call) =>
        await ShownSheet.OfAsync(call, await call.SheetAsync(SheetId(call)));

    /// <exception cref="RefusedError">This sheet could not be opened even if the other one were cancelled.</exception>
    internal async Task RequirePossibleInsteadOfAsync(Call call, SheetView other)
    {
        await RequirePossibleAsync(call, await GroupAsync(call), await call.TodayAsync(), except: other.Id);
        if (await call.Get<SheetIndex>().FindAsync(call.Tenant, SheetId(call)) is { CanReopen: false })
            throw new RefusedError(Codes.IllegalState, "The group already has a sheet for this day.", "on");
    }

    internal static void Carry(Carrying carrying)
    {
        foreach (var (_, opened) in carrying.Data.Events<SheetEvents.SheetOpened>())
            IdOf(carrying.Keys, carrying.Tenant, opened.Facts.GroupId, opened.Facts.On);
    }

    private string SheetId(Call call) => IdOf(call.Keys, call.Tenant, GroupId, On);

    private static string IdOf(OrganizationKeys keys, TenantId tenant, string group, DateOnly day) =>
        keys.CarriedId("sheet", new(tenant.Value), new($"{group}/{day.DayNumber}"));

    private async Task<GroupView> GroupAsync(Call call) =>
        (await call.Get<Groups>().OfAsync(call, Input.Id(GroupId))).FirstOrDefault() ?? throw Groups.Unknown;

    /// <summary>The caller holds the group's turn.</summary>
    internal async Task<ShownSheet> OpenAsync(Call call)
    {
        var group = await GroupAsync(call);
        var id = SheetId(call);
        var index = call.Get<SheetIndex>();
        if (await index.FindAsync(call.Tenant, id) is { } known && !await ReopensAsync(call, known))
        {
            await index.NoteAsync(call.Tenant, known);
            call.Get<SheetJob>().Wake(call.Tenant);
            return await ShownSheet.OfAsync(call, await call.SheetAsync(id));
        }
        var today = await call.TodayAsync();
        var agent = await RequirePossibleAsync(call, group, today);
        var loans = await Task.WhenAll((await call.LoansOfAsync(group)).Where(loan => loan.IsPaidOut)
            .Select(loan => call.Node.Lending.Find(call.Tenant, loan.Key, today)));
        var owing = loans.OfType<LoanView>().Where(HasRun).ToArray();
        var demanded = await GuarantorsAsync(call, group, owing);
        // A loan that the meeting's excuse repays keeps its line, so that cancelling the sheet reaches it.
        var running = await MeetingDays.OpenAsync(call, group.Id, On, owing);
        var currency = call.Organization.Currency;
        var lines = running.Where(loan => loan.ContractAmount.Currency == currency)
            .Select(loan => LineOf(loan, today)).Concat(demanded).ToList();
        return lines is []
            ? throw new RefusedError(Codes.IllegalState, "No member of this group has a running loan on this day.")
            : await call.ChangeAsync(new SheetCommands.OpenSheet(
                call.SheetIdOf(id), call.Command, call.User, new(GroupId, agent, On, currency, [.. lines])));
    }

    private async Task<bool> ReopensAsync(Call call, SheetView known) => known.CanReopen
        && On >= await call.TodayAsync() && !await call.Node.Entities.HasDone(call.SheetIdOf(known.Id), call.Command);

    /// <returns>The agent whose cash it will be.</returns>
    private async Task<ActorId> RequirePossibleAsync(Call call, GroupView group, DateOnly today, string? except = null)
    {
        if (call.Organization.AgentCashMax is not { } max)
            throw new RefusedError(Codes.IllegalState, "Collection sheets are off. An admin turns them on by setting "
                + "the limit of an agent's cash.");
        if (On < today && !call.May(Act.MoveLoans))
            throw new RefusedError(Codes.Forbidden, "Only an admin can open a sheet for a past day.", "on");
        if (On > today.AddDays(DaysAheadMax) || On < today.AddDays(-DaysBackMax))
            throw RefusedError.Invalid("on", $"A sheet is for a day at most {DaysAheadMax} days ahead or "
                + $"{DaysBackMax} days back.");
        // A meeting that has taken place must be booked, whatever has become of its agent.
        if (group.AgentId is not { } agent
            || (On >= today && await call.Get<UserAccounts>().FindAsync(agent) is not { Status: UserStatus.Active }))
            throw new RefusedError(Codes.IllegalState, "This group has no active agent. An admin must give it one.");
        var sheets = await call.Get<SheetIndex>().UnsettledAsync(call.Tenant);
        var open = sheets.FindAll(sheet => sheet.Status == SheetStatus.Open && sheet.Id != except);
        if (open.Find(sheet => sheet.GroupId == GroupId) is { } other)
            throw new RefusedError(Codes.IllegalState, $"The sheet of this group for {ValueDate.Text(other.On)} is "
                + $"still open. Send it first, or have an admin cancel it.");
        if (On < today)
            return agent;
        if (open.Find(sheet => sheet.AgentId == agent && SheetRules.IsLate(sheet.On, today)) is { } late)
            throw new RefusedError(Codes.LimitExceeded, $"The agent's sheet for {ValueDate.Text(late.On)} has not "
                + $"come. Send it first, or have an admin cancel it.");
        return (await AgentCash.ReadAsync(call, sheets, agent))[0].Total is var cash && cash > max
            ? throw new RefusedError(Codes.LimitExceeded, $"The agent answers for {cash} in cash, and the limit is "
                + $"{max}. Hand cash over to the office, or have an admin confirm the deposits.")
            : agent;
    }

    private bool HasRun(LoanView loan) => loan.StartDate <= On && loan.Status switch
    {
        LoanStatus.Disbursed or LoanStatus.Defaulted => true,
        LoanStatus.WrittenOff => loan.OutstandingAmount.IsPositive,
        LoanStatus.Repaid when loan.OwedToGuarantors().IsPositive => true,
        LoanStatus.Repaid => loan.Payments.Any(paid => !paid.IsReversed && paid.On > On),
        _ => false,
    };

    /// <summary>What a borrower has to pay at the meeting of a day, as the loan stands today.</summary>
    internal static Money DueAt(LoanView loan, DateOnly on, DateOnly today) =>
        loan.Status == LoanStatus.Repaid && loan.OwedToGuarantors() is { IsPositive: true } owed ? owed
        : on >= today
            ? RoundStop.DueBy(loan, today, on)
            : loan.Schedule.Where(line => line.Due <= on)
                .Aggregate(Money.Zero(loan.ContractAmount.Currency), (sum, line) => sum + line.Unpaid());

    private SheetLoan LineOf(LoanView loan, DateOnly today) => new(loan.Key, loan.ProjectKey, DueAt(loan, On, today),
        loan.Payments.Where(paid => paid is { IsReversed: false, Guarantee: null } && paid.On < On)
            .OrderBy(paid => paid.On).LastOrDefault()?.Amount);

    /// <summary>What members are asked to pay for this group's loans, also if the borrower has left it.</summary>
    private async Task<List<SheetLoan>> GuarantorsAsync(Call call, GroupView group, LoanView[] loans)
    {
        var lines = new List<SheetLoan>();
        foreach (var member in group.MemberIds)
            foreach (var (loan, guarantee) in await call.Get<Guarantors>().GivenAsync(call.Tenant, member))
                if (guarantee.Figures is { Due: var due, DueSince: { } since } && since <= On
                    && due.Currency == call.Organization.Currency
                    && (guarantee.IsPledged || loans.Any(other => other.Key == loan.Key)))
                    lines.Add(new(loan.Key, loan.ProjectKey, due, LastPaid: null) { Guarantee = guarantee.Number });
        return lines;
    }

    private const int DaysAheadMax = 7, DaysBackMax = 366;
}
