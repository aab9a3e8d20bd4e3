using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Investing;
using Growr.Features.Tenancy;
using Growr.Web.Portals;

namespace Growr.Host.Demo;

/// <summary>
/// The accounts that visitors of a served demo look through. The <see cref="Routine"/> passes a week in seconds, which
/// would end their sessions, so it stands still from the first visitor on, in a <see cref="Morning"/> with work to do.
/// </summary>
internal sealed class Guests(Stage stage, Cast cast, Story story) : IDisposable
{
    private readonly SemaphoreSlim _turn = new(1);
    private readonly string _password = Staff.NewPassword();
    private Routine _routine = null!;
    private Morning _morning = null!;
    private Neighbours _neighbours = null!;
    private bool _hasVisitor;

    /// <summary>Makes the accounts, and lets their people lend and borrow until the story's year is over.</summary>
    public async Task<ReadyAccounts> MakeAsync()
    {
        var staff = new Staff(stage, _password);
        var members = await Members.JoinAsync(stage, staff, regular: "Halima Njeri");
        await stage.ChangeAsync(new() { PublicProfile = DemoProfiles.Ahero });
        await DemoProfiles.PublishLogoAsync(stage);
        foreach (var branch in (string[])["Ahero", "Awasi"])
            await stage.DoAsync(stage.Admin, new SaveBranch(branch));
        var investor = await staff.JoinAsync("Lakeside Fund", UserType.Investor);
        await PlayYearAsync(members, new Caller(Role.Investor, investor.Id, investor.Tenant, stage.Admin.Session));
        List<User> people =
            [.. await members.AccountsAsync(stage), investor, await _neighbours.OpenOfficeAsync(_password)];
        // Anybody can sign in to the demo, so not as an operator of data that a real one has taken over.
        if (!await stage.Get<Operators>().AnyAsync())
            people.Add(await stage.Get<Operators>().GuestAsync("Kofi Mensah", Contact.Email(Staff.NewAddress())!));
        await GuestSessions.PrepareAsync(stage.Gate, people);
        return new ReadyAccounts(people, stage.Pin, _password, SignInAsync)
        {
            Organizations = stage.Node.Organizations.ToDictionary(organization => organization.Id),
            StopCalendarAsync = StopCalendarAsync,
        };
    }

    /// <summary>The lender at which one program can take a new member to a cash payout.</summary>
    public Stage Sole => _neighbours.Sole;

    /// <summary>Lets a week go by.</summary>
    /// <returns>False once the calendar was stopped.</returns>
    public Task<bool> GoOnAsync() => UnlessVisitedAsync(MeetAsync);

    /// <summary>Goes to the morning that visitors see, and stays there.</summary>
    public Task StopCalendarAsync() => UnlessVisitedAsync(async () =>
    {
        _hasVisitor = true;
        while (!_routine.IsRegularNext)
            await MeetAsync();
        await _neighbours.MeetBeforeAsync(_routine.NextMeeting, isLast: true);
        await stage.TurnToAsync(_routine.NextMeeting);
        await _neighbours.CatchUpAsync();
        await _morning.PlayAsync();
    });

    public void Dispose() => _turn.Dispose();

    private async Task PlayYearAsync(Members members, Caller investor)
    {
        await story.CatchUpAsync();
        var goats = new Visits(stage, story.Project);
        var fund = new LocalInvestor(stage, investor, _password);
        var investment = await Investment.MakeAsync(stage, story.Project, fund, Shillings.Of(100_000));
        _neighbours = new(stage, fund, firstMeeting: new(stage.Today.Year, 11, 3));
        await stage.DoAsync(stage.Admin, new SetPublicContact("Grace Atieno, invest@ahero.example"));
        var seeds = await SeedProject.OpenAsync(stage, like: story.Project, capital: 400_000);
        _routine = new Routine(stage, seeds, members.Regular, regularsDay: 8) { Goats = new(cast, goats, investment) };
        _morning = new Morning(stage, _routine, seeds, members, monthsToClose: 11);
        for (var meetings = 0; meetings < MeetingsOfFirstYear; meetings++)
            await MeetAsync();
        await _neighbours.CatchUpAsync();
        await stage.Books.CaughtUpAsync();
    }

    private async Task MeetAsync()
    {
        await _neighbours.MeetBeforeAsync(_routine.NextMeeting);
        await _routine.MeetAsync();
    }

    private async Task<bool> UnlessVisitedAsync(Func<Task> play)
    {
        await _turn.WaitAsync();
        try
        {
            if (!_hasVisitor)
                await play();
            return !_hasVisitor;
        }
        finally
        {
            _turn.Release();
        }
    }

    private async Task<SignedInView> SignInAsync(User person)
    {
        await StopCalendarAsync();
        return await GuestSessions.BeginAsync(stage.Gate, person);
    }

    // From the end of the story in August to the middle of January.
    private const int MeetingsOfFirstYear = 20;
}
