using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Erasures;
using Growr.Features.Imports;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Simulation;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary><see cref="EveryDecisionTests"/> tries one way to each rule. These are the other ways to lower a debt.
/// </summary>
[Slow]
public sealed class SecondAccountTests(WalletHouse house) : IClassFixture<WalletHouse>
{
    [Fact]
    public async Task Under_STRICT_an_admins_second_account_confirms_no_correction_of_a_loan_or_of_cash()
    {
        var office = await house.OfficeAsync("KES");
        var (lender, today, (running, member)) = (office.Lender, await office.TodayAsync(), await office.LoanAsync());
        var first = await lender.AdminAsync(by: lender.Operator);
        var own = await lender.AdminAsync(by: first);
        Assert.Equal(Codes.IllegalState, await CodeOfAsync(LateLoan.ImportAsync(office, member, today, first)));
        var late = await LateLoan.ImportAsync(office, member, today);

        Command<LoanView>[] changes =
        [
            new WaiveCharges(late, WaivedCharge.Interest, office.Of(100), "Illness."),
            new PauseDelinquency(late, today.AddDays(-10), today.AddDays(10), "Illness."),
            new WriteOffLoan(late, "Moved away."),
            new TakeBackImport(late, "Wrong row."),
        ];
        foreach (var change in changes)
        {
            var number = (await lender.DoAsync(change, first)).Proposal!.Number;
            await IsRefusedAsync(new ConfirmLoanChange(late, number));
            await lender.DoAsync(new RejectLoanChange(late));
        }

        var cash = await lender.DoAsync(new RequestPaymentCode(running, office.Of(2_120)), first);
        var code = Assert.Single(await lender.AskAsync(new ListMyCodes(), member.Caller)).Code;
        await lender.DoAsync(new ConfirmRepayment(cash.Key, code), first);
        await lender.DoAsync(new ReversePayment(cash.Key, "Mistyped.", EnteredWrongly: false), first);
        await IsRefusedAsync(new ReversePayment(cash.Key, "Mistyped.", EnteredWrongly: false));
        Assert.Equal(office.Of(2_120), await office.RepaidAsync(running));

        async Task IsRefusedAsync<T>(Command<T> command) => Assert.StartsWith("One person may be behind",
            (await Assert.ThrowsAsync<RefusedError>(() => lender.DoAsync(command, own))).Refusal.Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task Under_STRICT_loans_are_imported_when_two_separate_admins_have_sent_the_same_list()
    {
        var office = await house.OfficeAsync("KES");
        var (lender, today, (_, member)) = (office.Lender, await office.TodayAsync(), await office.LoanAsync());
        var first = await lender.AdminAsync(by: lender.Operator);
        var own = await lender.AdminAsync(by: first);
        await lender.ChooseAsync(ApprovalPolicy.Strict);

        Assert.Equal(Codes.IllegalState, await TryAsync(first, today));
        Assert.Equal(Codes.IllegalState, await TryAsync(first, today));
        Assert.Equal(Codes.Forbidden, await TryAsync(own, today));
        Assert.Equal(
            new(office.Project, today.AddDays(-20), 1, Money.Parse("12000", Currency.Parse("KES")), first.User),
            Assert.Single(await lender.AskAsync(new ListImportProposals())));
        // Another list takes the place of the first.
        Assert.Equal(Codes.IllegalState, await TryAsync(lender.SecondAdmin, today.AddDays(-1)));
        Assert.Single((await lender.AskAsync(new ListLoans())).Edges);

        Assert.Null(await TryAsync(first, today.AddDays(-1)));
        Assert.Null(await TryAsync(first, today.AddDays(-1)));
        Assert.Equal(2, (await lender.AskAsync(new ListLoans())).Edges.Count());
        Assert.Empty(await lender.AskAsync(new ListImportProposals()));

        Task<string?> TryAsync(Caller by, DateOnly on) => CodeOfAsync(LateLoan.ImportAsync(office, member, on, by));
    }

    [Fact]
    public async Task Under_STRICT_a_contract_is_signed_by_another_person_than_the_one_who_entered_its_account()
    {
        var office = await house.OfficeAsync("KES");
        var lender = office.Lender;
        var first = await lender.AdminAsync(by: lender.Operator);
        var own = await lender.AdminAsync(by: first);
        await lender.ChooseAsync(ApprovalPolicy.Strict);
        await lender.DoAsync(new AddProjectFunding(office.Project, CapitalMoves.Source("mine", Tranche.Junior)), own);
        await lender.DoAsync(new RemoveMember(own.User));
        var (id, hash, _) = await office.SignedByInvestorAsync("mine", 100_000, "0220 3344");

        Assert.Equal(Codes.Forbidden, await CodeOfAsync(lender.DoAsync(new CountersignContract(id, hash), first)));
        var signed = await lender.DoAsync(new CountersignContract(id, hash), lender.SecondAdmin);
        Assert.NotNull(signed.Contracts[^1].OriginatorSignedAt);
    }

    private static async Task<string?> CodeOfAsync(Task work) =>
        ((RefusedError?)await Record.ExceptionAsync(() => work))?.Refusal.Code;
}
