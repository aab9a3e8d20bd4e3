namespace Growr.Chaos.Tests.Cluster;

/// <summary>Collects the evidence after a run: with plain SQL, and the books with Holepunch's packages.</summary>
internal static class EvidenceReader
{
    public static async Task<Evidence> ReadAsync(
        Postgres database, Workload load, Followers followers, RemoteFund fund, Backups backups)
    {
        var verifying = backups.ReadAsync();
        var lenders = await Task.WhenAll(fund.Investments.Select(one => one.AtLenderAsync()));
        var atFund = await fund.ReadAsync().WaitAsync(Wait.Patience);
        await fund.CloseAsync();
        // Books follow the journal in order, and a list waits for them: so they are complete after these two.
        foreach (var pulse in load.Pulses)
        {
            await pulse.BeatAsync().WaitAsync(Wait.Patience);
            await pulse.Office.Admin.AskAsync("{ projects { edges { cursor } } }").WaitAsync(Wait.Patience);
        }
        await Wait.UntilAsync("all receipts have come", () => load.Recorder.NewsDue.CountBy(one => one)
            .All(due => load.Inbox.CountOf(due.Key) >= due.Value));
        await Wait.UntilAsync("all codes have come", () => load.Recorder.LettersDue.All(load.Inbox.HasAny)
            || !load.Recorder.Findings.IsEmpty);
        var balances = await Task.WhenAll(load.Offices.Select(one => one.BalancesAsync())).WaitAsync(Wait.Patience);
        var agreed = await database.RowsAsync(
            "SELECT DISTINCT encode(core, 'hex'), length::int, encode(tree_hash, 'hex') FROM book_commit "
                + "WHERE length > 0",
            row => new Head("PostgreSQL", row.GetString(0), row.GetInt32(1), row.GetString(2)));
        agreed.RemoveAll(head => !followers.Books.Contains(head.Book));
        var books = await followers.ReadBooksAsync(agreed);
        return new Evidence
        {
            Commands = [.. load.Recorder.Commands],
            SessionsGiven = [.. load.Recorder.People.Select(person => new Session(person.Id, person.Tokens, 1))],
            Invited = [.. load.Recorder.Invited],
            LettersDue = [.. load.Recorder.LettersDue],
            NewsDue = [.. load.Recorder.NewsDue],
            TransfersDue = [.. load.Recorder.TransfersDue],
            LinesDue = [.. load.Recorder.LinesDue],
            Invested = new([.. load.Offices.Select(office => office.Project)], [.. load.Recorder.CapitalDue]),
            AtFund = atFund,
            AtLenders = new([.. lenders.SelectMany(one => one.Projects)], [.. lenders.SelectMany(one => one.Items)]),
            Warnings = [.. load.Recorder.Warnings.Keys],
            Transfers = [.. (await Task.WhenAll(load.Offices.Select(one => one.Paybill.PaidOutAsync()))).SelectMany(
                paid => paid)],
            Letters = [.. load.Inbox.Letters],
            Balances = [.. balances],
            Heads = [.. followers.Heads, .. agreed],
            Books = books,
            Events = await EventsAsync(database),
            Sessions = await database.RowsAsync(
                Sessions, row => new Session(row.GetString(0), row.GetInt64(1), row.GetInt64(2))),
            Users = await database.RowsAsync("""SELECT "Id" FROM users""", row => row.GetString(0)),
            Backups = await verifying,
        };
    }

    public static Task<List<StoredEvent>> EventsAsync(Postgres database) => database.RowsAsync(Events, row =>
        new StoredEvent(row.GetString(0), row.GetInt64(1), row.GetString(2), row.GetString(3), row.GetDecimal(4)));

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
