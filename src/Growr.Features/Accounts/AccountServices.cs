using Growr.Actors.Common;
using Growr.Actors.Identity.Sessions;
using Growr.Host.Accounts.Delivery;
using Growr.Host.Accounts.Social;
using Growr.Host.Node;
using Growr.Host.Texts;

namespace Growr.Host.Accounts;

/// <summary>Everything about people and their sessions on one node, wired.</summary>
internal sealed class AccountServices : IAsyncDisposable
{
    private readonly AccountsStore _store;
    private readonly SecretHasher _hasher;
    private readonly Outbox _outbox;
    private readonly Retention _retention;

    private AccountServices(AccountsStore store, GrowrNode node, TextWriter log)
    {
        var (clock, codes) = (node.Settings.Clock, new OneTimeCodes(new TenantKeys(node.Keys), "invitation"));
        CountryOf = tenant => node.Organizations.FirstOrDefault(one => one.Id == tenant)?.Country;
        (_store, Keys, Sessions) = (store, new AccountKeys(node.Keys, node.PersonKeys.Ring), node.Sessions);
        _hasher = new SecretHasher(Keys);
        Audit = new AuditLog(store, Keys, clock);
        (Attempts, var commands) = (new AttemptLimits(store, clock), new DoneCommands(Keys, clock));
        Users = new UserAccounts(store, Keys, _hasher, Attempts, codes, commands, node.IsSuspended, clock);
        Members = new Members(store, Keys, Users, commands, clock);
        Admins = new AdminAccounts(store, Users, commands);
        MemberChanges = new MemberChanges(store, Users);
        Profiles = new Profiles(store, Keys, Users, commands, clock);
        _outbox = new Outbox(store, Users, codes, Posts(node.Settings.Delivery), tenant =>
            node.FindOrganization(tenant) is { } known
                ? Sender.Of(known) with { DialCode = node.Settings.Ussd.DialCode }
                : "This node", clock, log);
        Invitations = new Invitations(store, Keys, Users, Attempts, _outbox, codes, clock);
        MemberImports = new MemberImports(store, Keys, Users, _outbox, codes, clock);
        Identities = new Identities(store, Keys);
        Subjects = new Subjects(store, Keys);
        DataKeys = new DataKeys(store, Keys, node.PersonKeys);
        Operators = new Operators(store, Keys, Users, Attempts, store.IsShared ? new SharedRecoveryCode(node.Keys, store, clock) : new RecoveryCode(node.Settings.DataFolder, clock, log), clock);
        ForgottenSecrets = new ForgottenSecrets(store, Users, Attempts, _outbox, codes, clock);
        ContactChanges = new ContactChanges(store, Keys, Users, Attempts, _outbox, new OneTimeCodes(new TenantKeys(node.Keys), "contact"), commands, clock);
        SecondFactors = new SecondFactors(store, Keys, Users, Attempts, commands, clock);
        var phones = new PhoneCodes(store, Users, Attempts, _outbox, new OneTimeCodes(new TenantKeys(node.Keys), "sign-in"), clock);
        Logins = new Logins(store, Keys, Users, SecondFactors, phones, _hasher, Attempts, Sessions,
            node.Gossip is { } gossip ? gossip.IsSuspendedNow : node.IsSuspended, clock);
        DialIns = new DialIns(store, Users, _hasher, Attempts, clock);
        _retention = new Retention(store, Members, clock, log);
        Social = new SocialLogins(store, Keys, Users, SecondFactors, Logins, Attempts, commands, node.Settings.Social, node.IsSuspended, clock);
    }

    /// <summary>ISO 3166-1 code of an organization's country; null for people who belong to none.</summary>
    public Func<TenantId, string?> CountryOf { get; }

    public AccountsStore Store => _store;
    public AccountKeys Keys { get; }
    public AuditLog Audit { get; }
    public AttemptLimits Attempts { get; }
    public UserAccounts Users { get; }
    public Members Members { get; }
    public AdminAccounts Admins { get; }
    public MemberChanges MemberChanges { get; }
    public Profiles Profiles { get; }
    public Invitations Invitations { get; }
    public MemberImports MemberImports { get; }
    public Operators Operators { get; }
    public ForgottenSecrets ForgottenSecrets { get; }
    public ContactChanges ContactChanges { get; }
    public SecondFactors SecondFactors { get; }
    public Identities Identities { get; }
    public Subjects Subjects { get; }
    public DataKeys DataKeys { get; }
    public DialIns DialIns { get; }
    public Logins Logins { get; }
    public SocialLogins Social { get; }
    public SessionGateway Sessions { get; }

    /// <summary>Whether this node has a way to phones.</summary>
    public bool SendsSms => _outbox.Has(Channel.Sms);

    /// <summary>Tells somebody by text message what is worth nothing later.</summary>
    /// <returns>Whether this node has a way to that phone; RAIL_UNAVAILABLE when it was not taken.</returns>
    public async Task<Answer<bool>> TellAsync(User user, Letter letter, string id)
    {
        try
        {
            return await SendAsync(user, letter, id, MessageKind.CodeToConfirm);
        }
        catch (UndeliveredException)
        {
            return new Refusal(Codes.RailUnavailable,
                "The message could not be sent. Send the same request again.") { Retryable = true };
        }
    }

    /// <summary>Sends a text message once, now, and notes that for the office.</summary>
    /// <returns>Whether this node has a way to that phone.</returns>
    /// <exception cref="UndeliveredException">It was not taken.</exception>
    public async Task<bool> SendAsync(User user, Letter letter, string id, MessageKind kind)
    {
        var parts = Gsm.PartsOf(letter.Text);
        try
        {
            if (user.Phone is not { } phone || !await _outbox.SendNowAsync(Contact.Stored(phone), letter, id))
                return false;
        }
        catch (UndeliveredException)
        {
            await _outbox.NoteAsync(user.Id.Value, id, kind, isTaken: false, parts);
            throw;
        }
        await _outbox.NoteAsync(user.Id.Value, id, kind, isTaken: true, parts);
        return true;
    }

    /// <inheritdoc cref="Outbox.NameOf"/>
    public Sender SenderOf(TenantId tenant) => _outbox.NameOf(tenant);

    /// <inheritdoc cref="Outbox.HurryAsync"/>
    public Task HurryAsync(DispatchRow row) => _outbox.HurryAsync(row);

    /// <inheritdoc cref="Outbox.TellAsync"/>
    public Task TellAsync(Notice notice, ActorId? user, TenantId from, CommandId command) => _outbox.TellAsync(notice, user, from, command);

    /// <param name="node">Started with sessions.</param>
    /// <param name="log">Hears of letters that were not delivered.</param>
    public static async Task<AccountServices> OpenAsync(GrowrNode node, TextWriter log)
    {
        var fence = node.PersonKeys.Ring is { IsShared: true } ring ? new SealingFence(ring) : null;
        var store = await AccountsStore.OpenAsync(node.Settings.DataFolder, node.Settings.Database, node.DatabaseHolder, fence);
        var services = new AccountServices(store, node, log);
        if (node.Release.AllowsFirst) await services.Subjects.ClearAsync();
        await services._outbox.StartAsync();
        services._retention.Start(() => node.Gossip?.IsOldest != false);
        return services;
    }

    public async ValueTask DisposeAsync()
    {
        await _retention.DisposeAsync();
        await _outbox.DisposeAsync();
        await Audit.DisposeAsync();
        Social.Dispose();
        _hasher.Dispose();
        _store.Dispose();
    }

    private static IEnumerable<IPost> Posts(DeliverySettings settings)
    {
        if (settings.Smtp is { } smtp) yield return new SmtpPost(smtp, SmtpPatience.Usual);
        if (settings.Sms is { } sms) yield return new SmsPost(sms);
    }
}
