using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Statements;
using Growr.Features.Accounting;
using Growr.Features.Reports;
using Growr.Features.Statements;

namespace Growr.Host.Tests.Simulation;

/// <summary>Once everything is entered, the accounts have the money that really lies in each place.</summary>
internal static class WorldCheck
{
    private const string Name = "the world";

    private static readonly Dictionary<LedgerAccount, Purse[]> Purses = new()
    {
        [LedgerAccount.Cash] = [Purse.CashBox, Purse.AgentsBag, Purse.SecondAgentsBag],
        [LedgerAccount.MobileMoney] = [Purse.Paybill],
        [LedgerAccount.Rootstock] = [Purse.Wallet],
        [LedgerAccount.Lightning] = [Purse.Lightning],
        [LedgerAccount.Bitcoin] = [Purse.Bitcoin],
    };

    public static void Accounts(Play play, PeriodFigures report, DateOnly day) => FailedCheckException.ThrowIfAny(Name,
        from account in Purses.Select(pair => (pair.Key, Real: pair.Value.Sum(purse => play.World.In(purse, day))))
            .Append((Key: play.BankAccount, Real: play.World.In(Purse.Bank, day)))
            .Append((Key: LedgerAccount.Held, Real: -play.World.HeldOn(day)))
        let booked = report.Balance(account.Key)
        where booked != account.Real
        select $"on {day:O} the account {account.Key.Name} has {booked:N2} instead of {account.Real:N2}");

    /// <summary>The bank account has each line of the world's statement on its day, no other, and its balance.
    /// </summary>
    public static async Task StatementAsync(Play play, Office office)
    {
        FailedCheckException.ThrowIfAny(Name, await FindingsAsync(play, office));
        var shown = (await office.AskAsync(new ListMoneyBalances()))
            .Single(money => money.Account == play.BankAccount.Number).Balance.Units();
        if (play.World.In(Purse.Bank, play.Today) is var real && shown != real)
            throw new FailedCheckException(Name, $"the bank account shows {shown:N2} instead of {real:N2}");
    }

    /// <summary>What reconciliation finds in an office, by default in the careless one.</summary>
    public static async Task<List<string>> FindingsAsync(Play play, Office? office = null)
    {
        var found = await (office ?? play.Careless)
            .AskAsync(new Reconcile(play.World.BankStatement(), Account: PaymentRail.Bank));
        return
        [
            .. found.Entries.Where(one => one is not { Outcome: ReconciledAs.Matched, DaysApart: 0 })
                .Select(one => $"{one.Entry.Amount} of {one.Entry.On:O} is {one.Outcome} ({one.Booked?.On:O})"),
            .. found.Missing.Select(one => $"the bank lacks {one.Proof}, {one.Amount} of {one.On:O}"),
        ];
    }
}
