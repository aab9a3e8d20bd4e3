using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Backups.Archives;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Custody;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Growr.Host.Tests.Features.Accounts.Delivery;

/// <summary>Accounts in a folder of their own, with a clock that stands and a gateway that keeps what it is given.</summary>
internal sealed class PostedWorld : IAsyncDisposable
{
    public static readonly TenantId Coop = new("coop");

    private readonly TestFolder _folder;
    private readonly KeyStore _keys;
    private readonly SecretHasher _hasher;
    private readonly OneTimeCodes _codes;

    private PostedWorld(TestFolder folder, AccountsStore store, bool sendsMail, KeyStore? keyStore = null, PersonKeyFiles? persons = null)
    {
        (_folder, Store, _keys) = (folder, store, keyStore ?? KeyStore.Open(folder.Path, mayCreate: true));
        Persons = persons ?? new PersonKeyFiles(_keys, CustodyFolder);
        var keys = Keys = new AccountKeys(_keys, Persons.Ring);
        (_hasher, _codes) =
            (new SecretHasher(keys, new()), new OneTimeCodes(new TenantKeys(_keys), "invitation"));
        var doors = new AttemptLimits(store, Clock);
        var commands = new DoneCommands(keys, Clock);
        Users = new UserAccounts(
            store, keys, _hasher, doors, _codes, commands, _ => false, Clock, Composition.Features);
        Outbox = new Outbox(store, Users, _codes, new(Gauges.Unread),
            sendsMail ? [Post, Mail] : [Post],
            _ => "Ahero", Clock, Log.For<Outbox>());
        Phones = new PhoneCodes(store, Users, doors, Outbox, new OneTimeCodes(new TenantKeys(_keys), "sign-in"), Clock);
        Invitations = new Invitations(store, keys, Users, doors, Outbox, _codes, Clock);
        Imports = new MemberImports(store, keys, Users, Outbox, _codes, Clock);
        Secrets = new ForgottenSecrets(store, Users, doors, Outbox, _codes, Clock);
        Members = new Members(store, keys, Users, commands, Clock);
        Contacts = new ContactChanges(store, keys, Users, doors, Outbox, new OneTimeCodes(new TenantKeys(_keys), "contact"), commands, Clock);
        Factors = new SecondFactors(store, keys, Users, doors, commands, Clock);
        Logins = new Logins(store, keys, Users, Factors, Phones, _hasher, doors, null!, _ => false, Clock);
    }

    public AccountsStore Store { get; }
    public string CustodyFolder => Path.Combine(_folder.Path, "custody");
    public PersonKeyFiles Persons { get; }
    public AccountKeys Keys { get; }
    public SetClock Clock { get; } = new();
    public FakePost Post { get; } = new();
    public FakePost Mail { get; } = new() { Channel = Channel.Email };
    public TestLog Log { get; } = new();
    public Outbox Outbox { get; }
    public Invitations Invitations { get; }
    public MemberImports Imports { get; }
    public ForgottenSecrets Secrets { get; }
    public ContactChanges Contacts { get; }
    public Members Members { get; }
    public UserAccounts Users { get; }
    public PhoneCodes Phones { get; }
    public SecondFactors Factors { get; }

    /// <summary>Without live sessions: nobody is let in.</summary>
    public Logins Logins { get; }

    /// <param name="database">Connection string of a PostgreSQL, instead of a file.</param>
    /// <param name="sendsMail">Whether there is a mail server beside the gateway.</param>
    /// <param name="interceptor">Hears what is asked of the file.</param>
    public static async Task<PostedWorld> OpenAsync(string? database = null, bool sendsMail = false, IInterceptor? interceptor = null)
    {
        var folder = new TestFolder();
        var store = await TestStore.OpenAsync(folder.Path, database);
        if (interceptor is null) return new PostedWorld(folder, store, sendsMail);
        store.Dispose();
        return new PostedWorld(folder, TestStore.OfFile(folder.Path, interceptor), sendsMail);
    }

    /// <summary>One member of a cluster, whose shared tables are there.</summary>
    public static async Task<PostedWorld> JoinAsync(string database, byte[] nodeKey)
    {
        var folder = new TestFolder();
        await using (var file = PrivateFile.Create(Path.Combine(folder.Path, KeyStore.FileName))) await file.WriteAsync(nodeKey);
        var keys = KeyStore.Open(folder.Path, mayCreate: false);
        var persons = new PersonKeyFiles(keys, new CustodyRows(new PostgresDatabase(database)));
        var store = await TestStore.OpenAsync(folder.Path, database, fence: new SealingFence(persons.Ring));
        return new PostedWorld(folder, store, sendsMail: false, keys, persons);
    }

    public async Task<Invited> InviteAsync(string command, string contact = "+254700000001", string locale = "en") => ((Answer<Invited>.Granted)await Invitations.InviteAsync(
        Contact.Phone(contact) is null ? UserType.OriginatorAdmin : UserType.Borrower, Coop, "Some One", Contact.Phone(contact) ?? Contact.Email(contact)!, locale, new ActorId("admin"), Coop, new CommandId(command))).Value;

    /// <summary>Starts the outbox as a node does.</summary>
    public async Task StartOutboxAsync()
    {
        await Outbox.ResumeAsync();
        _ = BareScheduler.On(Clock).Start(Outbox);
    }

    public string Code(User user, string command) => _codes.Make(EntityId.Of(Coop, "users", user.Id.Value), new CommandId(command));

    /// <summary>As it is stored.</summary>
    public Task<UserRow> RowAsync(User user) => Store.DoAsync(async db => (await db.Users.FindAsync(user.Id.Value))!);

    public async ValueTask DisposeAsync()
    {
        await Outbox.StopAsync();
        Outbox.Dispose();
        _hasher.Dispose();
        Store.Dispose();
        _keys.Dispose();
        _folder.Dispose();
    }
}
