using Growr.Features.Accounts;
using Growr.Features.Core;

namespace Growr.Host.Demo.Network;

/// <summary>
/// What the honest lender of a served network does beside the story: its weekly <see cref="Routine"/>, the business of
/// two neighbours on its node, and the <see cref="Morning"/> that visitors find. Without visitors it is not played.
/// </summary>
internal sealed class LivingOffice(
    Stage stage, Members members, SeedProject seeds, Neighbours neighbours, DateOnly lastDay)
{
    // The regular's instalments are then due on the story's last day.
    private readonly Routine _routine = new(stage, seeds, members.Regular, regularsDay: lastDay.Day);

    public Neighbours Neighbours => neighbours;

    /// <param name="lender">The honest one.</param>
    /// <param name="investor">Invests in the neighbours.</param>
    /// <param name="older">The neighbour that has lent before the story. The node has restarted since.</param>
    /// <param name="lastDay">The day on which the story ends.</param>
    public static async Task<LivingOffice> OpenAsync(
        DemoLender lender, IDemoInvestor investor, Neighbour older, DateOnly lastDay)
    {
        var stage = lender.Stage;
        var staff = new Staff(stage, lender.Node.Password);
        var members = await Members.JoinAsync(stage, staff, regular: "Rukia Njeri");
        await DemoProfiles.PublishLogoAsync(stage);
        var seeds = await SeedProject.OpenAsync(stage, like: lender.Project, capital: 500_000);
        older.Stage.MoveTo(stage.Gate, stage.Clock);
        var neighbours = new Neighbours(stage, investor, firstMeeting: new(stage.Today.Year, 3, 3), older);
        return new(stage, members, seeds, neighbours, lastDay);
    }

    /// <summary>Holds all meetings before a day to which the story is about to go.</summary>
    public async Task MeetBeforeAsync(DateOnly day)
    {
        while (_routine.NextMeeting < day)
        {
            var next = _routine.NextMeeting;
            await neighbours.MeetBeforeAsync(next, isLast: next.Month == lastDay.Month);
            await _routine.MeetAsync();
        }
    }

    /// <summary>Plays the morning of the last day.</summary>
    /// <param name="mover">The borrower of the story, who has just joined.</param>
    /// <param name="password">For the admins of a neighbour.</param>
    /// <returns>Everybody on this node whom visitors can become.</returns>
    public async Task<List<User>> WelcomeAsync(Caller mover, string password)
    {
        await seeds.AdmitAsync(mover);
        await new Morning(stage, _routine, seeds, members, monthsToClose: 4).PlayAsync();
        await stage.Books.CaughtUpAsync();
        return
        [
            .. await members.AccountsAsync(stage), await stage.AccountAsync(mover),
            await neighbours.OpenOfficeAsync(password),
        ];
    }
}
