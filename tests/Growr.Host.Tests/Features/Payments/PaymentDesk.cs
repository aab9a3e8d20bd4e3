using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Erasures;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Payments;

/// <summary>Steps that tests of payments share.</summary>
internal static class PaymentDesk
{
    public static async Task PassDaysAsync(this PhoneHouse house, int days)
    {
        await house.PassAsync(TimeSpan.FromDays(days));
        await new EndOfDay(house.Portal.Node, house.Lender.Tenant).CloseAsync(house.Portal.Clock.Today.AddDays(-1));
    }

    public static async Task ReverseAsync(this Lender lender, PaymentKey key, bool enteredWrongly = true)
    {
        await lender.DoAsync(new ReversePayment(key, "Checked", enteredWrongly));
        await lender.DoAsync(new ReversePayment(key, "Checked", enteredWrongly), lender.SecondAdmin);
    }

    public static async Task<PaymentView> ConfirmCashAsync(
        this Lender lender, Member member, PaymentView payment, Caller? by = null)
    {
        var codes = await lender.AskAsync(new ListMyCodes(), member.Caller);
        return await lender.DoAsync(
            new ConfirmRepayment(payment.Key, codes.Single(code => code.Key == payment.Key.Value).Code), by);
    }

    /// <summary>The command that confirms the newest proposal of the inbox.</summary>
    public static async Task<ConfirmProposal> ConfirmationAsync(this Lender lender, string? subject = null) =>
        new((await lender.AskAsync(new ListProposals())).Edges
            .Last(edge => subject is null || edge.Node.Subject == subject).Node.Id);

    /// <summary>For a decision that both admins send.</summary>
    public static async Task<T> BothAsync<T>(this Lender lender, Command<T> command)
    {
        await lender.DoAsync(command);
        return await lender.DoAsync(command, lender.SecondAdmin);
    }

    /// <summary>Gives mobile money to a loan that was not suggested, with a second admin.</summary>
    public static async Task<ArrivedMoney> AssignAsync(this Lender lender, string arrival, LoanKey loan)
    {
        await lender.DoAsync(new AssignArrival(arrival, loan));
        return await lender.DoAsync(new AssignArrival(arrival, loan), lender.SecondAdmin);
    }

    /// <summary>Erases a borrower, with a second admin if a repayment can still bounce.</summary>
    public static async Task<ErasureReceipt> EraseAsync(this Lender lender, ActorId borrower)
    {
        var id = Ids.NewRandom();
        var loans = await lender.Gate.Get<LoanLookup>().LoansOfAsync(lender.Tenant, borrower);
        if (await lender.Gate.Get<RecentRepayments>().CanBounceAsync(loans))
        {
            await Assert.ThrowsAsync<RefusedError>(SendAsync);
            await lender.DoAsync(await lender.ConfirmationAsync(borrower.Value), lender.SecondAdmin);
        }
        return await SendAsync();

        Task<ErasureReceipt> SendAsync() => lender.Gate.DoAsync(lender.Admin, id, new EraseUser(borrower));
    }

    /// <summary>Two admins erase a borrower whose repayment can still bounce.</summary>
    public static async Task EraseEarlyAsync(this ApiClient admin, string? borrower, ApiClient second)
    {
        Assert.Equal(Codes.IllegalState, await admin.CodeAsync(
            $$"""mutation { eraseUser(commandId: "{{Ids.NewRandom()}}", userId: "{{borrower}}") { userId } }"""));
        var proposals = await second.DataAsync("{ proposals { edges { node { id subject } } } }");
        var id = proposals.GetProperty("proposals").Nodes()
            .Single(one => one.GetProperty("subject").GetString() == borrower).GetProperty("id");
        await second.DataAsync($$"""mutation { confirmProposal(commandId: "{{Ids.NewRandom()}}", id: "{{id}}") }""");
    }

    public static async Task<Refusal> RefusalAsync<T>(this Lender lender, Command<T> command, Caller? by = null) =>
        (await Assert.ThrowsAsync<RefusedError>(() => lender.DoAsync(command, by))).Refusal;
}
