using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Rails.Watching;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Core;

/// <summary>What a page hides, demands or fills in also holds for a program.</summary>
[Slow]
public sealed class PageGuardTests(WalletHouse house) : IAsyncLifetime, IClassFixture<WalletHouse>
{
    private WalletOffice _office = null!;

    private Lender Lender => _office.Lender;

    private Organization Organization => Lender.Gate.Node.FindOrganization(Lender.Tenant)!;

    private DateOnly Today => house.Portal.Clock.Today;

    public async ValueTask InitializeAsync() => _office = await house.OfficeAsync("KES");

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task An_investor_learns_where_to_pay_when_the_lender_has_countersigned()
    {
        var source = await _office.SourceAsync(FundingNetwork.Bank, "KES");
        var (id, hash, investor) = await _office.SignedByInvestorAsync(source, 100_000, "0220 3344");

        Assert.Null(await PayToAsync());
        Assert.Contains("countersigned", (await Lender.RefusalAsync(new AnnounceFunding(id), investor)).Message);
        await Lender.DoAsync(new CountersignContract(id, hash), Lender.SecondAdmin);
        Assert.NotNull(await PayToAsync());

        async Task<CapitalDestination?> PayToAsync() =>
            (await Lender.AskAsync(new FindByInvestor(), investor)).Edges.Single().Node.PayTo;
    }

    [Fact]
    public async Task Terms_that_could_name_an_account_need_a_second_admins_signature()
    {
        await Lender.ChooseAsync(ApprovalPolicy.Strict);
        await SendAsync<AddProjectFunding>(Source("JUNIOR", """ "terms": "Pay to 0110 2233 at Lake Bank." """));
        var (id, hash, _) = await _office.SignedByInvestorAsync("more", 100_000, "0220 3344");

        Assert.Equal(Codes.Forbidden, (await Lender.RefusalAsync(new CountersignContract(id, hash))).Code);
        await Lender.DoAsync(new CountersignContract(id, hash), Lender.SecondAdmin);
    }

    [Fact]
    public async Task Senior_capital_needs_its_rate_even_if_that_is_zero()
    {
        var refused = await Assert.ThrowsAsync<RefusedError>(
            () => SendAsync<AddProjectFunding>(Source("SENIOR", """ "leverageFactor": "3" """)));

        Assert.Equal("source.interestRate", refused.Refusal.Field);
        await SendAsync<AddProjectFunding>(Source("SENIOR", """ "leverageFactor": "3", "interestRate": "0" """));
    }

    [Fact]
    public async Task Staff_take_a_cash_refund_from_the_office_if_they_hold_too_little()
    {
        var (loan, member) = await _office.SignedAsync(6_000, new(PaymentRail.Cash, null));
        var payout = await Lender.DoAsync(new AddDisbursement(loan));
        await Lender.DoAsync(
            new ConfirmDisbursement(payout.Key, await Lender.WaitingCodeAsync(member)), Lender.SecondAdmin);
        await Lender.DoAsync(new AddRepayment(loan, Kes("7000"), PaymentRail.Bank, "TOO MUCH"));
        var refund = await Lender.DoAsync(new AddReturn(loan, PaymentDirection.Refund, Kes("1000")));
        var confirm = new ConfirmReturn(refund.Key, await Lender.WaitingCodeAsync(member));

        Assert.True((await Lender.DoAsync(confirm, Lender.SecondAdmin)).Facts.IsFromOffice);
    }

    [Fact]
    public async Task A_sole_admin_takes_cash_for_the_box_of_the_office()
    {
        var loan = await Lender.LendAsync(await Lender.BorrowerAsync());
        await Lender.ChooseAsync(ApprovalPolicy.Sole);

        Assert.True((await Lender.DoAsync(new RequestPaymentCode(loan, Kes("2000")))).Facts.IsOfficeCash);
    }

    [Fact]
    public async Task The_list_of_payments_does_not_say_where_to_send_money_that_must_not_be_sent()
    {
        var member = await Lender.BorrowerAsync();
        await Lender.WaitingPayoutAsync(member);
        Assert.NotNull(await TargetAsync());

        await Lender.DoAsync(new BlockUser(member.Id, "Her phone was stolen."));

        Assert.Null(await TargetAsync());

        async Task<string?> TargetAsync() =>
            (await Lender.AskAsync(new ListPayments(Waiting: true))).Edges.Single().Node.Facts.Target;
    }

    [Fact]
    public async Task A_payout_that_is_entered_again_keeps_its_day()
    {
        var (loan, paidOn) = (await Lender.LendAsync(await Lender.BorrowerAsync()), Today);
        await Lender.ReverseAsync((await Lender.LoanAsync(loan)).Disbursement!.PaymentKey);
        house.Portal.Clock.GoTo(paidOn.AddDays(2));
        await new EndOfDay(house.Portal.Node, Lender.Tenant).CloseAsync(paidOn.AddDays(1));

        var again = await Lender.Gate.DoAsync(Lender.Admin, "again", new AddDisbursement(loan));
        await Lender.DoAsync(new ConfirmDisbursement(again.Key, Proof: "AGAIN1"), Lender.SecondAdmin);

        Assert.Equal(paidOn, (await Lender.LoanAsync(loan)).Disbursement!.On);
        Assert.Equal(again.Key, (await Lender.Gate.DoAsync(Lender.Admin, "again", new AddDisbursement(loan))).Key);
    }

    [Fact]
    public async Task A_trusted_issuer_counts_from_today_unless_a_time_is_given_or_stored()
    {
        var issuer = new IssuerToTrust { Did = "did:web:kyc.example.org", Categories = ["kyc"] };
        var earlier = Lender.Gate.Node.Now.AddYears(-1);

        Assert.InRange((await SinceAsync(issuer))!.Value, Lender.Gate.Node.Now.AddDays(-1), Lender.Gate.Node.Now);
        Assert.Equal(earlier, await SinceAsync(issuer with { Since = earlier }));
        Assert.Equal(earlier, await SinceAsync(issuer));

        async Task<DateTimeOffset?> SinceAsync(IssuerToTrust trusted) =>
            (await Lender.DoAsync(new SetTrustedIssuer(trusted))).Single().Since;
    }

    [Fact]
    public async Task Omitted_details_of_an_organization_stay_and_null_removes_them()
    {
        await ChangeAsync("""
            "workingDays": { "daysOff": ["SUNDAY"], "dueOnDayOff": "NEXT" },
            "publicProfile": { "town": "Ahero", "purpose": "Goats" }
            """);

        await ChangeAsync("""
            "workingDays": { "holidays": [{ "name": "Jamhuri", "on": "2030-12-12" }] },
            "publicProfile": { "purpose": null }
            """);

        Assert.Equal((1, 1), (Organization.WorkingDays!.DaysOff.Length, Organization.WorkingDays.Holidays.Length));
        Assert.Equal(new(Town: "Ahero"), Organization.PublicProfile);

        Task ChangeAsync(string changes) => SendAsync<UpdateOrganization>(
            $$"""{ "changes": { {{changes}} }, "expectedVersion": {{Organization.Version}} }""");
    }

    [Fact]
    public async Task Omitted_names_and_details_of_a_membership_stay_and_null_removes_them()
    {
        var (id, member) = (Lender.Tenant, (await Lender.BorrowerAsync()).Id);
        await Lender.DoAsync(new SetOrganizationNames(id, "GUARDED", "Guarded Office"), Lender.Operator);
        await Lender.DoAsync(new CorrectMembership(member, "M-7", new(2020, 1, 1)));

        var names = await SendAsync<SetOrganizationNames>(
            $$"""{ "id": "{{id}}", "mailName": null }""", Lender.Operator);
        var user = await SendAsync<CorrectMembership>($$"""{ "userId": "{{member}}", "since": null }""");

        Assert.Equal(new OrganizationNames("GUARDED", null, null), names);
        Assert.Equal(new("M-7", null, null), ((User)user!).Membership);
    }

    private string Source(string tranche, string more) => $$"""
        { "key": "{{_office.Project}}", "source": { "id": "more", "type": "BANK", "networkName": "BANK",
          "tokenName": "KES", "tranche": "{{tranche}}", "fundingMinAmount": { "amount": "10", "currency": "KES" },
          "fundingMaxAmount": { "amount": "900000", "currency": "KES" }, {{more}} } }
        """;

    /// <summary>Sends arguments as the API does, which knows what was left out.</summary>
    private Task<object?> SendAsync<TCommand>(string arguments, Caller? by = null) => Lender.Gate.RunAsync(
        by ?? Lender.Admin, UseCaseInfo.Of(typeof(TCommand)), JsonNode.Parse(arguments)!.AsObject(), Ids.NewRandom(),
        TestContext.Current.CancellationToken);
}
