using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Marketplace.Following;
using Growr.Actors.Tests.Books;
using Growr.Actors.Tests.Marketplace.Investing;
using Growr.Hypercore.Log;
using static Growr.Actors.Tests.Books.Coop;

namespace Growr.Actors.Tests.Marketplace.Following;

public sealed class FollowedRowsTests
{
    private static readonly Coop Lender = InvestorsBookTests.Followed();
    private static readonly ICoreReader Investors = Write(InvestorsBookTests.Kind);
    private static readonly ICoreReader Published = Write(Ledger.KindOf("loans", isPublic: true));

    [Fact]
    public void A_book_read_in_two_parts_gives_every_loan_as_it_stands()
    {
        var expected = Lender.Loans.Select(Lender.View).ToDictionary(loan => loan.LoanRef, loan => loan.RepaidAmount);
        for (var (cut, end) = (2UL, Investors.Head.LengthBlocks); cut <= end; cut++)
            Assert.Equal(expected, FollowedRows.Changes(Investors, Public, cut, end)!
                .UnionBy(FollowedRows.Changes(Investors, Public, 0, cut)!, loan => loan.LoanRef)
                .ToDictionary(loan => loan.LoanRef, loan => loan.Repaid));
    }

    [Fact]
    public async Task The_delay_of_the_public_book_is_no_difference()
    {
        Assert.Equal((7, 8), (new BookReader(Published).Rows("l/").Count(), All(Investors)!.Count));
        Assert.False(await DifferAsync(All(Investors)!));
    }

    [Fact]
    public async Task A_public_loan_that_is_missing_or_has_another_rounded_amount_is_a_difference()
    {
        var loans = All(Investors)!.ToList();
        Assert.True(await DifferAsync(loans[1..]));
        Assert.True(await DifferAsync([loans[0] with { ContractAmount = Shillings(49_000_00) }, .. loans[1..]]));
    }

    [Fact]
    public void Another_book_and_one_that_takes_a_loan_out_are_not_read()
    {
        Assert.Null(All(Investors, Private));
        Assert.Null(All(Published));
        Assert.NotNull(All(BookOf(new BookRow("l/a", Row()), new BookRow("later/kind", []))));
        Assert.Null(All(BookOf(new BookRow("l/a", Row()), new BookRow("l/a", null))));
    }

    [Theory]
    [InlineData("loanRef", "b")]
    [InlineData("status", "<b>")]
    [InlineData("bucket", "late")]
    [InlineData("paidOutIn", "2026-01-05")]
    [InlineData("currency", "GOLD")]
    [InlineData("repaid", "-1.00")]
    [InlineData("contractAmount", "92233720368547758.07")]
    [InlineData("duration", "six")]
    public void A_malformed_row_is_not_read(string field, string value)
    {
        var row = Row();
        row[field] = value;
        Assert.Null(All(BookOf(new BookRow("l/a", row))));
    }

    [Fact]
    public Task No_value_in_a_row_makes_reading_or_comparing_throw() =>
        Assert.AllAsync(OddValues.In(Row()), async row =>
            Assert.True(All(BookOf(new BookRow("l/a", row))) is not { } loans || await DifferAsync(loans)));

    private static JsonObject Row()
    {
        var row = new BookReader(Investors).Rows("l/").First().Value;
        row["loanRef"] = "a";
        return row;
    }

    private static Task<bool> DifferAsync(IEnumerable<FollowedLoan> loans) =>
        FollowedRows.DifferAsync(loans.ToAsyncEnumerable(), Published, Published.Head.LengthBlocks, Public);

    private static IReadOnlyCollection<FollowedLoan>? All(ICoreReader book, ProjectKey? project = null) =>
        FollowedRows.Changes(book, project ?? Public, 0, book.Head.LengthBlocks);

    private static ICoreStore Write(BookKind kind) =>
        RebuildTests.Write(kind, Lender.Ledger.Entries, _ => RebuildTests.Step.Wait);

    private static ICoreStore BookOf(params BookRow[] rows) =>
        Write(InvestorsBookTests.Kind with { Open = () => new Invented(new(rows)) });

    private sealed class Invented(Queue<BookRow> rows) : IBook
    {
        public IEnumerable<BookRow> Project(JournalEntry entry) => rows.TryDequeue(out var row) ? [row] : [];
    }
}
