using System.Globalization;
using System.Security.Cryptography;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Tenancy;
using Growr.Node.Running;

namespace Growr.Host.Demo;

/// <summary>
/// Where the story plays: one organization on one node, with a calendar of its own. Whatever its people do goes through
/// the gate, as it does for every other client.
/// </summary>
internal sealed class Stage
{
    private DemoClock _clock;
    private EndOfDay _endOfDay;
    private Gate _gate;
    private int _phones;
    private int _slips;

    private Stage(Gate gate, DemoClock clock, TenantId tenant)
    {
        (_gate, _clock, Tenant, _endOfDay) = (gate, clock, tenant, new EndOfDay(gate.Node, tenant));
        Admin = new Caller(Role.OriginatorAdmin, new ActorId("admin"), tenant, Session);
        Treasurer = Admin with { User = new("treasurer") };
    }

    /// <summary>Ends the story before its next step.</summary>
    public CancellationToken Stop { get; set; }

    /// <summary>Has no account, unless a served demo has made one.</summary>
    public Caller Admin { get; set; }

    /// <summary>The second admin, of whom the same holds.</summary>
    public Caller Treasurer { get; set; }

    /// <summary>Visits all borrowers.</summary>
    public Caller Agent { get; private set; } = null!;

    /// <summary>Of everybody here. Only a served demo shows it, so data that is kept lets nobody in.</summary>
    public string Pin { get; } = NewPin();

    /// <summary>Cash that was paid out, and is not yet entered as drawn from the bank.</summary>
    public Money Undrawn { get; set; } = Shillings.Of(0);

    /// <summary>A new reference for a cheque or a deposit.</summary>
    public string NextSlip() => $"{Today:yyyy-MM-dd}/{++_slips}";

    public async Task<User> AccountAsync(Caller person) => (await Get<UserAccounts>().FindAsync(person.User))!;

    public T Get<T>() where T : notnull => _gate.Get<T>();

    public Gate Gate => _gate;
    public GrowrNode Node => _gate.Node;
    public TenantId Tenant { get; }
    public DemoClock Clock => _clock;
    public DateOnly Today => _clock.Today;
    public DateTimeOffset Now => _clock.GetUtcNow();
    public TenantBooks Books => Node.BooksOf(Tenant);

    /// <param name="node">With sessions.</param>
    /// <param name="clock">The calendar.</param>
    /// <param name="tenant">An organization of the node. Its first business day is opened, unless it has one.</param>
    /// <param name="agentName">The name of its agent.</param>
    public static async Task<Stage> OpenAsync(
        GrowrNode node, DemoClock clock, TenantId tenant, string agentName = "Wanjiru Kamau")
    {
        await node.ServeAsync();
        var stage = new Stage(node.Get<Gate>(), clock, tenant);
        if (await node.Dates.OfAsync(tenant) is null)
            (await node.Dates.OpenAsync(node.FindOrganization(tenant)!, new("first-day"), ActorId.System))
                .OrThrow();
        // The agent is the second person for cash, and so is not set up by the admin who orders it.
        var (phone, code) = await stage.InviteAsync(UserType.OriginatorAgent, agentName, by: stage.Treasurer);
        var agent = await stage.DoAsync(Caller.Public, new RegisterOriginator(code, Phone: phone, Pin: stage.Pin));
        stage.Agent = new Caller(Role.OriginatorAgent, agent.User.Id, tenant, Session);
        return stage;
    }

    /// <summary>The admin changes the organization's settings.</summary>
    public Task ChangeAsync(OrganizationTexts changes) =>
        DoAsync(Admin, new UpdateOrganization(changes, (int)Node.FindOrganization(Tenant)!.Version));

    /// <summary>Goes on with the same people, on a node that was started again.</summary>
    public void MoveTo(Gate gate, DemoClock clock) =>
        (_gate, _clock, _endOfDay) = (gate, clock, new(gate.Node, Tenant));

    /// <summary>An admin invites somebody, who registers and is assigned to the agent.</summary>
    public async Task<Caller> RegisterAsync(string name)
    {
        var (phone, code) = await InviteAsync(UserType.Borrower, name, Admin);
        return await RegisterAsync(phone, code);
    }

    /// <summary>The same for somebody who has been invited.</summary>
    public async Task<Caller> RegisterAsync(string phone, string code)
    {
        var borrower = (await DoAsync(Caller.Public, new RegisterBorrower(phone, code, Pin))).User.Id;
        await DoAsync(Admin, new AssignBorrower(borrower, Agent.User));
        return new Caller(Role.Borrower, borrower, Tenant, Session);
    }

    /// <exception cref="RefusedError">The answer is no.</exception>
    public Task<T> DoAsync<T>(Caller caller, Command<T> command)
    {
        Stop.ThrowIfCancellationRequested();
        return _gate.DoAsync(caller, Ids.NewOrdered(), command);
    }

    public Task<T> AskAsync<T>(Caller caller, Query<T> query) => _gate.AskAsync(caller, query);

    /// <summary>Closes all days before a day, with ageing at its eve, and goes on in that morning.</summary>
    public async Task TurnToAsync(DateOnly day)
    {
        Stop.ThrowIfCancellationRequested();
        await Books.CaughtUpAsync();
        _clock.GoTo(day);
        await _endOfDay.CloseAsync(day.AddDays(-1));
        if (_endOfDay.Late.Count > 0)
            throw new InvalidOperationException($"The story went wrong: {_endOfDay.Late.First().Value.Message}");
    }

    private async Task<(string Phone, string Code)> InviteAsync(UserType type, string name, Caller by)
    {
        string phone;
        // 555-0100 to 555-0199 are kept for fiction in North America, so no message ever reaches a stranger.
        do
        {
            var (area, line) = Math.DivRem(Interlocked.Increment(ref _phones), 100);
            phone = string.Create(CultureInfo.InvariantCulture, $"+1{201 + area}55501{line:D2}");
        }
        while (!TypedPhone.IsMobile(phone)
            || await _gate.Get<UserAccounts>().FindAsync(Contact.Phone(phone)!) is not null);
        var invited = await DoAsync(by, new AddMember(new NewMember { Type = type, Name = name, Phone = phone }));
        return (phone, invited.Otp!);
    }

    /// <summary>Drawn again while it is too easy to guess.</summary>
    internal static string NewPin()
    {
        var pin = RandomNumberGenerator.GetString("0123456789", SecretRules.PinDigitsMax);
        return SecretRules.PinFault(pin) is null ? pin : NewPin();
    }

    // People of the story are in this process, and need no token.
    private const string Session = "demo";
}
