using System.Diagnostics;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Benchmarks.Workloads;
using Growr.Benchmarks.Workloads.Clustering;
using Growr.Benchmarks.Workloads.Sizes;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Host.Tests.Support;
using Growr.Node.Custody;
using Growr.Node.Running;
using Microsoft.Data.Sqlite;

namespace Growr.Benchmarks.Fills;

/// <summary>Writes a fill in bulk. A node makes only its keys, tables, organizations and admins.</summary>
internal static class FillWriter
{
    public static async Task WriteAsync(Fill fill, string folder, CancellationToken stop)
    {
        var (began, events) = (Stopwatch.StartNew(), new List<MadeEvent>());
        FilledLender[] lenders = fill.Loans == 0 ? [Lender(0, 0, false)] :
        [
            Lender(fill.Loans, Math.Min(fill.Loans, 2_000), false) with
            {
                Years = fill.Years,
                EndedEach = fill.EndedEach,
            },
            Lender(Math.Min(fill.Loans, 500), Math.Min(4 * fill.Loans, 8_000), true),
        ];
        int serializer;
        await using (var node = await Nodes.StartAsync(new NodeSettings { DataFolder = folder, HasSessions = true }))
        {
            await node.ServeAsync();
            await JournalWriter.StartAsync(node.Actors);
            serializer = WireSerializer.In(node.Actors).Identifier;
            foreach (var lender in lenders) await AddAsync(node.Get<Gate>(), fill, lender, events, stop);
        }
        WriteJournal(folder, events, serializer);
        ForgetBooks(folder);
        await File.WriteAllTextAsync(Fill.LendersFile(folder), JsonSerializer.Serialize(lenders), stop);
        Site.Note($"{lenders[0].AllLoans} loans with "
            + $"{events.Count(one => one.Entity.Tenant == lenders[0].Tenant)} events "
            + $"were made in {began.Elapsed.TotalSeconds:0} s");

        static FilledLender Lender(int loans, int applicants, bool isNeighbour) =>
            new(new(Ids.NewOrdered()), loans, applicants, isNeighbour, Ids.NewRandom());
    }

    /// <summary>Makes an admin with a second factor.</summary>
    public static async Task<SignedIn> SignInAsync(Gate gate, TenantId tenant, int number)
    {
        const UserType type = UserType.OriginatorAdmin;
        var (email, command) = (Contact.Stored($"amina{number}@ahero.example"), new CommandId($"admin-{number}"));
        var invited = await gate.Get<Invitations>().InviteAsync(
            type, tenant, "Amina", email, "en", ActorId.System, tenant, command);
        var (admin, otp) = (invited.OrThrow().User.Id, invited.OrThrow().Otp!);
        (await gate.Get<UserAccounts>().RegisterAsync(email, [type], otp, AdminWork.Password, Attempt.New())).OrThrow();
        var secret = (await gate.Get<SecondFactors>().BeginAsync(admin, null, command)).OrThrow().Secret;
        (await gate.Get<SecondFactors>().ConfirmAsync(admin, AdminWork.CodeOf(secret))).OrThrow();
        return (await gate.Get<Logins>().BeginAsync(admin, Proof.SecondFactor, Attempt.New())).OrThrow();
    }

    private static async Task AddAsync(
        Gate gate, Fill fill, FilledLender lender, List<MadeEvent> events, CancellationToken stop)
    {
        var (node, folder) = (gate.Node, gate.Node.Folder.Path);
        var named = Cooperative.Named(lender.IsNeighbour ? "Neighbour" : "Lender") with
        {
            ApprovalPolicy = ApprovalPolicy.Sole,
        };
        await OlderOrganizations.AddAsync(node, named with { Id = lender.Tenant, TimeZone = Fill.Zone });
        var admin = await SignInAsync(gate, lender.Tenant, lender.IsNeighbour ? 1 : 0);
        await File.WriteAllTextAsync(Fill.TokenFile(folder, lender), admin.Refresh.Reveal(), stop);
        var keys = new PersonKeyFiles(node.Keys, new UnsyncedCustody(Path.Combine(folder, NodeFolder.CustodyName)));
        var history = new History(node, lender, keys, admin.User.Id, fill);
        events.AddRange(history.Found());
        await AddPeopleAsync(gate, lender, Enumerable.Range(lender.Members, FilledLender.Agents));
        await Parallel.ForEachAsync(Enumerable.Range(0, lender.Members).Chunk(500), stop, async (members, _) =>
        {
            var subjects = new Dictionary<string, ActorId?>();
            foreach (var member in members)
            {
                var (story, subject) = await history.PlayAsync(member);
                lock (events) events.AddRange(story);
                if (subject is not null) subjects[subject] = lender.UserOf(member);
            }
            await AddPeopleAsync(gate, lender, members);
            await gate.Get<Subjects>().NoteAsync(lender.Tenant, subjects);
        });
    }

    private static Task AddPeopleAsync(Gate gate, FilledLender lender, IEnumerable<int> people) =>
        gate.Get<AccountsStore>().DoAsync(db =>
        {
            db.AddRange(people.SelectMany(person => RowsOf(gate.Get<UserAccounts>(), lender, person)));
            return Task.FromResult(true);
        });

    private static IEnumerable<object> RowsOf(UserAccounts users, FilledLender lender, int person)
    {
        var isMember = person < lender.Members;
        var user = users.Row(
            lender.UserOf(person).Value, isMember ? UserType.Borrower : UserType.OriginatorAgent, lender.Tenant,
            FilledLender.NameOf(person), Contact.Stored(lender.PhoneOf(person)), "en", UserStatus.Active);
        user.AgentId = isMember ? lender.UserOf(lender.AgentOf(person)).Value : null;
        yield return user;
        if (person < lender.Loans) yield break;
        var token = lender.TokenOf(person);
        yield return new SessionRow
        {
            Id = token.Session.Key,
            UserId = user.Id,
            TenantId = user.TenantId,
            CreatedAt = user.CreatedAt,
            RefreshedAt = user.CreatedAt,
            ExpiresAt = user.CreatedAt + Logins.RefreshLifetime,
        };
        yield return new RefreshRow { Hash = token.Hash, SessionId = token.Session.Key };
    }

    private static void WriteJournal(string folder, List<MadeEvent> events, int serializer)
    {
        using var file = new SqliteConnection($"Data Source={folder}/{NodeFolder.JournalName};Pooling=false");
        file.Open();
        file.Run("PRAGMA journal_mode = OFF; PRAGMA cache_size = -1000000; BEGIN");
        var (numbers, writer) = (new Dictionary<EntityId, long>(), Ids.NewRandom());
        using var insert = PlainSql.Command(file, """
            INSERT INTO journal
                (created, persistence_id, sequence_number, message, tags, manifest, identifier, writer_uuid, deleted)
            VALUES (@p1, @p2, @p3, @p4, @p5, @p6, @p7, @p8, FALSE)
            """, [0, 0, 0, 0, 0, 0, serializer, writer]);
        // The sort is stable, so events of one instant stay in the order of their steps.
        foreach (var (id, _, type, json, isOpen) in events.OrderBy(one => one.Ticks))
        {
            var tags = $";{EventTagger.TenantTag(id.Tenant)};{type.Kind};{(isOpen ? $"{EventTagger.OpenStep};" : "")}";
            // The rows have no time, so that a node accepts its clock however old the fill is.
            object[] row = [0L, $"{id}", numbers[id] = numbers.GetValueOrDefault(id) + 1, json, tags, type.Manifest];
            for (var i = 0; i < row.Length; i++) insert.Parameters[i].Value = row[i];
            insert.ExecuteNonQuery();
        }
        // The node has marked the empty journal with its own release, as it has the books.
        file.Run("COMMIT; PRAGMA user_version = 0; PRAGMA journal_mode = WAL");
    }

    /// <summary>The node has marked its empty books with its own release, which would keep the last one out.</summary>
    private static void ForgetBooks(string folder)
    {
        Array.ForEach(Directory.GetFiles(folder, "checkpoints.db*"), File.Delete);
        Directory.Delete(Path.Combine(folder, NodeFolder.CoresName), recursive: true);
        using var cores = RocksCoreStorage.Open(Path.Combine(folder, NodeFolder.CoresName));
        cores.RequireRelease(new(1, 5, 0));
    }

    /// <summary>The node would wait for the disk twice for each key.</summary>
    private sealed class UnsyncedCustody(string folder) : ICustody, ICustodyChange
    {
        private readonly CustodyFolder _files = new(folder);

        public bool IsShared => false;

        public Kept<T>? Read<T>(string name, long newerThan) where T : class => _files.Read<T>(name, newerThan);

        public T Change<T>(Func<ICustodyChange, T> change) => change(this);

        public IReadOnlyList<string> NamesIn(string place) => _files.NamesIn(place);

        public Kept<T> Write<T>(string name, T content) where T : class
        {
            var path = Path.Combine(folder, name);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllBytes(path, CustodyFile.BytesOf(content));
            return new(content, 1);
        }

        public void Destroy(string name) => _files.Destroy(name);
    }
}
