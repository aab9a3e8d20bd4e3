using System.Security.Cryptography;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Node.Running;
using Growr.Features.Investing;
using Growr.Web.Portals;

namespace Growr.Host.Demo;

/// <summary>
/// The accounts that visitors of a served demo look through. The <see cref="Routine"/> passes a week in seconds, which
/// would end their sessions, so it stands still from the first visitor on, in a <see cref="Morning"/> with work to do.
/// </summary>
internal sealed class Guests(Stage stage, Cast cast, Story story) : IDisposable
{
    private readonly SemaphoreSlim _turn = new(1);
    private readonly string _password = NewPassword();
    private Routine _routine = null!;
    private Morning _morning = null!;
    private Neighbours _neighbours = null!;
    private bool _hasVisitor;

    /// <summary>Makes the accounts, and lets their people lend and borrow until the story's year is over.</summary>
    public async Task<ReadyAccounts> MakeAsync()
    {
        var (admin, treasurer) = (await JoinAsync("Grace Atieno"), await JoinAsync("David Ouko"));
        stage.Admin = stage.Admin with { User = admin.Id };
        await stage.ChangeAsync(new() { ApprovalPolicy = ApprovalPolicy.Strict, PublicProfile = DemoProfiles.Ahero });
        var investor = await JoinAsync("Lakeside Fund", UserType.Investor);
        var (borrower, newcomer) =
            (await stage.RegisterAsync("Halima Njeri"), await stage.RegisterAsync("Juma Omondi"));
        await PlayYearAsync(stage.Admin with { User = treasurer.Id },
            new Caller(Role.Investor, investor.Id, investor.Tenant, stage.Admin.Session), borrower, newcomer);
        List<User> people = [admin, treasurer];
        foreach (var one in (Caller[])[stage.Agent, borrower, newcomer])
            people.Add((await stage.Get<UserAccounts>().FindAsync(one.User))!);
        people.Add(investor);
        people.Add(await JoinAsync("Miriam Wairimu", UserType.Auditor));
        people.Add(await JoinAsync("Ruth Awuor", office: _neighbours.Cheapest));
        // Anybody can sign in to the demo, so not as an operator of data that a real one has taken over.
        if (!await stage.Get<Operators>().AnyAsync())
            people.Add(await stage.Get<Operators>().GuestAsync("Kofi Mensah", Contact.Email(NewAddress())!));
        return new ReadyAccounts(people, stage.Pin, _password, SignInAsync)
        {
            Organizations = stage.Node.Organizations.ToDictionary(organization => organization.Id),
            StopCalendarAsync = StopCalendarAsync,
        };
    }

    /// <summary>Lets a week go by.</summary>
    /// <returns>False once the calendar was stopped.</returns>
    public Task<bool> GoOnAsync() => UnlessVisitedAsync(_routine.MeetAsync);

    /// <summary>Goes to the morning that visitors see, and stays there.</summary>
    public Task StopCalendarAsync() => UnlessVisitedAsync(() =>
    {
        _hasVisitor = true;
        return _morning.PlayAsync();
    });

    public void Dispose() => _turn.Dispose();

    private async Task PlayYearAsync(Caller treasurer, Caller investor, Caller borrower, Caller newcomer)
    {
        await story.CatchUpAsync();
        var goats = new Visits(stage, story.Project);
        var fund = new LocalInvestor(stage, investor, _password);
        var investment = await Investment.MakeAsync(stage, story.Project, fund, Shillings.Of(100_000));
        _neighbours = new(stage, fund, firstMeeting: new(stage.Today.Year, 11, 3));
        await stage.DoAsync(stage.Admin, new SetPublicContact("Grace Atieno, invest@ahero.example"));
        var seeds = await SeedProject.OpenAsync(stage, like: story.Project);
        _routine = new Routine(stage, cast, goats, seeds, investment, borrower, _neighbours);
        _morning = new Morning(stage, _routine, seeds, treasurer, borrower, newcomer, _neighbours);
        for (var meetings = 0; meetings < MeetingsOfFirstYear; meetings++)
            await _routine.MeetAsync();
        await _neighbours.CatchUpAsync();
        await stage.Books.CaughtUpAsync();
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
        // As right after registering, when no authenticator is asked for yet.
        return (await stage.Get<Logins>().BeginAsync(person.Id, Proof.Registration, Attempt.New())).Shown();
    }

    private async Task<User> JoinAsync(string name, UserType type = UserType.OriginatorAdmin, Stage? office = null)
    {
        var email = NewAddress();
        var invited = await stage.DoAsync((office ?? stage).Admin,
            new AddMember(new() { Type = type, Name = name, Email = email }));
        var person = (await stage.DoAsync(Caller.Public, new RegisterInvited(email, invited.Otp!, _password))).User;
        if (type == UserType.OriginatorAdmin)
            (await stage.Get<AdminAccounts>().ConfirmAsync(person.Id, by: null, new($"confirm:{person.Id}"))).OrThrow();
        return person;
    }

    public static string NewPassword() => $"goats-{RandomNumberGenerator.GetString("abcdefghkmnpqrstuvwxyz", 12)}";

    public static string NewAddress() =>
        $"guest-{RandomNumberGenerator.GetHexString(8, lowercase: true)}@demo.example";

    // From the end of the story in August to the middle of January.
    private const int MeetingsOfFirstYear = 20;
}
