using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Hosts;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Hypercore.Crypto;
using static Growr.Actors.Tests.Marketplace.Witnessing.SampleBooks;

namespace Growr.Actors.Tests.Marketplace.Watching;

public sealed class ReputationTests
{
    private static readonly OrganizationManifest Listed = Listing(Lender, Writer);
    private static readonly Currency Kes = Currency.Parse("KES");
    private static readonly PublishedMonth Perfect = Month(12, loans: 10, paid: 100, onTime: 100);

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 7)]
    [InlineData(12, 50)]
    [InlineData(36, 75)]
    public void A_perfect_lender_earns_its_score_with_witnessed_months(int months, int score) =>
        Assert.Equal(score, Reputation.Of(With([Perfect]), Growing(months), Now).Score);

    [Fact]
    public void Projects_without_amounts_weigh_by_loans_also_when_withdrawn_and_only_the_score_is_rounded()
    {
        var record = Reputation.Of(
            Withdrawn(With([Month(12, 30, 100, 95)], [Month(12, 10, 60, 39)])), Growing(36), Now);
        // 85.5 × 36 / 48 is 64.1; with 85 it would be 63.
        Assert.Equal((85, 64), (record.Quality, record.Score));
    }

    [Theory]
    [InlineData("KES", 34)]
    [InlineData("USD", 33)]
    [InlineData(null, 33)]
    public void Tiny_loans_do_not_outweigh_large_ones(string? currencyOfLarge, int quality)
    {
        Money? lent = currencyOfLarge is null ? null : Money.Parse("117350", Currency.Parse(currencyOfLarge));
        var record = Reputation.Of(With(
            [Month(7, 6, 90, 90) with { Disbursed = lent }, Month(12, 6, 33, 33) with { AtRiskBand = new(75, 100) }],
            [Month(12, 54, 100, 100) with { Disbursed = Money.Parse("2700", Kes), AtRiskPercent = 0 }]), [], Now);
        Assert.Equal((quality, new Band(75, 100)), (record.Quality, record.HighestAtRisk));
    }

    [Fact]
    public void There_is_no_score_without_both_rates_and_it_is_0_after_a_conflict()
    {
        Assert.Null(Reputation.Of(With([Month(12, 10, 100, null)]), Growing(12), Now).Score);
        Assert.Equal(0, Reputation.Of(With([Perfect]) with { IsInConflict = true }, Growing(12), Now).Score);
    }

    [Fact]
    public void Accepted_new_books_keep_a_warning_and_count_only_the_months_since()
    {
        var lender = With([Perfect]) with { AcceptedAt = Now.AddMonths(24 - 40), MonthsFrom = Now.AddMonths(24 - 40) };
        Assert.Equal(0, Reputation.Of(lender, Growing(24), Now).WitnessedMonths);
        var later = Reputation.Of(lender, Growing(36), Now);
        Assert.Equal((12, 50), (later.WitnessedMonths, later.Score));
        Assert.Equal([LenderWarning.FormerConflict], later.Warnings);
        Assert.Equal(36, Reputation.Of(lender with { MonthsFrom = null }, Growing(36), Now).WitnessedMonths);
    }

    [Fact]
    public void A_former_host_earns_no_months_by_writing_on_and_spoils_none_as_a_witness()
    {
        var (former, book) = (new Ed25519Signer(Lender), ListedBook.Of(Listed.Did, "loans", Stranger));
        var moved = Listed with { Node = "new", Books = [book, Listed.Books[0] with { ClosedAt = 9 }] };
        var hosts = LenderHosts.From(Listed, Now.AddYears(-5)).ChangeTo(moved, [], Now.AddMonths(11 - 40));
        var spoiling = Cosignature.Sign(former, Listed.Did, [new(book.Key, 999, new('0', 64))], Now.AddYears(-4));

        var record = Reputation.Of(With([Perfect]) with { Manifest = moved, Hosts = hosts },
            [.. Growing(24), spoiling, Signed(30, 2, book: book.Key)], Now);

        Assert.Equal(13, record.WitnessedMonths);
        Assert.DoesNotContain(spoiling.Text, record.Cosignatures);
    }

    [Fact]
    public void An_old_good_score_is_shown_with_its_month_and_with_what_is_late_now()
    {
        var lender = With([Month(7, 10, 100, 100), Month(12, 13, null, null) with { Par30Band = new(75, 100) }]);
        var record = Reputation.Of(lender, Growing(12), Now);
        Assert.Equal(
            (50, new DateOnly(2026, 7, 1), new Band(75, 100)),
            (record.Score, record.OutdatedSince, record.HighestLate));
        Assert.Null(Reputation.Of(With([Perfect]), [], Now).OutdatedSince);
    }

    [Fact]
    public void A_month_counts_once_and_only_if_the_loan_book_grew()
    {
        Assert.Equal(2, MonthsOf(Listed, Signed(0, 5), Signed(1, 5), Signed(3, 5), Signed(4, 6)));
        Assert.Equal(1, MonthsOf(Listed, Signed(0, 5), Signed(0, 9, Writer), Signed(1, 7)));
    }

    [Fact]
    public void A_new_loan_book_counts_but_no_other_book_and_not_the_own_node()
    {
        var next = ListedBook.Of(Listed.Did, "loans", Stranger);
        Cosignature[] signed = [Signed(0, 50), Signed(1, 2, book: next.Key), Signed(2, 60, Lender)];
        Assert.Equal(2, MonthsOf(Listed with { Books = [Listed.Books[0] with { ClosedAt = 50 }, next] }, signed));
        Assert.Equal(1, MonthsOf(Listed with { Books = [Listed.Books[0], next with { Name = "funding" }] }, signed));
    }

    [Fact]
    public void A_reader_who_saw_every_cosignature_counts_as_one_who_reads_the_history() => Assert.Equal(
        MonthsOf(Listed, Signed(0, 5), Signed(1, 6)), MonthsOf(Listed, Signed(1, 6), Signed(0, 6), Signed(0, 5)));

    [Fact]
    public void Each_warning_has_its_cause()
    {
        var (sound, silent) = (With([Perfect]), new DateTimeOffset(2027, 3, 17, 0, 0, 0, TimeSpan.Zero));
        var closed = Listed with { Books = [Listed.Books[0] with { ClosedAt = 5 }] };
        Assert.Empty(sound.Warnings(silent.AddSeconds(-1)));
        Assert.Equal(LenderWarning.Silent, Assert.Single(sound.Warnings(silent)));
        Warns(LenderWarning.Silent, With([Perfect], [Month(3, 5, 100, 100)]));
        Warns(LenderWarning.Conflict, sound with { IsInConflict = true });
        Warns(LenderWarning.Restarted, sound with { Manifest = closed });
        Warns(LenderWarning.Restarted, sound with { HasReplacedBook = true });
        Warns(LenderWarning.Restated, sound with { HasRestated = true });
        Warns(LenderWarning.Withdrew, Withdrawn(sound));
        Warns(LenderWarning.Gone, sound with { IsListed = false });

        static void Warns(LenderWarning warning, LenderFacts lender) =>
            Assert.Equal(warning, Assert.Single(lender.Warnings(Now)));
    }

    [Fact]
    public void A_project_that_is_paid_off_can_be_withdrawn_without_a_warning() => Assert.Empty(Withdrawn(With(
            [Perfect with { OutstandingPrincipal = Money.Zero(Kes) }], [Perfect with { OutstandingBand = new(0, 0) }]))
        .Warnings(Now.AddYears(1)));

    private static int MonthsOf(OrganizationManifest lender, params Cosignature[] signed) =>
        Reputation.Of(new(lender, PublicRecord.Empty), signed, Now).WitnessedMonths;

    private static IEnumerable<Cosignature> Growing(int months) =>
        Enumerable.Range(0, months).Select(month => Signed(month, (ulong)month + 2));

    private static Cosignature Signed(int month, ulong length, KeyPair? by = null, CoreKey? book = null) =>
        Cosignature.Sign(
            new Ed25519Signer(by ?? Stranger), Listed.Did, [new(book ?? Listed.Books[0].Key, length, new('0', 64))],
            Now.AddMonths(month - 40));

    private static PublishedMonth Month(int month, int loans, int? paid, int? onTime) =>
        new(new(2026, month, 1), loans, loans, null, null, null, null, paid, null) { OnTimePercent = onTime };

    private static LenderFacts With(params PublishedMonth[][] projects)
    {
        var figures = projects.Select((months, at) => new ProjectFigures(new($"p{at}"), Kes, [.. months])).ToList();
        var shown = figures.ToDictionary(one => one.Key, one => new ListedProject(one.Key, "ACTIVATED", "Goats", Kes));
        return new(Listed, new(shown, [.. figures]));
    }

    private static LenderFacts Withdrawn(LenderFacts lender) =>
        lender with { Record = PublicRecord.Empty with { Figures = lender.Record.Figures } };
}
