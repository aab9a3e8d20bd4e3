using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Sheets;

/// <summary>Gives each test a cooperative of its own on a shared node that sends text messages.</summary>
public abstract class SheetStory(CashPhoneHouse house)
{
    private static int _founded;

    internal PhoneHouse House => house;
    internal Meeting Meeting { get; private set; } = null!;
    internal Lender Lender => Meeting.Lender;

    /// <summary>Goes to the day of the first instalment, and forgets the messages until then.</summary>
    internal async Task GatherAsync(int members = 3, int days = 7, int depositPercent = 0)
    {
        var lender = await Lender.FoundAsync(house.Gate, house.Inbox.CodeAsync, Interlocked.Increment(ref _founded));
        Meeting = await Meeting.GatherAsync(lender, members, depositPercent: depositPercent);
        await PassAsync(days);
        Meeting.Members.Append(lender.Agent).ToList().ForEach(one => house.Inbox.Unread(one.Phone));
    }

    internal async Task PassAsync(int days)
    {
        await house.IdleAsync();
        house.Portal.Clock.Advance(TimeSpan.FromDays(days));
        await new EndOfDay(house.Portal.Node, Lender.Tenant).CloseAsync(house.Portal.Clock.Today.AddDays(-1));
        await house.Gate.Get<Growr.Features.Notifications.TextQueue>().RunNowAsync(Lender.Tenant);
        await house.IdleAsync();
    }

    internal async Task<List<string>> ToldAsync(Member person)
    {
        await house.IdleAsync();
        return house.Inbox.Unread(person.Phone);
    }

    internal async Task<List<Money>> EachAsync(Func<Actors.Lending.LoanView, Money> amount) =>
        [.. (await Task.WhenAll(Meeting.Loans.Select(Lender.LoanAsync))).Select(amount)];

    /// <summary>The ledger has the cash that people hold, and its debits equal its credits.</summary>
    internal async Task BalancesAsync(string cash)
    {
        Assert.Equal(Lender.Kes(cash), await Lender.BalanceAsync(LedgerAccount.Cash));
        Assert.Equal(0, (await Lender.JournalAsync()).SelectMany(one => one.Lines).Sum(line => line.Amount.MinorUnits));
        Assert.Equal((await EachAsync(loan => loan.OutstandingPrincipal)).Sum(one => one.MinorUnits),
            (await Lender.BalanceAsync(LedgerAccount.Loans)).MinorUnits);
    }

    internal static List<Money> Amounts(params int[] shillings) => [.. shillings.Select(one => Lender.Kes($"{one}"))];

    internal static async Task<string> CodeOfAsync(Task refused) =>
        (await Assert.ThrowsAsync<RefusedError>(() => refused)).Refusal.Code;

    internal async Task PayByCodeAsync(int member, string amount)
    {
        var request = new RequestPaymentCode(Meeting.Loans[member], Lender.Kes(amount));
        var key = (await Lender.DoAsync(request, Meeting.Agent)).Key;
        var codes = await Lender.AskAsync(new Growr.Features.Loans.ListMyCodes(), Meeting.Members[member].Caller);
        await Lender.DoAsync(new ConfirmRepayment(key, codes[0].Code), Meeting.Agent);
    }
}
