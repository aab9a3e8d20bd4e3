using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Tests.Funding.FundingExamples;
using static Growr.Actors.Tests.Funding.Pool;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Funding;

/// <summary>When an investor's money counts, and from which day.</summary>
public sealed class IncomingCapitalTests
{
    private static readonly AgreedCapital Signed = new("senior", Kes(30_000));

    [Fact]
    public void Money_of_a_contract_counts_only_in_its_source()
    {
        var account = Of(("j", 20_000)).After(Fund("s", 30_000) with { IntentId = "s", Agreed = Signed }).Run();
        Assert.Equal(FundingRowStatus.Unmatched, Last(account));
        account.Refuses(Assign("s", "junior") with { Agreed = Signed }, Codes.UnmatchedPayment);
        Assert.Equal(Kes(30_000), account.After(Assign("s", "senior") with { Agreed = Signed }).Capital!.Senior);
    }

    [Fact]
    public void A_contract_is_paid_in_parts_up_to_its_amount()
    {
        var part = Of(("j", 20_000)).After(PayIn("s", 20_000) with { Agreed = Signed });
        Assert.Equal(FundingRowStatus.Confirmed, Last(part.After(PayIn("s", 10_000) with { Agreed = Signed }).Run()));
        Assert.Equal(FundingRowStatus.Unmatched, Last(part.After(PayIn("s", 10_001) with { Agreed = Signed }).Run()));
    }

    [Fact]
    public void Money_without_an_open_contract_waits() => Assert.Equal(FundingRowStatus.Unmatched,
        Last(Of().After(PayIn("j", 5_000) with { Agreed = new(null, Kes(0)) }).Run()));

    [Fact]
    public void Junior_capital_that_is_lost_covers_no_senior_capital()
    {
        var all = Of(("j", 20_000), ("s", 80_000)).Lend(100_000).After(PayIn("j2", 1_000)).Run();
        Assert.Equal(FundingRowStatus.Unmatched, After(all, 4_000, Loans(213, lost: 100_000)));
        var junior = Of(("j", 10_000)).Lend(10_000);
        Assert.Equal(FundingRowStatus.Unmatched, After(junior, 40_000, Loans(lost: 10_000)));
        Assert.Equal(FundingRowStatus.Unmatched, After(junior, 24_001, Loans(lent: 6_000, lost: 4_000)));
        Assert.Equal(FundingRowStatus.Confirmed, After(junior, 24_000, Loans(lent: 6_000, lost: 4_000)));

        static FundingRowStatus After(FundingAccount account, long shillings, LoanSums loans) =>
            Last(account.After(PayIn("s2", shillings) with { Loans = loans }).Run());
    }

    [Fact]
    public void Money_earns_nothing_while_it_waits()
    {
        var waiting = Of().After(Fund("s", 36_000, "senior") with { IntentId = "s" }).Run().After(PayIn("j", 20_000))
            .Run();
        var assigned = waiting.After(Assign("s", "senior") with { Loans = Loans(90) });
        Assert.Equal((Kes(0), Kes(100)),
            (assigned.LineOf("s", Loans(90)).Yield, assigned.LineOf("s", Loans(100)).Yield));
    }

    [Fact]
    public void Money_that_is_assigned_to_another_network_claims_its_proof_there()
    {
        var chain = Source("chain") with { NetworkName = FundingNetwork.Bitcoin };
        var assigned = Of().After(Register(chain)).After(Fund("u", 40_000, null)).Run().After(Assign("u", "chain"));
        Assert.Equal(ProofIds.Of(Account.Tenant, "Bitcoin", "BANK-u"), assigned.PendingStep!.Message.EntityId);
        Assert.Equal(Kes(40_000), assigned.Run().Capital!.Junior);
        var used = assigned.Run(_ => new Replies.Refused(Next(), new Refusal(Codes.Duplicate, "Used.")));
        Assert.Equal((Kes(0), FundingRowStatus.Unmatched), (used.Capital!.Junior, Last(used)));
    }

    private static FundingRowStatus Last(FundingAccount account) => account.Rows.All[^1].Status;
}
