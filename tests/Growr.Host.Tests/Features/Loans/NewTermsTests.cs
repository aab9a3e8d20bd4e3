using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Loans;

public sealed class NewTermsTests(CashPhoneHouse house) : IClassFixture<CashPhoneHouse>
{
    [Fact]
    public async Task An_application_that_waits_keeps_its_terms_and_the_next_one_gets_those_that_two_admins_agreed()
    {
        var lender = await FoundAsync(house.Gate, house.Inbox.CodeAsync, NextNumber());
        var scene = await new Scene(new(), house.Portal, lender).OpenAsync();
        var key = await ManualProjectAsync(lender);
        var version = (int)house.Portal.Node.FindOrganization(lender.Tenant)!.Version;
        await lender.DoAsync(new UpdateOrganization(new() { ApprovalPolicy = ApprovalPolicy.Strict }, version));
        var waiting = await lender.ApplyAsync(await lender.BorrowerAsync(), key, "50000", 12);

        await scene.SendAsync(scene.Admin, $"office/projects/{key}/edit/terms", "newTerms", "interestRate=24",
            "loanMaxAmount=20000", "chargeKind0=Tax", "chargeBase0=Fixed", "charges[0]=50");

        var proposal = Assert.Single((await lender.AskAsync(new ListProposals())).Edges).Node;
        Assert.Equal("Largest amount, KES: 50,000.00 → 20,000.00; Interest in percent a year: 18 → 24; "
            + "Tax and insurance: – → Tax, KES 50.00", proposal.Description.Replace('\u00a0', ' '));
        Assert.Null((await lender.AskAsync(new GetProject(key)))!.TermsChangedAt);
        await lender.DoAsync(new ConfirmProposal(proposal.Id), lender.SecondAdmin);
        var quote = LoanQuote.Of(key, new(waiting.Terms, Kes("50000"), 12), house.Portal.Clock.Today);
        (await (await scene.BrowserAsync()).GetAsync($"office/loans/{waiting.Key}"))
            .Says($"{quote.Total.MinorUnits / 100:N0}");
        var approved = await lender.DoAsync(new ApproveLoan(waiting.Key));
        Assert.Equal((waiting.Terms, Kes("50000")), (approved.Terms, approved.PayoutAmount));
        var next = await lender.ApplyAsync(await lender.BorrowerAsync(), key);
        Assert.Equal((RateE4.FromPercent(24), Kes("5950")), (next.Terms.InterestRate, next.PayoutAmount));
    }

    [Fact]
    public async Task Loans_cannot_become_shorter_than_one_that_new_contracts_would_hide()
    {
        var lender = await FoundAsync(house.Gate, house.Inbox.CodeAsync, NextNumber());
        var key = await ManualProjectAsync(lender);
        var member = await lender.BorrowerAsync();
        var loan = await lender.DoAsync(new ApproveLoan((await lender.ApplyAsync(member, key, duration: 12)).Key));
        var agreement = await lender.AskAsync(new GetLoanAgreement(loan.Key));
        await lender.DoAsync(new SignLoan(loan.Key, agreement!.Hash, Pin), member.Caller);
        var payout = await lender.DoAsync(new AddDisbursement(loan.Key));
        await lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: "OUT12"), lender.SecondAdmin);

        var refusal = await lender.RefusalAsync(new ChangeProjectTerms(key, new() { LoanMaxDuration = 5 }));

        Assert.Equal("loanMaxDuration", refusal.Field);
        var changed = await lender.PostAsync(new ChangeProjectTerms(key, new() { LoanMaxDuration = 7 }));
        Assert.Equal(7, changed.Offer.LoanMaxDuration);
    }

    [Fact]
    public async Task Loans_cannot_become_shorter_than_an_application_that_can_still_be_paid_out()
    {
        var lender = await FoundAsync(house.Gate, house.Inbox.CodeAsync, NextNumber());
        var key = await ManualProjectAsync(lender);
        var loan = await lender.ApplyAsync(await lender.BorrowerAsync(), key, duration: 12);
        // Six and six months would do only for a payout today.
        var shorten = new ChangeProjectTerms(key, new() { LoanMaxDuration = 6 });

        Assert.Equal("loanMaxDuration", (await lender.RefusalAsync(shorten)).Field);
        await lender.DoAsync(new ApproveLoan(loan.Key));
        Assert.Equal("loanMaxDuration", (await lender.RefusalAsync(shorten)).Field);

        await lender.PostAsync(new ChangeProjectTerms(key, new() { LoanMaxDuration = 8 }));
        await lender.DoAsync(new CancelLoan(loan.Key, "Not needed"));
        Assert.Equal(6, (await lender.PostAsync(shorten)).Offer.LoanMaxDuration);
    }

    [Fact]
    public async Task An_investor_is_told_and_her_contract_keeps_loans_from_becoming_longer()
    {
        await using var mail = new MailInbox();
        await using var shared = new LendingHouse { Mail = mail };
        var lender = new Lender(shared.Gate, new(shared.Organization));
        var key = new ProjectKey(shared.Project);
        await lender.PostAsync(new ChangeProjectTerms(key, new() { LoanMaxDuration = 18 }));
        Caller investor = new(Role.Investor, new(await Deals.IdAsync(shared.Investor)), MembershipRules.Node, "test");
        var source = (await lender.AskAsync(new GetProject(key)))!.Funding[0].Source.Id;
        var id = new IntentId(await shared.InvitedAsync(shared.Investor, shared.Project));
        var contract = await lender.DoAsync(new AcceptInvitation(
            id, new() { Amount = Kes("5000"), SourceId = source, InvestorAddress = "0110 2233" }), investor);
        await lender.DoAsync(new SignContract(id, contract.Hash, ApiClient.Password), investor);

        Assert.Equal("VALIDATION", await shared.Admin.CodeAsync(Mutation("loanMaxDuration: 19")));
        const string dearer = """
            loanTerms: { type: DECLINING, interestRate: "20", charges: [{ kind: INSURANCE, rate: "1" }] }
            """;
        await shared.Admin.DataAsync(Mutation(dearer));
        var changed = await shared.SecondAdmin.DataAsync(Mutation(dearer));

        Assert.Contains("""[{"kind":"INSURANCE","rate":"1","base":"AMOUNT"}]""", changed.GetRawText());
        var letter = await mail.NextAsync();
        while (!letter.Contains("has new terms for its loans", StringComparison.Ordinal))
            letter = await mail.NextAsync();
        Assert.Contains("To: investor@", letter);

        string Mutation(string terms) => $$"""
            mutation { changeProjectTerms(commandId: "{{shared.NewCommand()}}", key: "{{key}}", terms: { {{terms}} }) {
              offer { loanTerms { charges { kind rate base } } } } }
            """;
    }

    /// <summary>It takes applications for six months.</summary>
    private async Task<ProjectKey> ManualProjectAsync(Lender lender)
    {
        var like = (await lender.AskAsync(new GetProject(lender.Project)))!;
        var today = house.Portal.Clock.Today;
        var offer = like.Offer with { ApprovalMode = ApprovalMode.Manual, EndDate = today.AddMonths(6) };
        var key = (await lender.DoAsync(new CreateProject(offer))).Key;
        await lender.DoAsync(new AddProjectFunding(key, like.Funding[0].Source));
        await lender.DoAsync(new ActivateProject(key));
        await lender.DoAsync(
            new Fund(key, new() { SourceId = "own", Amount = Kes("900000"), Proof = "OWN2", ValueDate = today }));
        return key;
    }
}
