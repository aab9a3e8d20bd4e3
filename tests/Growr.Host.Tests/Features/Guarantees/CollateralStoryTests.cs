using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Erasures;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Host.Tests.Backup;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>Loans of 6,000, half of which must be secured.</summary>
public sealed class CollateralStoryTests(LendingHouse house)
{
    [Fact]
    public Task Items_are_pledged_released_sold_and_handed_back_through_the_pages() => PlayAsync(new());

    [Fact]
    public async Task An_item_secures_one_open_loan_and_stays_for_its_top_up()
    {
        var lender = await SecuredAsync(await FoundAsync(house.Gate, number: NextNumber(), hasProject: false));
        var halima = await lender.BorrowerAsync();
        var first = await PledgedAsync(lender, halima);
        var second = await lender.DraftAsync(halima);
        var again = await MotorbikeAsync(lender, second) with { Identifier = "kmfx-417q" };
        Assert.Equal(Codes.Duplicate, (await lender.RefusalAsync(again)).Code);
        Assert.Equal("valuedOn", (await lender.RefusalAsync(again with { ValuedOn = DateOnly.MaxValue })).Field);
        Assert.Equal(Codes.Forbidden, (await lender.RefusalAsync(again, halima.Caller)).Code);
        var other = await lender.BorrowerAsync();
        await Assert.ThrowsAsync<RefusedError>(() => lender.AskAsync(new ListCollateral(first), other.Caller));
        await lender.DoAsync(new CancelLoan(second, "No cover"));

        var topUp = (await lender.ApplyAsync(halima, lender.Project, "9000", isTopUp: true)).Key;
        await lender.DoAsync(again with { LoanKey = topUp, Value = Kes("9000") });
        await lender.PayOutAsync(topUp, halima with { Phone = "TOPUP1" });
        var task = Assert.Single(await lender.AskAsync(new ListCollateral()));
        Assert.Equal((first, true), (task.LoanKey, task.SecuresOtherLoan));
    }

    [Fact]
    public async Task Two_borrowers_cannot_pledge_one_item_until_the_first_has_it_back()
    {
        var lender = await SecuredAsync(await FoundAsync(house.Gate, number: NextNumber(), hasProject: false));
        var first = await PledgedAsync(lender, await lender.BorrowerAsync());
        var second = await lender.DraftAsync(await lender.BorrowerAsync());
        var again = await MotorbikeAsync(lender, second) with { Identifier = "kmfx-417q" };
        Assert.Equal(Codes.Duplicate, (await lender.RefusalAsync(again)).Code);
        Assert.Equal(Codes.Duplicate, (await lender.RefusalAsync(again with { Kind = CollateralKind.Goods })).Code);
        await lender.DoAsync(again with { Identifier = "KMFX 418Q" });
        await lender.PayOffAsync(first);
        Assert.Equal(Codes.Duplicate, (await lender.RefusalAsync(again)).Code);
        await lender.DoAsync(new HandBackCollateral(first, 1));
        await lender.DoAsync(await lender.ConfirmationAsync(), lender.SecondAdmin);
        Assert.Equal(2, (await lender.DoAsync(again)).Collateral!.Value.Length);
    }

    [Theory]
    [InlineData("KMDA 123B", "Motorbike KMDA 123B")]
    [InlineData("Motorbike KMDA 123B", "kmda-123b")]
    public async Task A_number_that_contains_an_open_one_or_is_part_of_it_is_refused(string pledged, string typed)
    {
        var lender = await SecuredAsync(await FoundAsync(house.Gate, number: NextNumber(), hasProject: false));
        var first = (await lender.ApplyAsync(await lender.BorrowerAsync(), lender.Project, "50000")).Key;
        var second = (await lender.ApplyAsync(await lender.BorrowerAsync(), lender.Project, "50000")).Key;
        var item = await MotorbikeAsync(lender, first) with { Identifier = pledged, Value = Kes("50000") };
        await lender.DoAsync(item);
        await lender.DoAsync(new ApproveLoan(first));
        var again = item with { LoanKey = second, Identifier = typed };

        Assert.Equal(Codes.Duplicate, (await lender.RefusalAsync(again)).Code);

        await lender.DoAsync(new CancelLoan(first, "Not needed"));
        await lender.DoAsync(new HandBackCollateral(first, 1));
        Assert.Single((await lender.DoAsync(again)).Collateral!.Value);
    }

    [Fact]
    public async Task On_the_day_of_a_cheque_an_item_goes_back_only_with_a_second_admin()
    {
        var lender = await SecuredAsync(await FoundAsync(house.Gate, number: NextNumber(), hasProject: false));
        var loan = await PledgedAsync(lender, await lender.BorrowerAsync());
        await lender.PayOffAsync(loan);

        var waiting = await lender.DoAsync(new HandBackCollateral(loan, 1));

        Assert.Equal(CollateralStatus.ToHandBack, waiting.Collateral!.Value[0].Status);
        var confirm = await lender.ConfirmationAsync();
        Assert.Equal(Codes.Forbidden, (await lender.RefusalAsync(confirm)).Code);
        await lender.DoAsync(confirm, lender.SecondAdmin);
        Assert.Equal(CollateralStatus.HandedBack, (await lender.LoanAsync(loan)).Collateral!.Value[0].Status);
    }

    [Fact]
    public async Task The_export_has_the_identifier_and_no_book_has_even_the_kind()
    {
        await using var own = new LendingHouse();
        await own.InitializeAsync();
        var lender = new Lender(own.Gate, new(own.Organization));
        lender.Agent = await lender.RegisterAsync(await lender.InviteAsync("Juma", UserType.OriginatorAgent));
        var halima = await (await SecuredAsync(lender)).BorrowerAsync();
        var loan = await PledgedAsync(lender, halima);
        await lender.PayOffAsync(loan);
        Assert.Equal(["texts.jsonl"], await ErasureReachTests.ExportedWithAsync(own.Admin, Plate));
        Assert.DoesNotContain(await ErasureReachTests.ExportedWithAsync(own.Admin, "VEHICLE"),
            name => !name.StartsWith("events", StringComparison.Ordinal));
    }

    [Theory, Slow, InlineData(true), InlineData(false)]
    public async Task An_item_survives_a_move_or_a_restore_and_its_owner_is_erased_once_it_is_handed_back(bool isMove)
    {
        using var folder = new TestFolder();
        using var next = new TestFolder();
        await using var node = await PortalNode.StartAsync(
            usual => usual.With(new OlderOrganizations()) with { DataFolder = folder.Path }, clock: new TestClock());
        var lender = await SecuredAsync(await FoundAsync(node.Api.Gate, hasProject: false));
        var halima = await lender.BorrowerAsync();
        var loan = await PledgedAsync(lender, halima);
        await node.PassAsync(40);
        await lender.PayOffAsync(loan);
        await node.PassAsync(31);
        var other = await lender.DraftAsync(await lender.BorrowerAsync());
        if (isMove)
            TestMove.Run(new(folder.Path), lender.Tenant, new(next.Path), node.Clock);
        else
            TestBackup.Of(folder.Path).Restore(next.Path);

        await using var moved = await PortalNode.StartAsync(
            usual => usual with { DataFolder = next.Path }, clock: node.Clock);
        lender = new Lender(moved.Api.Gate, lender.Tenant);
        Assert.Equal(Plate, Assert.Single(await lender.AskAsync(new ListCollateral())).Identifier);
        Assert.Equal(Codes.Duplicate, (await lender.RefusalAsync(await MotorbikeAsync(lender, other))).Code);
        Assert.Contains("is handed back", (await lender.RefusalAsync(new EraseRecord(), halima.Caller)).Message);
        Assert.Contains("is handed back", (await lender.RefusalAsync(new EraseUser(halima.Id))).Message);
        await lender.DoAsync(new HandBackCollateral(loan, 1));
        await lender.DoAsync(new EraseUser(halima.Id));
        Assert.Null(Assert.Single(await lender.AskAsync(new ListCollateral(loan))).Identifier);
    }

    internal static async Task PlayAsync(FormWalk walk)
    {
        await using var node = await PortalNode.StartAsync();
        var lender = await SecuredAsync(await FoundAsync(node.Api.Gate, hasProject: false));
        var scene = await new Scene(walk, node, lender).OpenAsync();
        var halima = await lender.BorrowerAsync();
        var loan = await lender.DraftAsync(halima);
        var page = $"office/loans/{loan}";
        await scene.SendAsync(scene.Admin, page, "addCollateral", "kind=Livestock", "identifier=Tag 88", "value=4000",
            "cover=50");
        await SaysAsync(page, "needs KES 1,000.00 more in guarantees or collateral");
        await lender.DoAsync(await MotorbikeAsync(lender, loan));
        await lender.PayOutAsync(loan, halima);
        var paper = (await lender.AskAsync(new GetLoanAgreement(loan)))!;
        var text = DocumentSamples.TextOf(new(paper.Title, Convert.FromBase64String(paper.Content)));
        Assert.Matches(@"Pledged livestock\s+4,000.00 KES\s+Pledged vehicle\s+8,000.00 KES", text);
        Assert.DoesNotMatch($"Tag 88|{Plate}", text);

        await scene.SendAsync(scene.Admin, page, "releaseItem", "reason=Needs the cow");
        await SaysAsync("office/inbox", "to release collateral worth KES 4,000.00");
        await lender.DoAsync(new ConfirmLoanChange(loan, 1), lender.SecondAdmin);
        await SaysAsync("office/inbox", "Hand back the collateral of Halima Njeri");
        await scene.SendAsync(scene.Admin, page, "handBack");
        Assert.Empty(await lender.AskAsync(new ListCollateral()));

        var sale = await lender.DoAsync(new AddRepayment(loan, Kes("5000"), PaymentRail.Bank, "AUCTION1"));
        await scene.SendAsync(scene.Admin, page, "sellItem", $"paymentKey={sale.Key}", "reason=Auction");
        await SaysAsync(page, "worth KES 8,000.00 was sold for KES 5,000.00");
        await lender.DoAsync(new ConfirmLoanChange(loan, 2), lender.SecondAdmin);
        await SaysAsync("my", "It was sold for KES 5,000.00", halima);

        // An earlier release has taken such a pair without the statement.
        var (first, second) = (await lender.DraftAsync(halima), await lender.DraftAsync(await lender.BorrowerAsync()));
        var bike = await MotorbikeAsync(lender, first) with { Identifier = "KMDA 123B" };
        await lender.DoAsync(bike);
        await lender.DoAsync(bike with { LoanKey = second, Identifier = "Motorbike KMDA 123B", IsAnotherItem = true });
        Assert.Empty(await lender.AskAsync(new ListAlikeCollateral()));
        await EarlierCollateral.MarkAsync(node.Node, lender.Tenant);
        await node.Node.Get<EarlierCollateral>().RunAsync(lender.Tenant, CancellationToken.None);
        await SaysAsync("office/inbox", "Check whether Motorbike KMDA 123B and KMDA 123B are one item");
        await scene.SendAsync(scene.Admin, $"office/loans/{second}", "itemsDiffer");
        Assert.Empty(await lender.AskAsync(new ListAlikeCollateral()));
        Assert.Equal("", node.Log.Errors);

        async Task SaysAsync(string place, string words, Member? member = null) =>
            (await (await scene.BrowserAsync(member?.Caller)).GetAsync(place)).Says(words);
    }

    internal static async Task<AddCollateral> MotorbikeAsync(Lender lender, LoanKey loan) => new(
        loan, CollateralKind.Vehicle, Plate, Kes("8000"), (await lender.LoanAsync(loan)).AppliedOn,
        RateE4.FromPercent(50));

    internal static async Task<Lender> SecuredAsync(Lender lender)
    {
        lender.Project = await lender.ProjectAsync("Secured", security: new(0, RateE4.FromPercent(50)));
        return lender;
    }

    internal static async Task<LoanKey> PledgedAsync(Lender lender, Member borrower)
    {
        var loan = await lender.DraftAsync(borrower);
        await lender.DoAsync(await MotorbikeAsync(lender, loan));
        await lender.PayOutAsync(loan, borrower);
        return loan;
    }

    private const string Plate = "KMFX 417Q";
}
