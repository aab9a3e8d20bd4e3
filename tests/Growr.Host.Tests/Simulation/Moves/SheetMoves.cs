using Growr.Actors.Payments;
using Growr.Features.Accounts.Approving;
using Growr.Features.Payments;
using Growr.Features.Sheets;
using Growr.Features.Tenancy;
using Growr.Features.Timelines;

namespace Growr.Host.Tests.Simulation;

/// <summary>Borrowers pay at meetings. The careless office's agent keeps some, or sends no sheet.</summary>
internal static class SheetMoves
{
    public const string Listed = "is listed for a visit";
    private const string Check = "kept cash";

    [Move(5)]
    public static Task MeetAsync(Play play) => HoldAsync(play, isKept: false);

    /// <summary>A meeting at which the agent is sure to write less than was paid.</summary>
    public static Task SkimAsync(Play play) => HoldAsync(play, isKept: true);

    private static async Task HoldAsync(Play play, bool isKept)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is not ({ Agent: var agent }, _))
            return;
        var paid = new Dictionary<Borrower, decimal>();
        foreach (var borrower in play.Borrowers.Where(borrower => borrower.Agent == agent && !borrower.IsReserved))
            if (await play.Careful.LoanAsync(borrower) is var loan && loan.IsRunning())
                paid[borrower] = RepaymentMoves.AnyAmount(play, loan) * play.Dice.Pick(1, 1, 1, 0);
        await play.Careless.CorrectAsync();
        play.World.Receive(agent.Bag, paid.Values.Sum(), play.Today);
        play.Note(paid);
        play.Tell($"At a meeting, {string.Join(", ", paid.Select(one => $"{one.Key.Name} pays {one.Value:N2}"))}.");
        var sheets = await play.BothAsync(office => OpenAsync(play, office, paid.Keys));
        await SendAsync(play.Careful, sheets[play.Careful], paid);
        var (careless, sheet) = (play.Careless, sheets[play.Careless]);
        switch (isKept ? 4 : play.Dice.Next(5))
        {
            case 0:
                await SendAsync(careless, sheet, paid);
                break;
            case 1:
                play.Err("lets the sheet lie", () => SendAsync(careless, sheet, paid));
                break;
            // Without a payment, no visit would show that the meeting was held.
            case 2 when paid.Values.Sum() > 0:
                await careless.DoAsync(new CancelSheet(sheet.Id, "It never came"));
                await KeepAsync(play, sheet, paid, paid.ToDictionary(one => one.Key, _ => 0m));
                break;
            default:
                // Without text messages, only chance finds what is kept of more than was due.
                var written = paid.ToDictionary(one => one.Key, one =>
                    DueOf(careless, sheet, one.Key) is > 0 and var due
                        ? Math.Floor(Math.Min(one.Value, due) * play.Dice.Pick(0, 0.5m))
                        : one.Value);
                await SendAsync(careless, sheet, written);
                await KeepAsync(play, sheet, paid, written);
                break;
        }
    }

    [Move]
    public static async Task MeetWithoutSheetAsync(Play play)
    {
        var day = play.Today.AddDays(-1);
        if (await play.AnyLoanAsync(loan => loan.IsRunning() && loan.Opening is null && loan.StartDate < day)
            is not var (borrower, loan))
            return;
        await play.Careless.CorrectAsync();
        var paid = play.World.Receive(borrower.Agent.Bag, RepaymentMoves.AnyAmount(play, loan), day).Amount;
        borrower.Pocket.Pay(paid, day);
        play.Tell($"{borrower.Name} paid {paid:N2} at yesterday's meeting, which had no sheet.");
        await play.BothAsync(async office =>
        {
            var open = new OpenSheet(await SaveGroupAsync(play, office, [borrower]), day);
            await office.DecideInInboxAsync(open);
            await SendAsync(office, await office.DoAsync(open), new() { [borrower] = paid });
        });
    }

    [Move(2)]
    public static async Task HandOverAsync(Play play)
    {
        var agent = CashMoves.RicherAgent(play);
        if (play.World.In(agent.Bag, play.Today) - play.Dice.Pick(0, 50) is not (> 0 and var amount))
            return;
        play.Tell($"The office counts {amount:N2} of {agent.Name}'s cash.");
        play.World.Move(agent.Bag, Purse.CashBox, amount, play.Today);
        await play.BothAsync(async office =>
            await office.DoAsync(new ReceiveCash((await office.AgentAsync(agent)).User, amount.Kes())));
    }

    [Move]
    public static async Task BankOwnCashAsync(Play play)
    {
        var holder = CashMoves.RicherAgent(play);
        if (play.World.In(holder.Bag, play.Today) is not (> 0 and var amount))
            return;
        play.Tell($"{holder.Name} enters her own deposit of {amount:N2}, and an admin sees it at the bank.");
        var slip = play.World.Move(holder.Bag, Purse.Bank, amount, play.Today);
        await play.BothAsync(async office =>
        {
            var agent = await office.AgentAsync(holder);
            await office.DoAsync(new DepositCash(amount.Kes(), slip.Reference), agent);
            await office.DoAsync(new ConfirmDeposit(agent.User, slip.Reference));
        });
    }

    /// <summary>Whoever had something due and is short of it gets a visit, which charges the rest to the agent.
    /// </summary>
    private static async Task KeepAsync(
        Play play, ShownSheet sheet, Dictionary<Borrower, decimal> paid, Dictionary<Borrower, decimal> written)
    {
        var (office, cheated) = (play.Careless, paid.Keys.Where(one => written[one] != paid[one]).ToList());
        await office.Host.IdleAsync();
        var listed = (await office.AskAsync(new ListMembersToVisit())).Edges
            .Where(edge => edge.Node.IsShort).Select(edge => edge.Node.MemberId);
        var shortOfDue = cheated.FindAll(one => DueOf(office, sheet, one) > 0);
        FailedCheckException.ThrowIfAny(Check,
            from borrower in shortOfDue
            where !listed.Contains(borrower.Person[office].Id)
            select $"nobody is to visit {borrower.Name}, whose line has {written[borrower]:N2} "
                + $"of {DueOf(office, sheet, borrower):N2} that are due");
        shortOfDue.ForEach(one => play.Tell($"{one.Name} {Listed}."));
        play.Err($"has an agent who keeps {paid.Values.Sum() - written.Values.Sum():N2}", async () =>
        {
            var before = await Figures.OfAgentAsync(office);
            foreach (var borrower in cheated)
            {
                await office.DoAsync(new AddNote(borrower.Person[office].Id, "Her schedule is signed."));
                await office.DoAsync(new CorrectSheet(sheet.Id, borrower.Loan[office], paid[borrower].Kes(), "Signed"));
            }
            await ApproveAsync(office, sheet);
            await office.Host.IdleAsync();
            if (await Figures.OfAgentAsync(office) - before is var charged
                && charged != paid.Values.Sum() - written.Values.Sum())
                throw new FailedCheckException(Check, $"the agent is charged {charged:N2}");
        });
    }

    private static async Task<ShownSheet> OpenAsync(Play play, Office office, IEnumerable<Borrower> members)
    {
        var group = await SaveGroupAsync(play, office, members);
        var agent = await office.AgentAsync(members.First().Agent);
        var open = new OpenSheet(group, play.Today);
        // A holiday that was entered late lengthens the meeting's excuse only with two admins.
        if (play.World.Holidays.Count > 0)
            foreach (var id in await office.ProposeAsync(open, agent))
                Assert.Equal(1, await office.DecideInInboxAsync(new ConfirmProposal(id)));
        return await office.DoAsync(open, agent);
    }

    /// <returns>The ID of a new group, whose agent is that of its members.</returns>
    public static async Task<string> SaveGroupAsync(Play play, Office office, IEnumerable<Borrower> members)
    {
        var agent = await office.AgentAsync(members.First().Agent);
        var organization = office.Host.Gate.Node.FindOrganization(office.Tenant)!;
        if (organization.AgentCashMax is null)
            await office.DoAsync(
                new UpdateOrganization(new() { AgentCashMax = 500_000m.Kes() }, (int)organization.Version));
        var group = await office.DoAsync(new SaveGroup(
            new($"Group {play.Step!.Dice}", agent.User, [.. members.Select(one => one.Person[office].Id)])));
        return group.Id;
    }

    public static async Task SendAsync(Office office, ShownSheet sheet, Dictionary<Borrower, decimal> paid)
    {
        await office.DoAsync(new SubmitSheet(sheet.Id,
            [.. paid.Select(one => new SheetAmount(one.Key.Loan[office], one.Value.Kes()))], paid.Values.Sum().Kes()),
            office.Agents.Values.Single(agent => agent.User == sheet.AgentId));
        if (await office.AskAsync(new GetSheet(sheet.Id)) is { Status: SheetStatus.Waiting, Total.IsPositive: true }
            && (await office.DoAsync(new CancelSheet(sheet.Id, "Alone"))).Status == SheetStatus.Cancelled)
            throw new FailedCheckException(Check, "one admin has cancelled a sheet with cash on it");
        await ApproveAsync(office, sheet);
    }

    // The first approval books a sheet that waits, and the second an amount that a code has brought on the same day.
    public static async Task ApproveAsync(Office office, ShownSheet sheet)
    {
        for (var approvals = 0; await office.AskAsync(new GetSheet(sheet.Id)) is { NeedsAdmin: true } now; approvals++)
            await (approvals < 2
                ? office.DoAsync(new ApproveSheet(sheet.Id, (int)now.Version), office.Second)
                : throw new FailedCheckException(Check, string.Concat(now.Lines.Select(line => line.Problem))));
    }

    private static decimal DueOf(Office office, ShownSheet sheet, Borrower borrower) =>
        sheet.Lines.First(line => line.LoanKey == borrower.Loan[office]).Due.Units();
}
