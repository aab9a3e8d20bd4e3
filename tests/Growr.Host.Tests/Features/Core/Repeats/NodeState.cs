using System.Data;
using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Growr.Node.Tenancy;
using Microsoft.Data.Sqlite;

namespace Growr.Host.Tests.Features.Core.Repeats;

/// <summary>
/// What an idle node has stored: its events, organizations, keys and tables, which include the messages that it sends.
/// The audit log and the usage are left out, because they note every request.
/// </summary>
internal sealed class NodeState(GrowrNode node) : IDisposable
{
    private readonly SqliteConnection _tables = new(
        $"Data Source={Path.Combine(node.Settings.DataFolder, TenantTables.AccountsFile)};Mode=ReadOnly;Pooling=false");

    private Dictionary<string, string> _parts = [];

    public static async Task<NodeState> ReadAsync(GrowrNode node)
    {
        var state = new NodeState(node);
        await state._tables.OpenAsync();
        await state.ChangesAsync();
        return state;
    }

    /// <summary>Names the parts that have changed since the last reading.</summary>
    public async Task<List<string>> ChangesAsync()
    {
        await node.IdleAsync();
        var before = _parts;
        _parts = _tables
            .Rows("SELECT name FROM sqlite_master WHERE type = 'table'", row => row.GetString(0))
            .Except(["audit", "usage_counts"]).ToDictionary(table => table, TextOf);
        _parts["the journal"] = $"{node.Journal.NewestOffset()}";
        if (node.Settings.Find<NetworkSettings>() is not null)
            LeaveOutVisits();
        _parts["organizations"] = string.Join(' ', node.Organizations.Select(organization => organization.Version));
        _parts["keys"] = string.Join('\n', KeyFiles().Select(file => $"{file} {file.LastWriteTimeUtc:O}").Order());
        return [.. _parts.Except(before).Select(part => part.Key)];
    }

    public void Dispose() => _tables.Dispose();

    // Nodes visit each other in real time, also during a repeat. So only what commands write is compared.
    private void LeaveOutVisits()
    {
        foreach (var table in _parts.Keys.Where(table => Regex.IsMatch(table, WrittenByVisits)).ToList())
            _parts.Remove(table);
        // The table comes with the first event.
        if (node.Journal.NewestOffset() > 0)
            _parts["the journal"] = $"{node.Folder.Journal.UseNow(journal => journal.Scalar(EventsOfCommands))}";
    }

    private IEnumerable<FileInfo> KeyFiles() => new DirectoryInfo(node.Settings.DataFolder).GetDirectories("custody")
        .SelectMany(folder => folder.GetFiles("*", SearchOption.AllDirectories));

    private string TextOf(string table) =>
        string.Join('\n', _tables.Rows($"SELECT * FROM [{table}]", row => TextOf(table, row)));

    private static string TextOf(string table, IDataRecord row) => string.Join('|', Enumerable.Range(0, row.FieldCount)
        .Where(column => !WrittenByWatching.Contains($"{table}.{row.GetName(column)}"))
        .Select(row.GetValue).Select(value => value is byte[] bytes ? Convert.ToBase64String(bytes) : value));

    // A real chain node answers in its own time, also during a repeat.
    private static readonly HashSet<string> WrittenByWatching =
    [
        "wallets.Cursor", "wallets.Height", "wallets.ReadUntil", "wallets.Trouble", "wallets.TroubleSince",
        "wallets.PlacesVersion", "wallets.Version", "wallet_places.IsPaid",
    ];

    private const string WrittenByVisits =
        "^(follow|watched_|investors_books|network_(?!listings)|remote_(?!proposals|hand_overs))";

    private const string EventsOfCommands =
        """SELECT count(*) FROM journal WHERE instr(CAST(message AS TEXT), '"commandId":"api:')""";
}
