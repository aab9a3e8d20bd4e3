using System.Collections.Concurrent;
using System.Data.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Naming;
using Growr.Features.Core.Metering;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Texts;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Accounts.Delivery;

/// <summary>
/// Sends what is to be sent, each organization in turn, a few letters at once, and again when it was not taken. What is
/// to be sent is stored with the change that caused it, so neither is there without the other; when a node starts that
/// shares it with nobody, all of it is due at once. Whoever sends a letter claims it before, for a minute at a time, so
/// that other members of a cluster leave it alone until they must take it over. A letter may be sent twice, with the
/// same code.
/// </summary>
internal sealed class Outbox : DueQueue<OutboxLane, DispatchRow>, IDisposable
{
    private readonly UserAccounts _users;
    private readonly OneTimeCodes _codes;
    private readonly Dictionary<Channel, IPost> _posts;
    private readonly Func<TenantId, Sender> _nameOf;
    private readonly Func<Notice, NoticeReader, Task<string>>? _detailsOf;
    private readonly TimeProvider _clock;
    private readonly ILogger _log;
    private readonly UsageMeter _usage;

    // The user whose letter each busy lane is sending.
    private readonly ConcurrentDictionary<OutboxLane, string> _sending = [];

    // The senders that have had their turn in this round. They wait for the others, so that one import delays nobody.
    private readonly ConcurrentDictionary<Channel, List<string>> _hadTurn = [];

    public Outbox(AccountsStore store, UserAccounts users, OneTimeCodes codes, SmsMetrics metrics,
        IEnumerable<IPost> posts, Func<TenantId, Sender> nameOf, TimeProvider clock, ILogger<Outbox> log,
        Func<Notice, NoticeReader, Task<string>>? detailsOf = null)
        : base("letters", batchMax: 1, store, clock)
    {
        (_users, _codes, _nameOf, _clock, _log, Metrics) = (users, codes, nameOf, clock, log, metrics);
        _detailsOf = detailsOf;
        _posts = posts.ToDictionary(post => post.Channel);
        _usage = new UsageMeter(store, clock);
    }

    public SmsMetrics Metrics { get; }

    public override bool SendsMessages => true;

    // People need their codes to sign in.
    public override bool RunsInDoubt => true;

    /// <summary>What an organization is called in letters.</summary>
    public Sender NameOf(TenantId tenant) => _nameOf(tenant);

    /// <summary>An organization's own SMS sender or mail name; null for the node's.</summary>
    /// <remarks>Read it before a message is marked as sent, because reading can fail.</remarks>
    public async Task<string?> SenderOfAsync(TenantId tenant, Channel channel)
    {
        var names = await Store.DoAsync(async db => await db.Names.FindAsync(tenant.Value));
        return channel == Channel.Sms ? names?.SmsSender : names?.MailName;
    }

    public bool Has(Channel channel) => _posts.ContainsKey(channel);

    /// <summary>By what a contact is reached; null when this node has no way there.</summary>
    public Channel? ChannelTo(Contact contact) => contact.IsCard ? null : _posts.Keys.Cast<Channel?>()
        .FirstOrDefault(channel => channel == (contact.IsPhone ? Channel.Sms : Channel.Email));

    /// <summary>Makes all that was left due.</summary>
    public Task ResumeAsync() => Store.IsShared ? Task.CompletedTask : Store.WriteAsync(
        new Sql("""UPDATE dispatches SET "DueAt" = @p1 WHERE "DueAt" > @p1""", Now.ToUnixTimeMilliseconds()));

    // Other members tell nobody of their letters, and may be killed before they send them.
    public override TimeSpan FindEvery => Store.IsShared ? ClaimedFor : TimeSpan.FromDays(1);

    public override Task<IEnumerable<OutboxLane>> FindAsync() => Found(Enum.GetValues<Channel>().Select(FreeLane));

    /// <summary>Notes as part of a unit of work that somebody is to get a code; an earlier one that was not sent yet is not sent any more.</summary>
    public Task AddAsync(AccountsDb db, UserRow user, Channel channel, TenantId from, CommandId command, Notice? notice = null) => AddAsync(db, user.Id, channel, from.Value, command, notice);

    /// <summary>Notes that somebody asked for a code to come in with. Nobody looks who that is before it is due, so who asks cannot tell.</summary>
    public async Task AskAsync(Contact contact, Channel channel, CommandId command)
    {
        await Store.DoAsync(async db =>
        {
            await AddAsync(db, _users.ContactHash(contact), channel, AskedFrom, command, null);
            return true;
        });
        Wake();
    }

    /// <summary>Tells people who have an account, and by whose contact this node has a way to them, that something waits for them, or is shut.</summary>
    /// <param name="notice">What it is.</param>
    /// <param name="user">To whom; null for all admins of the organization.</param>
    /// <param name="from">The organization it is about.</param>
    /// <param name="command">By which it came to be.</param>
    public async Task TellAsync(Notice notice, ActorId? user, TenantId from, CommandId command)
    {
        if (RepeatedCommand.Covers(command))
            return;
        await Store.DoAsync(async db =>
        {
            await AddNoticeAsync(db, notice, user, from, command);
            return true;
        });
        Wake();
    }

    /// <summary>The same within the caller's unit of work. Wake the outbox when that is stored.</summary>
    public async Task AddNoticeAsync(AccountsDb db, Notice notice, ActorId? user, TenantId from, CommandId command)
    {
        var status = notice == Notice.AccessPaused ? UserStatus.Blocked : UserStatus.Active;
        var to = user is { } id
            ? db.Users.Where(row => row.Id == id.Value && row.Status == status)
            : db.Users.Where(row =>
                row.TenantId == from.Value && row.Type == UserType.OriginatorAdmin && row.Status == UserStatus.Active);
        foreach (var row in await to.ToListAsync())
            if (ChannelTo(_users.ContactOf(row)) is { } channel)
                await AddAsync(db, row, channel, from, command, notice);
    }

    /// <summary>Sends what is worth nothing later, and is not kept: once, now.</summary>
    /// <param name="to">Who.</param>
    /// <param name="letter">What, with its sender; see <see cref="SenderOfAsync"/>.</param>
    /// <param name="id">The same for the same letter.</param>
    /// <param name="within">How long that may take; <see cref="NowWithin"/> unless told.</param>
    /// <param name="payer">The organization in whose usage it counts, if any.</param>
    /// <returns>Whether this node has a way there, and the gateway's ID of the message.</returns>
    /// <exception cref="UndeliveredException">It was not taken.</exception>
    public async Task<(bool IsSent, string? GatewayId)> SendNowAsync(
        Contact to, Letter letter, string id, TimeSpan? within = null, TenantId? payer = null)
    {
        if (ChannelTo(to) is not { } channel) return (false, null);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Stopping);
        stop.CancelAfter(within ?? NowWithin);
        try
        {
            var gatewayId = await _posts[channel].SendAsync(to, letter, id, stop.Token);
            Count(channel, null);
            await CountUsageAsync(payer, channel, letter, id);
            return (true, gatewayId);
        }
        catch (OperationCanceledException late) when (!Stopping.IsCancellationRequested)
        {
            Count(channel, MessageProblem.Unconfirmed);
            throw new UndeliveredException("not taken in time", false, late) { Problem = MessageProblem.Unconfirmed };
        }
        catch (UndeliveredException fault)
        {
            Count(channel, fault.Problem);
            // Only the operator can fix these. News is logged where it is tried again.
            if (!letter.IsNews && fault.Problem is MessageProblem.NoCredit or MessageProblem.WrongSettings)
                _log.LogError("a code was not delivered, {Reason}", fault.Message);
            throw;
        }
    }

    /// <summary>Notes a try for the office. The message has gone or not, whatever becomes of its note.</summary>
    public async Task NoteAsync(
        string user, string id, MessageKind kind, MessageProblem? problem, string? gatewayId = null, int parts = 1)
    {
        try
        {
            await Store.WriteAsync(SentRow.Noting(user, id, kind, Now, problem, gatewayId, parts));
        }
        catch (Exception fault) when (fault is StorageException or DbException or DbUpdateException)
        {
            _log.LogWarning(fault, "a message to user {User} could not be noted", user);
        }
    }

    /// <summary>Ends the pause of a letter. One that is being sent at this moment may be sent twice.</summary>
    public async Task HurryAsync(DispatchRow row)
    {
        var now = Now;
        await Store.ChangeAsync(db =>
            db.Dispatches.Where(one => one.UserId == row.UserId && one.Version == row.Version)
            .ExecuteUpdateAsync(one => one.SetProperty(waiting => waiting.DueAt, now)));
        Wake();
    }

    /// <summary>There is something new to be sent.</summary>
    public void Wake()
    {
        foreach (var channel in Enum.GetValues<Channel>()) Wake(FreeLane(channel));
    }

    public override async Task<Next> RunAsync(OutboxLane key, CancellationToken stop)
    {
        var next = await base.RunAsync(key, stop);
        if (next != Next.Now) _hadTurn.TryRemove(key.Channel, out _);
        return next;
    }

    protected override TimeSpan EndWithin => Timeout.InfiniteTimeSpan;

    public void Dispose()
    {
        foreach (var post in _posts.Values) post.Dispose();
    }

    // When all lanes are busy, each looks for more as soon as its letter is done.
    private OutboxLane FreeLane(Channel channel) =>
        new(channel, Enumerable.Range(0, AtOnceMax).FirstOrDefault(lane => !_sending.ContainsKey(new(channel, lane))));

    protected override IOrderedQueryable<DispatchRow> Rows(AccountsDb db, OutboxLane key)
    {
        var busy = _sending.Where(one => one.Key.Channel == key.Channel).Select(one => one.Value).ToList();
        var rows = db.Dispatches.Where(row => row.Channel == key.Channel && !busy.Contains(row.UserId));
        return _hadTurn.TryGetValue(key.Channel, out var senders)
            ? rows.OrderBy(row => senders.Contains(row.FromTenant) ? 1 : 0).ThenBy(row => row.DueAt)
            : rows.OrderBy(row => row.DueAt);
    }

    private async Task AddAsync(AccountsDb db, string user, Channel channel, string from, CommandId command, Notice? notice)
    {
        var now = Now;
        var beside = $"{user}{DispatchRow.Beside}{(notice is null ? "" : $"{notice} {from}")}";
        var row = await db.Dispatches.FindAsync(beside) ?? await db.Dispatches.FindAsync(user);
        if (row is not null && (row.Notice != notice || (notice is not null && row.FromTenant != from)))
            (row, user) = (null, beside);
        if (row is null) db.Dispatches.Add(row = new DispatchRow { UserId = user, Command = "", FromTenant = "", Channel = channel, DueAt = now });
        (row.Command, row.Notice, row.FromTenant, row.Channel, row.Tries, row.DueAt) = (command.Value, notice, from, channel, 0, now);
        row.Version++;
    }

    protected override async Task WorkAsync(OutboxLane key, List<DispatchRow> due, CancellationToken stop)
    {
        if (await StoreNextAsync(due[0], (_, claimed) => claimed.DueAt = Now + ClaimedFor) is not { } row) return;
        _sending[key] = row.UserId;
        _hadTurn.AddOrUpdate(key.Channel, _ => [row.FromTenant],
            (_, senders) => senders.Contains(row.FromTenant) ? [row.FromTenant] : [.. senders, row.FromTenant]);
        Wake(FreeLane(key.Channel));
        using var isOver = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var claiming = ClaimFurtherAsync(row, isOver.Token);
        try { await SendAsync(row, stop); }
        finally
        {
            _sending.TryRemove(key, out _);
            await isOver.CancelAsync();
            await claiming;
        }
    }

    /// <summary>Some servers take a letter after many minutes only.</summary>
    private async Task ClaimFurtherAsync(DispatchRow row, CancellationToken isOver)
    {
        using var timer = new PeriodicTimer(ClaimedFor / 3, _clock);
        try
        {
            while (await timer.WaitForNextTickAsync(isOver))
            {
                var until = Now + ClaimedFor;
                await Store.ChangeAsync(db => db.Dispatches.Where(one => one.UserId == row.UserId && one.Version == row.Version)
                    .ExecuteUpdateAsync(one => one.SetProperty(sent => sent.DueAt, until)));
            }
        }
        catch (OperationCanceledException) when (isOver.IsCancellationRequested) { }
    }

    private async Task SendAsync(DispatchRow row, CancellationToken stop)
    {
        var (fault, isTried, gatewayId) = ((UndeliveredException?)null, false, (string?)null);
        try
        {
            if (await LetterAsync(row) is { } ready)
            {
                var letter = ready.Letter.Adding(await DetailsAsync(row, ready.Reader, stop)) with
                {
                    From = await SenderOfAsync(ready.Payer, row.Channel),
                };
                isTried = true;
                gatewayId = await _posts[row.Channel].SendAsync(ready.To, letter, ready.Id, stop);
                await CountUsageAsync(ready.Payer, row.Channel, ready.Letter, ready.Id);
            }
        }
        catch (UndeliveredException undelivered) { fault = undelivered; }
        catch (Exception unforeseen) when (unforeseen is not (StorageException or DbException or DbUpdateException) && !stop.IsCancellationRequested)
        {
            // One letter that cannot be made or sent must not keep all others here.
            fault = new UndeliveredException(unforeseen.GetType().Name, false, unforeseen);
        }
        if (isTried) Count(row.Channel, fault?.Problem);
        var isLast = fault is { MayBeTaken: true } && row.Tries + 1 >= RetryPlan.UnconfirmedTriesMax;
        var wait = fault is null || fault.IsFinal || isLast
            ? null
            : RetryPlan.Pauses.After(row.Tries + 1, fault.NotBefore);
        if (fault is not null) _log.LogUndelivered(row.Receiver(), fault, wait);
        // Another invitation of the same person may have taken its place meanwhile.
        await StoreNextAsync(row, (db, stored) =>
        {
            if (wait is { } later) (stored.Tries, stored.DueAt) = (row.Tries + 1, Now + later);
            else db.Dispatches.Remove(stored);
        });
        var kind = row.Notice is null ? MessageKind.CodeToComeIn : MessageKind.News;
        if (isTried) await NoteAsync(row.Receiver(), row.Command, kind, fault?.Problem, gatewayId);
    }

    private async Task<string?> DetailsAsync(DispatchRow row, NoticeReader reader, CancellationToken stop)
    {
        try
        {
            return row.Notice is { } notice && _detailsOf is not null ? await _detailsOf(notice, reader) : null;
        }
        // A warning without its details is better than none.
        catch (Exception fault) when (!stop.IsCancellationRequested)
        {
            _log.LogWarning(fault, "a letter to user {User} goes without its details", row.Receiver());
            return null;
        }
    }

    private void Count(Channel channel, MessageProblem? problem)
    {
        if (channel == Channel.Sms) Metrics.Count(problem);
    }

    // The message has gone, so a fault here must not have it sent again.
    private async Task CountUsageAsync(TenantId? payer, Channel channel, Letter letter, string id)
    {
        if (payer is not { } tenant || tenant == UserAccounts.NodeTenant) return;
        try
        {
            await (channel == Channel.Sms
                ? _usage.CountAsync(tenant, UsageKind.Texts, id, Gsm.PartsOf(letter.Text))
                : _usage.CountAsync(tenant, UsageKind.Emails, id, 1));
        }
        catch (Exception fault) when (fault is StorageException or DbException or DbUpdateException)
        {
            _log.LogWarning(fault, "a message of organization {Tenant} could not be counted", tenant);
        }
    }

    /// <summary>What is to be sent to whom; null when that code is worth nothing any more, or there is no way there.</summary>
    private Task<ReadyLetter?> LetterAsync(DispatchRow row) => Store.DoAsync<ReadyLetter?>(async db =>
    {
        if (!_posts.ContainsKey(row.Channel)) return null;
        var isAsked = row.FromTenant == AskedFrom;
        var found = isAsked ? await _users.RenewAsync(db, row.UserId, new CommandId(row.Command)) : await db.Users.AsNoTracking().SingleOrDefaultAsync(user => user.Id == row.Receiver());
        if (found is not { } user || !IsStillTrue(row.Notice, user.Status)) return null;
        var payer = new TenantId(isAsked ? user.TenantId : row.FromTenant);
        var sender = _nameOf(payer);
        if (sender.Site is { } usual && await db.Names.FindAsync(user.TenantId) is { HostName: { } own })
            sender = sender with { Site = new UriBuilder(usual) { Host = own }.Uri.GetLeftPart(UriPartial.Authority) };
        var shown = _users.Shown(user);
        if (row.Notice is { } notice)
            return new(_users.ContactOf(user), Letter.Of(notice, user.Locale, sender),
                $"{user.Id}-{row.Command[^16..]}", payer, new(shown, sender.Site));
        var subject = EntityId.Of(new TenantId(user.TenantId), "users", user.Id);
        var code = isAsked || row.Channel == Channel.Email
            ? _users.AskedCode(user, new CommandId(row.Command))
            : _codes.Make(subject, new CommandId(row.Command));
        if (user.InvitationHash is not { } hash || !OneTimeCodes.IsSame(hash, _codes.Hash(subject, code)) || user.InvitationExpiresAt <= _clock.GetUtcNow()) return null;
        var to = Contact.Stored(shown.SignsInWith!);
        var letter = user.Status == UserStatus.Active ? Letter.NewSecret(row.Channel, user.Locale, sender, code)
            : _users.Waits(user, to) ? Letter.TakenContact(row.Channel, user.Locale, sender, shown.Name)
            : Letter.Invitation(row.Channel, user.Locale, sender, shown.Name, code);
        return new(to, letter, $"{user.Id}-{hash[..16]}", payer, new(shown, sender.Site));
    });

    private sealed record ReadyLetter(Contact To, Letter Letter, string Id, TenantId Payer, NoticeReader Reader);

    private static bool IsStillTrue(Notice? notice, UserStatus status) => notice switch
    {
        null => status is UserStatus.Invited or UserStatus.Active,
        Notice.AccessPaused => status == UserStatus.Blocked,
        _ => status == UserStatus.Active,
    };

    /// <summary>How long somebody waits for an answer while a letter is handed over.</summary>
    internal static readonly TimeSpan NowWithin = TimeSpan.FromSeconds(20);

    // By one channel: a letter that a server is slow to take holds up no others, and no server minds so many connections.
    private const int AtOnceMax = 4;
    private const string AskedFrom = "";

    /// <summary>Whoever is killed while sending a letter keeps the others waiting for as long.</summary>
    internal static readonly TimeSpan ClaimedFor = TimeSpan.FromSeconds(15);
}

/// <summary>Sends one letter at a time. Each channel has its own lanes, so a mail server delays no text.</summary>
internal sealed record OutboxLane(Channel Channel, int Number);
