using Growr.Features.Tenancy;

namespace Growr.Host.Tests.Simulation;

/// <summary>Some offices have branches, and a second bank account that has taken the place of the first.</summary>
internal static class BranchMoves
{
    public static readonly int[] Branches = [0, 1, 2];

    // Money that loses its account on the way ends in the closed one, where the world has none.
    public static async Task OpenAsync(Office office)
    {
        foreach (var branch in Branches)
            await office.DoAsync(new SaveBranch($"Branch {branch}"));
        await office.DoAsync(new SaveBankAccount("Former bank"));
        await office.DecideInInboxAsync(new SaveBankAccount("Present bank"));
        await office.DecideInInboxAsync(new SaveBankAccount("Former bank", 1020, IsClosed: true));
    }

    [Move(2)]
    public static async Task MoveAsync(Play play)
    {
        if (!play.HasBranches || await play.AnyLoanAsync(_ => true) is not var (borrower, _))
            return;
        var (branch, mistaken) = (play.Dice.Pick(Branches), play.Dice.Pick(Branches));
        play.Tell($"{borrower.Name} goes to branch {branch}. The careless office first chooses {mistaken}.");
        await AssignAsync(play.Careless, mistaken);
        await play.BothAsync(office => AssignAsync(office, branch));

        Task AssignAsync(Office office, int to) => office.DoAsync(new AssignBranch([borrower.Person[office].Id], to));
    }
}
