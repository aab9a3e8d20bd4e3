using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Tests.Support;

namespace Growr.Actors.Tests.Books;

public sealed class RowFormTests
{
    [Fact]
    public void Every_character_is_written_as_in_a_row_that_is_sorted_afterwards()
    {
        var all = string.Concat(Enumerable.Range(0, 0x10100).Where(code => code is < 0xD800 or > 0xDFFF)
            .Select(char.ConvertFromUtf32));
        var record = new { Text = all, At = Decisions.Now.ToOffset(TimeSpan.FromHours(3)), None = (string?)null };
        Assert.Equal(CanonicalJson.Bytes(Rows.Of(record)), new RowForm(_ => { }).Row("key", record).Bytes);
    }

    [Fact]
    public void A_payout_shows_all_that_is_known_of_where_it_went()
    {
        var coop = new Coop();
        var loan = coop.View(coop.Lend(1, Coop.Shillings(10_000_00)));
        var to = new PayoutTo(PaymentRail.Cash, "sealed") { Receiver = DisbursementTarget.ThirdParty };
        var row = LoanRows.Record(loan with { Disbursement = loan.Disbursement! with { To = to } }).Value!;
        Assert.All(new RowForm(_ => { }).Options.GetTypeInfo(typeof(PayoutTo)).Properties,
            member => Assert.NotNull(row["disbursement"]![member.Name]));
    }

    [Fact]
    public void Every_event_of_a_loan_has_members_in_a_fixed_order()
    {
        Assert.Throws<NotSupportedException>(() => LoanRows.Events.Row("key", new { Inner = new JsonObject() }));
        Assert.All(NodeTypes.All.All.Where(one => one.Type.IsAssignableTo(typeof(ILoanEvent))),
            one => Assert.DoesNotContain(
                LoanRows.Events.Options.GetTypeInfo(one.Type).Properties, member => member.Name == "meta"));
    }
}
