using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Features.Accounts;
using Growr.Features.Backups.Archives;
using Growr.Features.Operating;
using Growr.Host.Tests.Simulation;
using Growr.Host.Tests.Support;
using Growr.Node.Custody;
using Growr.Node.Running;
using Growr.Node.Upgrades;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>Copies that are signed rightly, but contain what no node would write.</summary>
public sealed class ForeignCopyTests(CopiedOffice office) : IClassFixture<CopiedOffice>
{
    private static readonly string[] Values =
    [
        "null", "0", "-1", "1.5", "9223372036854775807", "true", "\"\"", "\"node\"", "\"../x\"", "\"'; --\"",
        "[]", "{}", "[null]", "[\"blob\", \"AAAA\"]", "[\"texts\", \"a\"]",
    ];

    private TestCopy Copy => office.Copy;

    [Theory]
    [InlineData("notes", "TenantId", "other", "A row of notes does not belong")]
    [InlineData("users", "TenantId", "node", "A row of users does not belong")]
    [InlineData("users", "Type", "NODE_OPERATOR", "account of an operator")]
    [InlineData("users", "Status", "ASLEEP", "does not belong")]
    [InlineData("audit", "At", long.MaxValue, "does not belong")]
    [InlineData("journal", "persistence_id", "other/days/x", "does not belong")]
    [InlineData("journal", "sequence_number", 900L, "Events are missing")]
    [InlineData("books", "hash", "00", "do not give the book that was signed")]
    [InlineData("documents", "hash", "../../other/x", "does not belong")]
    public void A_foreign_value_is_refused(string table, string column, object value, string words) =>
        Assert.Contains(words, Refusal(Copy.With(table, column, value)));

    [Theory]
    [InlineData("primary.key")]
    [InlineData("organizations.json")]
    [InlineData("node/users/1.json")]
    [InlineData("organizations/other/users/1.json")]
    [InlineData("organizations/ID/sessions/1.json")]
    [InlineData("organizations/ID/growr_closed/1.json")]
    public void A_foreign_entry_is_refused(string name) => Assert.Contains("does not belong",
        Refusal(Copy.With([.. Copy.Parts(), new(name.Replace("ID", $"{Copy.Tenant}"), [.. """[["Id"]]"""u8])])));

    [Fact]
    public void Keys_with_another_name_or_owner_are_refused()
    {
        var own = OrganizationSeeds.NamesOf(Copy.Tenant, issuerKeys: 2).ToList();
        var neighbour = office.Neighbour.Tenant;
        Action<NodeKeys>[] changes =
        [
            keys => Adopt(keys, Copy.Tenant, [.. own, "identity"]),
            keys => Adopt(keys, Copy.Tenant, [.. own, "custody/root"]),
            keys => Adopt(keys, Copy.Tenant, [.. own, $"did/{neighbour}"]),
            keys => Adopt(keys, neighbour, []),
            keys => keys.Erasures = [new(neighbour, office.Neighbour.Agent.Id, ErasedPart.Account)],
            keys => keys.AcceptedDamage = ["Anything."],
            keys => keys.Files[$"custody/{PersonKeyFiles.FolderOf(neighbour)}/a.json"] = [],
        ];
        Assert.All(changes, change => Assert.Contains("not the organization's", Refusal(Copy.WithKeys(change))));
        Assert.Contains("lacks", Refusal(Copy.WithKeys(keys => Adopt(keys, Copy.Tenant, own[..1]))));

        void Adopt(NodeKeys keys, TenantId tenant, List<string> seeds)
        {
            using var secret = keys.OpenSecret();
            new KeyRing(secret, keys).Adopt(office.Host.Node.PersonKeys.Ring, tenant, seeds);
        }
    }

    [Fact]
    public void Erasures_that_wait_are_repeated_only_for_its_own_people()
    {
        using var folder = new TestFolder();
        var own = new Erasure(Copy.Tenant, office.Borrower.Id, ErasedPart.Record);
        Erasure[] listed =
            [own, own with { Person = office.Neighbour.Agent.Id }, own with { Person = office.Signed.InvestorId }];
        Copy.WithKeys(keys => keys.Put(RepeatedErasures.ListName, listed)).ArriveAt(new(folder.Path));
        Assert.Equal([own], RepeatedErasures.In(TestMove.Copy(new(folder.Path), Copy.Tenant).Keys));
    }

    [Fact]
    public void An_entry_above_the_limit_is_refused() => Assert.Contains("larger than a copy may be",
        Refusal(Copy.With([new(ProofForms.MarkName, new byte[ArchiveLimits.CopyPartBytesMax + 1])])));

    [Fact]
    public void An_entry_with_too_many_values_is_refused()
    {
        var zeros = string.Join(',', Enumerable.Repeat('0', ArchiveLimits.CopyPartValuesMax));
        var part = new ArchivePart($"organizations/{Copy.Tenant}/notes/1.json", Encoding.UTF8.GetBytes($"[[{zeros}]]"));
        Assert.Contains("more than the limit of 2000000 values", Refusal(Copy.With([part])));
    }

    [Fact, Slow]
    public async Task A_fuzzed_copy_is_refused_in_words_or_makes_a_node_that_starts()
    {
        var dice = new Random(Depth.Seed);
        var refused = 0;
        for (var round = 0; round < Depth.Pick(30, 40, 3_000); round++)
        {
            await using var host = new TestHost();
            var copy = Fuzzed(dice);
            var fault = await Record.ExceptionAsync(async () =>
            {
                copy.ArriveAt(host.Place);
                await using var node = await OwnNode.StartAsync(new() { DataFolder = host.Place.Folder });
            });
            Assert.True(fault is null || (fault is UserError && !Directory.Exists(host.Place.Folder)),
                $"Seed {Depth.Seed}, round {round}: {fault}");
            if (fault is not null) refused++;
        }
        Assert.NotEqual(0, refused);
    }

    private TestCopy Fuzzed(Random dice)
    {
        var parts = Copy.Parts();
        var place = dice.Next(parts.Count);
        var key = dice.Pick([.. Copy.Keys.Files.Keys]);
        switch (dice.Next(10))
        {
            case 0: return Copy with { Archive = Flipped(Copy.Archive, dice) };
            case 1: return Copy.WithKeys(keys => keys.Files[key] = Changed(keys.Files[key], dice));
            case 2: parts.Insert(dice.Next(parts.Count), parts[place]); break;
            case 3: parts.RemoveAt(place); break;
            case 4: parts[place] = parts[place] with { Content = Flipped(parts[place].Content, dice) }; break;
            default: parts[place] = parts[place] with { Content = Changed(parts[place].Content, dice) }; break;
        }
        return Copy.With(parts);
    }

    private static byte[] Flipped(byte[] bytes, Random dice)
    {
        byte[] changed = bytes is [] ? [0] : [.. bytes];
        changed[dice.Next(changed.Length)] ^= (byte)(1 << dice.Next(8));
        return dice.Next(4) == 0 ? changed[..dice.Next(changed.Length)] : changed;
    }

    /// <summary>Replaces any one value in JSON, at any depth.</summary>
    private static byte[] Changed(byte[] bytes, Random dice)
    {
        if (bytes is not [(byte)'[' or (byte)'{', .., (byte)']' or (byte)'}']) return Flipped(bytes, dice);
        var root = JsonNode.Parse(bytes)!;
        dice.Pick([.. Within(root)]).ReplaceWith(JsonNode.Parse(dice.Pick(Values)));
        return JsonSerializer.SerializeToUtf8Bytes(root);

        static IEnumerable<JsonNode> Within(JsonNode node) =>
            ((node as JsonObject)?.Select(member => member.Value) ?? node as JsonArray ?? [])
            .OfType<JsonNode>().SelectMany(inner => Within(inner).Append(inner));
    }

    private static string Refusal(TestCopy copy)
    {
        using var folder = new TestFolder();
        var refusal = Assert.Throws<UserError>(() => copy.ArriveAt(new(folder.Path)));
        Assert.Empty(Directory.GetFileSystemEntries(folder.Path));
        return refusal.Message;
    }
}
