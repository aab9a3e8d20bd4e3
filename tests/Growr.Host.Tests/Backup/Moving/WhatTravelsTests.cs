using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Features.Backups.Archives;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.MemberFiles;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Custody;
using Growr.Node.Hosting;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>Each stored thing says what becomes of it when an organization moves or goes back.</summary>
public sealed class WhatTravelsTests
{
    private static readonly string[] StayingKeys =
    [
        "identity", "identity/*", "node-did", "relay", "setup code", "recovery code", "lists/owners",
        "accounts/*", "accounts/persons", "investor/*", "investor/*/*",
    ];

    // A file that computes the names of its keys stands for them. Books begin again with the keys of each host.
    private static readonly string[] ComputedNames =
    [
        "BookRecovery", "BookReplay", "ClosedListings", "FeedCatalogActor", "GrowrNode", "KeyCheck", "KeyCommand",
        "NewEditions", "OldDatabase", "OwnOrganizations", "StoredBooks", "TenantPurge", "TenantCores", "KeptBooks",
        // The node's identity and the root of its custody stay.
        "NodeSwarm", "KeyRing",
        // These use the seeds that travel.
        "CopyKeys", "CopyWriter", "IssuerIdentities", "TenantKeys", "accounts/*/*",
    ];

    private static NodeFeatures Features => Composition.Features;

    [Fact]
    public void Every_table_with_an_owner_has_one_fate() => AssertOneFateEach(Storage.Table, "Travels or StaysBehind",
        Features.All<FeatureTable>().Where(table => table.Owner != TableOwner.Nobody).Select(table => table.Name));

    [Fact]
    public void Every_kind_of_entity_in_the_journal_has_one_fate() => AssertOneFateEach(
        Storage.Events, "Events", Features.All<EntityKind>().Select(kind => kind.Journaled).OfType<string>());

    [Fact]
    public void Documents_have_one_fate() => AssertOneFateEach(Storage.Documents, "Documents", ["documents"]);

    [Fact]
    public void Every_kind_of_key_in_custody_has_one_fate()
    {
        var kindsByMaker = new Dictionary<string, string[]>
        {
            ["FileStore"] = [FileRow.OwnKind, FileRow.RetainedKind],
            ["WalletGateway"] = [StoredKind.RecordKeys],
            ["WalletMoves"] = [StoredKind.RecordKeys],
        };
        Assert.Equal(kindsByMaker.Keys.Order(),
            Directory.GetFiles(Path.Combine(Sources.Root, "src"), "*.cs", SearchOption.AllDirectories)
                .Where(path => Regex.IsMatch(File.ReadAllText(path), @"[kK]eys\.Add\([\w.]*[tT]enant,"))
                .Select(path => Path.GetFileNameWithoutExtension(path)).Order());
        AssertOneFateEach(Storage.Keys, "Keys", kindsByMaker.Values.SelectMany(kinds => kinds).Distinct());
    }

    [Fact]
    public void Only_what_the_present_state_has_as_rows_or_events_can_be_split() => Assert.All(
        Features.All<StoredKind>().Where(said => said.Fate.CarryOver is not null),
        said => Assert.True(said is { Storage: Storage.Table or Storage.Events, Travels: true }));

    [Fact]
    public void Every_offset_that_travels_is_declared() => Assert.Equal(
        Features.All<OffsetColumn>().Select(column => (column.Table, column.Column)).Distinct().Order(),
        (from table in AccountsDb.TablesOf(Features)
         where Features.TravellingTables().Any(travelling => travelling.Name == table.Name)
             || Features.Staying(Storage.Table).Contains(table.Name)
         from column in table.Columns
         where column.Name.Contains("Offset", StringComparison.Ordinal)
         select (table.Name, column.Name)).Order());

    [Fact]
    public void Every_column_has_a_type_that_archives_and_the_check_of_a_copy_know()
    {
        Type[] known = [typeof(string), typeof(byte[]), typeof(long), typeof(int), typeof(bool), typeof(DateOnly)];
        Assert.Empty(from table in AccountsDb.TablesOf(Features)
                     from column in table.Columns
                     where !known.Contains(Nullable.GetUnderlyingType(column.ProviderClrType) ?? column.ProviderClrType)
                     select $"{table.Name}.{column.Name} {column.ProviderClrType.Name}");
    }

    [Fact]
    public void A_stored_offset_names_the_same_events_afterwards_and_other_marks_stay()
    {
        using var tables = new SqliteDatabase(":memory:", DatabaseOptions.Unpooled).Open();
        tables.Run("""
            CREATE TABLE closed_months ("Offset"); INSERT INTO closed_months VALUES (0), (9), (10), (19), (20), (99);
            CREATE TABLE webhooks ("Offset");
            CREATE TABLE followers ("Name", "Offset"); INSERT INTO followers VALUES ('rails', 20), ('reminders', 20)
            """);
        var events = new RowBatch("coop", RowBatch.Events, ["ordering"], [[10L], [20L], [long.MaxValue]]);
        Assert.Equal([501L, 502L, 503L],
            NewOffsets.Renumber(Features, [events], tables, last: 500).Single().Rows.Select(row => (long)row[0]!));
        Assert.Equal([0, 500, 501, 501, 502, 502], OffsetsIn("closed_months"));
        Assert.Equal([502, 20], OffsetsIn("followers"));

        List<long> OffsetsIn(string table) => tables.Rows($"""SELECT "Offset" FROM {table}""", row => row.GetInt64(0));
    }

    [Fact]
    public void Every_key_travels_or_is_known_to_stay()
    {
        var sources = Path.Combine(Sources.Root, "src");
        var used = from path in Directory.GetFiles(sources, "*.cs", SearchOption.AllDirectories)
                   from use in Regex.Matches(File.ReadAllText(path), """\.Writer\(\s*(?:\$?"([^"]*)")?""")
                   select use.Groups[1].Success
                       ? Regex.Replace(use.Groups[1].Value, "{.*?}", "*")
                       : Path.GetFileNameWithoutExtension(path);
        var ofAccounts = from use in Regex.Matches(
                             File.ReadAllText($"{sources}/Growr.Features/Core/Keys/KeySet.cs"), """owner, "(.+)"[)]""")
                         select $"accounts/*/{use.Groups[1]}";
        Assert.NotEmpty(ofAccounts);
        var staying = used.Concat(ofAccounts)
            .Except(OrganizationSeeds.NamesOf(new("*"), issuerKeys: 0)).ToList();
        Assert.All(staying, key => Assert.True(StayingKeys.Concat(ComputedNames).Contains(key),
            $"Add the key of {key} to {nameof(OrganizationSeeds)}, or say here that it stays behind."));
        Assert.Empty(StayingKeys.Except(staying));
    }

    private static void AssertOneFateEach(Storage storage, string verb, IEnumerable<string> names)
    {
        var stored = names.Order().ToList();
        var declared = Features.All<StoredKind>().Where(said => said.Storage == storage)
            .SelectMany(said => said.Names).Order().ToList();
        Assert.All(stored, name => Assert.True(declared.Contains(name), $"Give {name} a fate with {verb}."));
        Assert.Equal(stored, declared);
    }
}
