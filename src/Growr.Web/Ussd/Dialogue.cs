using System.Diagnostics;
using Akka.Actor;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Network.Partners;
using Growr.Features.Notifications;
using Growr.Features.Rails.Paying;
using Growr.Features.Registers;
using Growr.Features.Texts;
using Growr.Node.Telemetry;
using Growr.Web.Ussd.Gateways;
using Growr.Web.Ussd.Menu;
using Microsoft.Extensions.Logging;

namespace Growr.Web.Ussd;

/// <summary>
/// One person's way through the menu. The menu's steps ask it for texts and use cases; it sees to what is the same on
/// every screen: answers that are not understood, refusals, and the time.
/// </summary>
internal sealed class Dialogue(Switchboard board, Gate gate, ILogger log, Dial first) : IDisposable
{
    private readonly ActorId _user = first.User;
    private readonly TenantId _tenant = first.EntityId.Tenant;
    private readonly int _lengthMax = first.LengthMax;
    private readonly bool _isChoosing = first.Accounts is not null;
    private readonly string _id = Ids.NewRandom();
    private readonly Lock _turn = new();
    private Step? _step, _notUnderstood;
    private Caller _caller = Caller.Public;
    private IDisposable? _keys;
    private Handover? _handover;
    private string? _stamp;
    private DateTimeOffset _answeredAt;
    private int _commands, _wrong;
    private bool _mayHaveChanged, _isOver;

    public ActorId User => _user;
    public string Name { get; private set; } = "";
    public bool IsAgent => _caller.Role == Role.OriginatorAgent;
    public PhoneTexts Texts { get; set; } = PhoneTexts.All[0];
    public Organization Organization => gate.Node.FindOrganization(_tenant)!;
    public bool SendsNews => gate.Get<TextQueue>().AreSent;
    public bool SendsCodes => gate.Get<TextMessages>().SendsSms;
    public bool HasLinks => gate.Get<PayLinks>().Root is not null;
    public bool HasGuarantees { get; set; }
    public bool WantsSame => _step?.WantsSame == true;
    public DateTimeOffset Now => gate.Node.Now;

    /// <param name="dial">The request.</param>
    /// <param name="input">What is new in it; null at the start.</param>
    public async Task<Screen> AnswerAsync(Dial dial, string? input)
    {
        var began = Stopwatch.GetTimestamp();
        if (_handover is null)
        {
            var screen = await AnswerHereAsync(dial, input);
            if (_handover is null || _isOver)
                return screen;
            input = null;
        }
        return await _handover.AskAsync(dial, input ?? "", Stopwatch.GetElapsedTime(began))
            ?? new(Say("err"), IsLast: true);
    }

    /// <summary>Lets another account's dialogue answer this request and all later ones.</summary>
    public Step HandOver(User account, string? stamp = null, string? code = null)
    {
        _handover = new(gate.Node, account, stamp, code);
        return End("err");
    }

    public string NameOf(TenantId tenant) => PhoneTexts.NameOf(Sender.Of(gate.Node.FindOrganization(tenant)!));

    private async Task<Screen> AnswerHereAsync(Dial dial, string? input)
    {
        _mayHaveChanged = false;
        var work = StepAsync(dial, input?.Trim());
        try
        {
            _step = await work.WaitAsync(TimeSpan.FromMilliseconds(dial.WithinMilliseconds));
        }
        catch (TimeoutException)
        {
            lock (_turn)
                _isOver = true;
            _ = TellLateAsync(work);
            return new(Say(!_mayHaveChanged ? "err" : SendsNews ? "slow" : "unsure"), IsLast: true);
        }
        (_step, _answeredAt) = (_step.Within(dial.LengthMax, Say("more")), Now);
        return new(_step.Text, _step.Next is null);
    }

    public Task<T> AskAsync<T>(Query<T> query) => gate.AskAsync(Caller, query);

    /// <exception cref="OperationCanceledException">The person has been told that nothing was changed.</exception>
    public Task<T> DoAsync<T>(Command<T> command)
    {
        lock (_turn)
        {
            if (_isOver && !_mayHaveChanged)
                throw new OperationCanceledException();
            _mayHaveChanged |= command is not (LoginByUssd or ProveCodeByUssd);
        }
        return gate.DoAsync(Caller, $"{_id}:{++_commands}", command);
    }

    /// <summary>As the API's field <c>Loan.borrower</c> has them.</summary>
    public Task<IReadOnlyDictionary<string, BorrowerName>> BorrowersAsync(IEnumerable<string> subjects) =>
        BorrowerName.OfSubjectsAsync(gate.Admit(Caller, BorrowerName.Right), subjects);

    public Step Ask(string id, (string, object?)[] values, Func<string, Task<Step>> next) =>
        new(Say(id, values), next);

    public Step End(string id, params (string, object?)[] values) => new(Say(id, values), null);

    public void Enter(DialledIn entered)
    {
        var user = entered.User;
        _caller = new(UserLifecycle.RoleOf(user.Type), user.Id, user.Tenant, Session: _id);
        (_stamp, Name) = (entered.Stamp, PhoneTexts.ShortName(user.Name));
        lock (_turn)
            _keys ??= _isOver || IsAgent ? null : board.Keys.Hold(_tenant, _user);
    }

    /// <inheritdoc cref="Switchboard.Leave"/>
    /// <remarks>Give a static function: another one would keep this dialogue.</remarks>
    public void Leave<T>(T chosen, Func<Dialogue, T, Task<Step>> resume) =>
        board.Leave(_user, _caller.IsSignedIn, again => resume(again, chosen));

    /// <inheritdoc cref="Switchboard.LeftBy"/>
    public Func<Dialogue, Task<Step>>? Left => board.LeftBy(_user, _caller.IsSignedIn);

    public void Forget() => board.Forget(_user);

    public void Dispose()
    {
        _handover?.End();
        lock (_turn)
        {
            _keys?.Dispose();
            (_keys, _isOver) = (null, true);
        }
    }

    private Caller Caller => _caller with { IsSuspended = gate.Node.IsSuspended(_tenant) };

    // A screen that speaks of a code has a second text, for nodes that send none.
    private string Say(string id, params (string, object?)[] values) =>
        Texts.Say(!SendsCodes && Texts.Templates.ContainsKey($"{id}.nosms") ? $"{id}.nosms" : id,
            [("org", _isChoosing ? "Growr" : NameOf(_tenant)), .. values]);

    private async Task<Step> StepAsync(Dial dial, string? input)
    {
        try
        {
            if (input is null)
                return await (dial.Accounts is { } all ? this.ChooseAccountAsync(all) : this.GreetAsync(dial));
            if ((_caller.IsSignedIn && dial.Stamp != _stamp) || Now >= _answeredAt + UssdSessionActor.Lifetime)
                return End("ended");
            if (input != "00" || !_caller.IsSignedIn)
                return await Follow(_step!, input);
            (_notUnderstood, _wrong) = (null, 0);
            return this.MainMenu();
        }
        catch (RefusedError refused) when (refused.Refusal.Code == Codes.PinLocked)
        {
            return this.Locked(refused.Refusal);
        }
        catch (RefusedError refused) when (refused.Refusal.Reasons is [Keepers.Away])
        {
            return End("keeper.away");
        }
        // A lock says for how long; a node that is busy does not.
        catch (RefusedError refused) when (!refused.Refusal.Retryable || Questions.CountIn(refused.Refusal) is not null)
        {
            return End("refused", ("reason", Texts.Reason(refused.Refusal.Code)));
        }
        // The edge: whatever has gone wrong, the phone gets a screen.
        catch (Exception fault)
        {
            if (fault is not (RefusedError or StorageException or AskTimeoutException or OperationCanceledException))
                log.RequestFailed(_id, fault);
            return End(_mayHaveChanged ? "unsure" : "err");
        }
    }

    private Task<Step> Follow(Step step, string input)
    {
        // Networks divide answers at these signs, so what has them is not what was meant.
        if (!input.AsSpan().ContainsAny('*', '#') && step.Next!(input) is var next && next != Step.NotUnderstood)
        {
            (_notUnderstood, _wrong) = (null, 0);
            return next;
        }
        var again = _notUnderstood ??= step;
        var told = $"{Say("badinput")}\n{again.Text}";
        return ++_wrong >= WrongMax ? End("badinput.end")
            : told.Length <= _lengthMax ? again with { Text = told } : again;
    }

    /// <summary>The answer to a change that took too long follows by text message. It asks for nothing.</summary>
    private async Task TellLateAsync(Task<Step> work)
    {
        var step = await work;
        var text = step.Next is null ? step.Text : $"{step.Text.Split('\n')[0]} {Say("again")}";
        try
        {
            if (_mayHaveChanged && await gate.Get<UserAccounts>().FindAsync(_user) is { } user)
                await gate.Get<TextQueue>().AddAsync(user, $"{_id}:late", MessageKind.News,
                    new PassingText($"{NameOf(_tenant)}: {text}", Now + LateAnswerFor), isAwaited: true);
        }
        catch (StorageException)
        {
            log.LogError("a message to user {User} could not be stored", _user);
        }
    }

    private const int WrongMax = 3;

    private static readonly TimeSpan LateAnswerFor = TimeSpan.FromHours(1);
}
