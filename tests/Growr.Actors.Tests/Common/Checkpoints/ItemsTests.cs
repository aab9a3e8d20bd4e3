using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Tests.Books;

namespace Growr.Actors.Tests.Common.Checkpoints;

public sealed class ItemsTests : IDisposable
{
    private static readonly EntityId Owner = EntityId.Parse("coop/things/a");
    private readonly CheckpointFolder _data = new(new Coop().Ledger.Entries);

    [Fact, Slow]
    public void Items_answer_as_a_map_in_memory_does_and_leave_no_page_behind() => Worlds.Play(3, seed =>
    {
        var (random, plain) = (new Random(seed), new SortedDictionary<string, string>(StringComparer.Ordinal));
        var (checkpoint, items) = (_data.NewStore().Begin(Owner), new Items<string, string>());
        for (var round = 0; round < 12; round++)
        {
            for (var changes = random.Next(round % 2 == 0 ? 900 : 5); changes > 0; changes--)
            {
                var key = Key();
                Assert.Equal(plain.GetValueOrDefault(key), items.GetValueOrDefault(key));
                if (random.Next(12) > round) items = items.SetItem(key, plain[key] = new('v', random.Next(600)));
                else (items, _) = (items.Remove(key), plain.Remove(key));
            }
            var first = Key();
            Assert.Equal(plain.Where(one => string.CompareOrdinal(one.Key, first) >= 0), items.From(first));
            Store(checkpoint, items);
            if (random.Next(2) == 0) items = Read(checkpoint = _data.NewStore().Find(Owner)!);
            Assert.Equal(plain.ToList(), items.ToList());
        }
        Store(checkpoint, new Items<string, string>());
        Assert.Equal(0, _data.Count("checkpoint_page"));

        // Long ones make the tree deep.
        string Key() => $"{random.Next(1_000)}".PadRight(300, '.');
    });

    [Fact]
    public void A_change_writes_one_page_of_each_level()
    {
        var checkpoint = Stored(20_000);
        var before = _data.Count("checkpoint_page");
        Store(checkpoint, Read(checkpoint).SetItem("77", "other"));
        Assert.Equal(before, _data.Count("checkpoint_page"));
        Assert.Equal(2, _data.Count($"checkpoint_page WHERE page >= {before}"));
    }

    [Theory]
    [InlineData("DELETE FROM checkpoint_page WHERE page = 0")]
    [InlineData("UPDATE checkpoint_page SET data = (SELECT data FROM checkpoint_page WHERE page = 1) WHERE page = 0")]
    [InlineData("DROP TABLE checkpoint_page")]
    public void An_item_that_was_lost_does_not_pass_for_one_that_never_was(string damage)
    {
        Stored(2_000);
        _data.Change(damage);
        var store = _data.NewStore();
        var checkpoint = store.Find(Owner)!;
        checkpoint.GiveUp(Assert.Throws<CheckpointException>(() => Read(checkpoint).ContainsKey("0")));
        Assert.Null(store.Find(Owner));
    }

    [Fact]
    public void A_checkpoint_of_another_journal_does_not_count()
    {
        Stored(1);
        _data.ChangeJournal("UPDATE journal SET message = x'00' WHERE ordering = 1");
        Assert.Null(_data.NewStore().Find(Owner));
    }

    [Fact]
    public void Of_two_owners_who_go_on_from_one_checkpoint_the_later_one_stores_nothing()
    {
        var (former, next) = (Stored(10), _data.NewStore().Find(Owner)!);
        var old = Read(former);
        Store(next, Read(next).SetItem("0", "new"));
        Assert.Throws<CheckpointException>(() => Store(former, old));
        Assert.Equal("new", Read(_data.NewStore().Find(Owner)!)["0"]);
    }

    [Fact]
    public void A_value_whose_type_has_other_fields_now_is_not_read()
    {
        var checkpoint = _data.NewStore().Begin(Owner);
        Store(checkpoint, new Before(1, 2));
        Assert.Equal(new Before(1, 2), checkpoint.Read("value", typeof(Before)));
        Assert.Null(checkpoint.Read("value", typeof(After)));
    }

    [Fact]
    public void Nothing_is_stored_for_a_deleted_organization()
    {
        _data.Change($"CREATE TABLE {CheckpointTables.ClosedTable} AS SELECT 'coop' AS name");
        Assert.Throws<CheckpointException>(() => Stored(1));
        Assert.Equal(0, _data.Count("checkpoint_head"));
    }

    public void Dispose() => _data.Dispose();

    private Checkpoint Stored(int count)
    {
        var checkpoint = _data.NewStore().Begin(Owner);
        Store(checkpoint, Enumerable.Range(0, count)
            .Aggregate(new Items<string, string>(), (items, key) => items.SetItem($"{key}", "value")));
        return checkpoint;
    }

    private void Store(Checkpoint checkpoint, object value) =>
        checkpoint.Store(JournalMark.At(_data.Journal, 1), new Dictionary<string, object> { ["value"] = value });

    private static Items<string, string> Read(Checkpoint checkpoint) =>
        (Items<string, string>)checkpoint.Read("value", typeof(Items<string, string>))!;

    private readonly record struct Before(int Lent, int Repaid);

    private readonly record struct After(int Lent, int Owed);
}
