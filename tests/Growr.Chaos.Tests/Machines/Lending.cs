using Growr.Chaos.Tests.Cluster;

namespace Growr.Chaos.Tests.Machines;

/// <summary>The organizations lend and collect until they are told to finish, and then give their evidence.</summary>
internal sealed class Lending
{
    private readonly Workload _load;
    private readonly Task[] _working;
    private volatile bool _isFinishing;

    public Lending(Workload load)
    {
        _load = load;
        load.Balancer.AgainAfter = TimeSpan.FromSeconds(2);
        foreach (var (index, office) in load.Offices.Index())
            office.Pace = TimeSpan.FromMilliseconds(800 + (200 * index));
        _working =
        [
            .. load.Pulses.Select(pulse => RepeatAsync(pulse.BeatAsync)),
            .. load.Offices.Select(office => RepeatAsync(office.LendAsync)),
            .. load.Offices.Select(office => RepeatAsync(office.AddPersonAsync)),
        ];
    }

    /// <summary>Waits until every organization is served, and fails if one has been refused.</summary>
    public async Task ServedAsync() => await await Task.WhenAny([.. _working, _load.ServedAsync()]);

    /// <summary>Finishes what was begun, so that the outcome of every command is known.</summary>
    public async Task FinishAsync()
    {
        _isFinishing = true;
        foreach (var office in _load.Offices)
            office.Pace = TimeSpan.Zero;
        await Task.WhenAll(_working).WaitAsync(Wait.Patience);
        // Books follow the journal in order, and a list waits for them.
        foreach (var pulse in _load.Pulses)
        {
            await pulse.BeatAsync().WaitAsync(Wait.Patience);
            await pulse.Office.Admin.AskAsync("{ projects { edges { cursor } } }").WaitAsync(Wait.Patience);
        }
        await Wait.UntilAsync("all messages have come", () => _load.Recorder.LettersDue.All(_load.Inbox.HasAny)
            && _load.Recorder.NewsDue.CountBy(news => news).All(due => _load.Inbox.CountOf(due.Key) >= due.Value));
    }

    public async Task<Evidence> EvidenceAsync(DatabaseClient database, Witness witness)
    {
        var recorder = _load.Recorder;
        var balances = await Task.WhenAll(_load.Offices.Select(office => office.BalancesAsync()));
        var transfers = await Task.WhenAll(_load.Offices.Select(office => office.Paybill.PaidOutAsync()));
        var keys = await witness.KeysAsync();
        var stored = await database.RowsAsync(
            Heads, row => new Head("PostgreSQL", row.GetString(0), row.GetInt32(1), row.GetString(2)));
        stored.RemoveAll(head => !keys.Contains(head.Book));
        var books = await witness.ReadBooksAsync(stored);
        return new Evidence
        {
            Commands = [.. recorder.Commands],
            SessionsGiven = [.. recorder.People.Select(person => new Session(person.Id, person.Tokens, 1))],
            Invited = [.. recorder.Invited],
            LettersDue = [.. recorder.LettersDue],
            NewsDue = [.. recorder.NewsDue],
            TransfersDue = [.. recorder.TransfersDue],
            Transfers = [.. transfers.SelectMany(paid => paid)],
            Letters = [.. _load.Inbox.Letters],
            Balances = [.. balances],
            Heads = [.. witness.Heads, .. stored],
            Books = books,
            Events = await database.RowsAsync(Events, row => new StoredEvent(
                row.GetString(0), row.GetInt64(1), row.GetString(2), row.GetString(3), row.GetDecimal(4))),
            Sessions = await database.RowsAsync(
                Sessions, row => new Session(row.GetString(0), row.GetInt64(1), row.GetInt64(2))),
            Users = await database.RowsAsync("""SELECT "Id" FROM users""", row => row.GetString(0)),
        };
    }

    private async Task RepeatAsync(Func<Task> work)
    {
        while (!_isFinishing)
            await work();
    }

    private const string Heads =
        "SELECT DISTINCT encode(core, 'hex'), length::int, encode(tree_hash, 'hex') FROM book_commit WHERE length > 0";

    private const string Events = """
        SELECT persistence_id, sequence_number, manifest, body #>> '{meta,commandId}', coalesce(
            body #>> '{amount,amount}', body #>> '{row,amount,amount}', body #>> '{parts,principal,amount}', '0'
        )::numeric
        FROM journal, LATERAL (SELECT convert_from(message, 'UTF8')::jsonb AS body) parsed
        """;

    private const string Sessions = """
        SELECT "UserId", count(*), count(*) FILTER (WHERE NOT "IsUsed")
        FROM sessions JOIN refresh_tokens ON "SessionId" = "Id" WHERE "EndedAt" IS NULL GROUP BY "Id", "UserId"
        """;
}
