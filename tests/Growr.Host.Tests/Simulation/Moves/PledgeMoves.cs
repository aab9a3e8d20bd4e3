using Growr.Actors.Payments;
using Growr.Features.Accounts.Approving;
using Growr.Features.Sheets;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Simulation;

/// <summary>The guarantors of <see cref="GuaranteeMoves"/> as a group that pledges, and pays at meetings.</summary>
internal static class PledgeMoves
{
    public static async Task<List<Guarantor>> PledgeAsync(Play play, Borrower borrower, List<Guarantor> people)
    {
        play.Tell($"{borrower.Name} and {people.Count} others pledge for each other.");
        var groups = await play.BothAsync(office => SheetMoves.SaveGroupAsync(play, office, [borrower]));
        var guarantors = people.ConvertAll(person => person with { Group = groups });
        await play.BothAsync(async office =>
        {
            await SaveAsync(office, borrower, guarantors);
            await office.DoAsync(new AskForPledges(groups[office], 30_000m.Kes()));
            foreach (var member in MembersOf(office, borrower, guarantors))
            {
                var paper = await office.AskAsync(new GetPledgePaper(), member.Caller);
                await office.DoAsync(new SignPledge(paper!.Hash, Lender.Pin), member.Caller);
            }
        });
        return guarantors;
    }

    /// <summary>The careless office writes a guarantor's money on the borrower's line, and corrects both.</summary>
    public static async Task MeetAsync(Play play, Borrower borrower, List<Guarantor> guarantors)
    {
        var sheets = await play.BothAsync(office => OpenAsync(play, office, borrower, guarantors));
        var paid = new Dictionary<int, decimal>();
        foreach (var line in sheets[play.Careful].Lines.Where(line => line.Guarantee is not null
            && line.LoanKey == borrower.Loan[play.Careful]).OrderBy(line => line.Guarantee))
        {
            var amount = Math.Floor(line.Due.Units() * play.Dice.Pick(1, 1, 0.5m, 0));
            paid[line.Guarantee!.Value] = amount;
            guarantors[line.Guarantee.Value - 1].Pocket.Pay(amount, play.Today);
        }
        play.World.Receive(borrower.Agent.Bag, paid.Values.Sum(), play.Today);
        play.Tell($"At a meeting, the guarantors of {borrower.Name} pay {string.Join(" and ", paid.Values)}.");
        var hasLine = sheets[play.Careless].Lines
            .Any(line => line.Guarantee is null && line.LoanKey == borrower.Loan[play.Careless]);
        var misplaced = hasLine && play.Dice.Next(2) == 0 ? paid.FirstOrDefault(line => line.Value > 0) : default;
        await play.BothAsync(async office =>
        {
            var sheet = sheets[office];
            var loan = borrower.Loan[office];
            var isWrong = office == play.Careless && misplaced.Value > 0;
            var lines = paid.Select(line => new SheetAmount(loan, line.Value.Kes())
            {
                Guarantee = isWrong && line.Key == misplaced.Key ? null : line.Key,
            });
            var agent = await office.AgentAsync(borrower.Agent);
            await office.DoAsync(new SubmitSheet(sheet.Id, [.. lines], paid.Values.Sum().Kes()), agent);
            await SheetMoves.ApproveAsync(office, sheet);
            if (!isWrong)
                return;
            await office.DoAsync(new CorrectSheet(sheet.Id, loan, 0m.Kes(), "Wrong line"));
            await office.DoAsync(new CorrectSheet(sheet.Id, loan, misplaced.Value.Kes(), "Hers", misplaced.Key));
            await SheetMoves.ApproveAsync(office, sheet);
        });
    }

    private static async Task<ShownSheet> OpenAsync(
        Play play, Office office, Borrower borrower, List<Guarantor> guarantors)
    {
        // Other moves may have given the borrower to another agent.
        await SaveAsync(office, borrower, guarantors);
        var agent = await office.AgentAsync(borrower.Agent);
        var open = new OpenSheet(guarantors[0].Group![office], play.Today);
        if (play.World.Holidays.Count > 0)
            foreach (var id in await office.ProposeAsync(open, agent))
                await office.DecideInInboxAsync(new ConfirmProposal(id));
        return await office.DoAsync(open, agent);
    }

    private static async Task SaveAsync(Office office, Borrower borrower, List<Guarantor> guarantors)
    {
        var id = guarantors[0].Group![office];
        await office.DoAsync(new SaveGroup(new($"Pledgers {id}", (await office.AgentAsync(borrower.Agent)).User,
            [.. MembersOf(office, borrower, guarantors).Select(member => member.Id)], id)));
    }

    private static IEnumerable<Member> MembersOf(Office office, Borrower borrower, List<Guarantor> guarantors) =>
        guarantors.Select(guarantor => guarantor.Person[office]).Append(borrower.Person[office]);
}
