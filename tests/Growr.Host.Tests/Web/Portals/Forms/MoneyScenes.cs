using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Erasures;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>Capital, loans and months, in each state that has a form of its own.</summary>
internal static class MoneyScenes
{
    public static async Task CapitalAsync(Scene scene)
    {
        var (lender, admin, investor) = (scene.Lender, scene.Admin, await scene.JoinAsync(UserType.Investor));
        await lender.Gate.SecondFactorAsync(investor);
        var key = await InvestAsync(scene, investor);
        await scene.Walk.FromAsync(await scene.BrowserAsync(investor), "invest");
        await lender.DoAsync(new Fund(key, new() { Amount = Kes("700"), Proof = "HENS-2", ValueDate = scene.Today }));
        await lender.DoAsync(new ProposeRefund(key,
            new()
            {
                Kind = FundingKind.Principal,
                SourceId = "own",
                Amount = Kes("100"),
                Proof = "HENS-3",
                ValueDate = scene.Today,
            }, "It has left"));
        await scene.SendAsync(admin, $"office/projects/{key}/capital", "shut");
    }

    /// <returns>A new project, which the investor has funded through the pages.</returns>
    public static async Task<ProjectKey> InvestAsync(Scene scene, Caller investor)
    {
        var key = await ProjectAsync(scene, "Laying hens");
        var (office, own) = ($"office/projects/{key}", $"invest/projects/{key}/intent");
        await scene.SendAsync(investor, own, "request", "message=We fund hens");
        await scene.SendAsync(scene.Admin, $"{office}/investors", "approve");
        await scene.SendAsync(investor, own, "accept", "amount=5000", "investorAddress=0110 2233");
        await scene.SendAsync(investor, own, "sign", $"password={ApiClient.Password}");
        await scene.SendAsync(scene.Admin, $"{office}/investors", "sign");
        await scene.SendAsync(scene.Admin, $"{office}/investors", "fund", "amount=5000", "proof=HENS-1");
        return key;
    }

    /// <summary>Approved by hand, paid out in cash, and with a deposit that comes back.</summary>
    public static async Task CashLoanAsync(Scene scene)
    {
        var (lender, admin, own) = (scene.Lender, scene.Admin, (await scene.Lender.BorrowerAsync()).Caller);
        var project = await ProjectAsync(scene, "Seeds");
        var quote = await scene.SendAsync(own, $"my/offers/{project}", "quote", "amount=6000", "duration=3");
        var key = (await scene.SendAsync(own, quote, "apply")).Split('/')[^1];
        var loan = $"office/loans/{key}";
        await scene.SendAsync(admin, loan, "approve");
        await scene.SendAsync(own, $"my/sign/{key}", "sign", $"pin={Pin}");
        await scene.SendAsync(admin, loan, "payout", "reference=QK710455");
        await scene.SeeAsync(loan, lender.Agent.Caller);
        await scene.SendAsync(own, "my", "confirm");
        await scene.SendAsync(lender.Agent.Caller, loan, "cash", "amount=2000");
        await scene.SendAsync(own, "my", "confirm");
        await lender.DoAsync(new RequestServiceOtp(new(key), "Bag of seed", 1));
        await scene.SeeAsync(loan);
        await scene.Walk.FromAsync(await scene.BrowserAsync(own), "my");
        await lender.DoAsync(new AddRepayment(new(key), Kes("4200"), PaymentRail.Bank, "SEEDS-1"));
        await scene.SendAsync(admin, $"office/projects/{project}", "deactivate", "reason=The season is over");
        await lender.DoAsync(new CloseProject(project, "All is repaid"));
        await scene.SeeAsync(loan);
    }

    public static async Task OverpaidLoanAsync(Scene scene)
    {
        var key = await scene.LendAsync(await scene.Lender.BorrowerAsync());
        // A loan that has cost nothing earns no cash-back.
        await scene.Node.PassAsync(days: 1);
        await scene.Lender.DoAsync(new AddRepayment(key, Kes("6500"), PaymentRail.Bank, "QK3"));
        await scene.SeeAsync($"office/loans/{key}");
    }

    public static async Task LateLoanAsync(Scene scene)
    {
        var (lender, admin, member) = (scene.Lender, scene.Admin, await scene.Lender.BorrowerAsync());
        var key = await scene.LendAsync(member);
        var loan = $"office/loans/{key}";
        var paid = await lender.DoAsync(new AddRepayment(key, Kes("500"), PaymentRail.Bank, "QK2"));
        await lender.DoAsync(new ReversePayment(paid.Key, "Wrong loan", EnteredWrongly: false));
        await lender.DoAsync(new RescheduleLoan(key, (await lender.LoanAsync(key)).Terms, 6, "Drought"));
        await scene.SendAsync(admin, loan, "accept");
        await scene.SendAsync(member.Caller, $"my/plan/{key}", "decline");
        await Assert.ThrowsAsync<RefusedError>(() => lender.DoAsync(new EraseUser(Secret: Pin), member.Caller));
        await scene.SeeAsync("my/record", member.Caller);
        await scene.SeeAsync($"office/people/{member.Id}");
        await scene.Node.PassAsync(days: 240);
        await lender.DoAsync(new WaiveCharges(key, Actors.Lending.WaivedCharge.Interest, Kes("10"), "Drought"));
        await scene.SendAsync(admin, loan, "accept");
        await lender.DoAsync(new PauseDelinquency(key, scene.Today.AddDays(-5), scene.Today, "Flood"));
        await scene.SendAsync(admin, loan, "accept");
        var free = (await lender.LoanAsync(key)).Terms with { InterestRate = default, Penalty = new() };
        await lender.DoAsync(new RescheduleLoan(key, free, 6, "Drought"));
        await scene.SendAsync(admin, loan, "accept");
        await scene.SeeAsync(loan);
        await lender.DoAsync(new UndoPlan(key, "Mistyped"));
        await scene.SendAsync(admin, loan, "accept");
        await lender.DoAsync(new WriteOffLoan(key, "Moved away"));
        await scene.SendAsync(admin, loan, "accept");
    }

    public static async Task CashBookAsync(Scene scene)
    {
        await scene.Lender.DoAsync(new WithdrawCash(Kes("700"), "CHQ-7"));
        var charge = await scene.Lender.DoAsync(
            new ProposeManualEntry(CashEntryKind.Charge, PaymentRail.Bank, Kes("35"), "FEE-7", scene.Today));
        var drawn = (await scene.Lender.AskAsync(new ListCashEntries("CHQ-7"))).Edges[0].Node;
        foreach (var place in (string[])["", $"/{charge.Key}", $"/{drawn.Key}"])
            await scene.SeeAsync($"office/money/book{place}");
    }

    public static async Task MonthAsync(Scene scene)
    {
        var other = await scene.JoinAsync(UserType.OriginatorAdmin, scene.Lender.Operator);
        await scene.SeeAsync(await scene.SendAsync(other, "office/month", "propose"));
    }

    private static async Task<ProjectKey> ProjectAsync(Scene scene, string name)
    {
        var lender = scene.Lender;
        var like = (await lender.AskAsync(new GetProject(lender.Project)))!;
        var key = (await lender.DoAsync(new CreateProject(like.Offer with
        {
            Name = name,
            IsPublic = true,
            ApprovalMode = ApprovalMode.Manual,
            DebtSharing = DebtSharing.Community,
            LoanTerms = like.Offer.LoanTerms with { RiskDepositRate = RateE4.FromPercent(5) },
        }))).Key;
        var own = OwnSource.For(like.Offer);
        await lender.DoAsync(new AddProjectFunding(key, own));
        await scene.SeeAsync($"office/projects/{key}/edit/terms");
        await scene.SeeAsync($"office/projects/{key}/investors");
        await lender.DoAsync(new AddProjectFunding(key, own with { Id = "funds", Bank = new("Ahero", "0110 4422") }));
        await scene.SendAsync(scene.Admin, $"office/projects/{key}", "activate");
        await lender.DoAsync(
            new Fund(key, new() { SourceId = own.Id, Amount = Kes("90000"), Proof = name, ValueDate = scene.Today }));
        return key;
    }
}
