using Growr.Actors.Payments;
using Growr.Features.Accounts.Approving;
using Growr.Features.Erasures;
using Growr.Features.Loans;
using Growr.Features.MemberFiles;
using Growr.Host.Tests.Features.MemberFiles;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Simulation;

/// <summary>A member with a file borrows from the committee, settles early, and asks to be erased.</summary>
internal static class FileMoves
{
    private const int RetentionYears = 1;

    [Move]
    public static async Task KeepAndEraseAsync(Play play)
    {
        var number = $"{FileCheck.IdPrefix}{play.Borrowers.Count}";
        if (await CommitteeMoves.LendAsync(play, member => FileAsync(play, member, number)) is not { } borrower)
            return;
        borrower.IsReserved = true;
        await play.BothAsync(FileCheck.RunAsync);
        play.Later(Story.OfficeDayAfter(play.Today), async () =>
        {
            await SettleAsync(play, borrower);
            await EraseAsync(play, borrower, number);
        });
    }

    private static Task FileAsync(Play play, Borrower borrower, string number)
    {
        play.Tell($"{borrower.Name} gets a file with her details and the scan of her identity card.");
        return play.BothAsync(async office =>
        {
            var member = borrower.Person[office].Id;
            if (!FileCheck.AreKept(office))
                await office.DoAsync(new SetFileRules(new(AreKept: true, RetentionYears)));
            await office.DoAsync(new UpdateMemberFile(member, FileSteps.Details with { IdNumber = number }, 0));
            await new Lender(office.Host.Gate, office.Tenant).AttachAsync(member, FileCheck.Scan, by: office.Admin);
        });
    }

    private static async Task SettleAsync(Play play, Borrower borrower)
    {
        await play.Careless.CorrectAsync();
        var payoff = await play.Careful.AskAsync(new GetPayoff(borrower.Loan[play.Careful]));
        await RepaymentMoves.TransferAsync(play, borrower, payoff!.Amount.Units());
        await play.Careless.CorrectAsync();
        var loan = await play.Careful.LoanAsync(borrower);
        await RepaymentMoves.ReturnAsync(play, borrower, PaymentDirection.CashBack, loan.CashBackDue);
        await RepaymentMoves.ReturnAsync(play, borrower, PaymentDirection.Refund, loan.CreditBalance);
    }

    private static async Task EraseAsync(Play play, Borrower borrower, string number)
    {
        var hasDeposit = await borrower.DepositAsync(play.Careful) > 0;
        play.Tell($"{borrower.Name} {(hasDeposit ? "cannot be erased before her deposit is back" : "is erased")}.");
        await play.BothAsync(async office =>
        {
            var member = borrower.Person[office].Id;
            if (hasDeposit)
            {
                Assert.Null(await office.TryAsync(new EraseUser(member)));
                await office.DoAsync(new WithdrawErasure(member));
                return;
            }
            // Her last transfer can still bounce, so the erasure waits.
            Assert.Null(await office.TryAsync(new EraseUser(member)));
            var waiting = (await office.AskAsync(new ListProposals())).Edges.Select(edge => edge.Node);
            var confirm = new ConfirmProposal(waiting.Single(one => one.Subject == member.Value).Id);
            if (await office.TryAloneAsync(confirm))
                throw new FailedCheckException("one admin", "she has erased a borrower whose transfer can bounce");
            await office.DoAsync(confirm, office.Second);
            var retained = await new Lender(office.Host.Gate, office.Tenant).RetainedAsync(member, office.Admin);
            var until = await office.Host.Gate.Get<RetainedFiles>().UntilAsync(member);
            Assert.Equal(play.Today.AddYears(RetentionYears), until);
            Assert.Equal(number, retained.IdNumber);
            Assert.Equal(borrower.Loan[office], Assert.Single(retained.Loans).Key);
            Assert.Single(retained.Attachments);
        });
    }
}
