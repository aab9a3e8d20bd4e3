using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Accounting;

/// <summary>An account of the double-entry journal.</summary>
/// <param name="Number">By which it sorts: 1 assets, 2 liabilities, 3 equity, 4 income, 5 expenses.</param>
/// <param name="Name">What an accountant reads.</param>
public sealed record LedgerAccount(int Number, string Name)
{
    // Closed months store only numbers and names, so this is kept beside the accounts.
    private static readonly Dictionary<int, LedgerAccount> Accrues = [];

    public static readonly LedgerAccount Cash = new(1000, "Cash");
    public static readonly LedgerAccount MobileMoney = new(1010, "Mobile money");
    public static readonly LedgerAccount Bank = new(1020, "Bank");
    public static readonly LedgerAccount Bitcoin = new(1030, "Bitcoin");
    public static readonly LedgerAccount Lightning = new(1031, "Lightning");
    public static readonly LedgerAccount Rootstock = new(1032, "Rootstock");
    public static readonly LedgerAccount Liquid = new(1033, "Liquid");
    public static readonly LedgerAccount Loans = new(1100, "Loans to borrowers (principal)");
    public static readonly LedgerAccount Accrued = new(1110, "Interest earned and not paid");
    public static readonly LedgerAccount Suspended = new(1120, "Interest in suspense");
    public static readonly LedgerAccount Allowance = new(1190, "Allowance for loan losses");
    public static readonly LedgerAccount BetweenBranches = new(1900, "Between branches");
    public static readonly LedgerAccount Capital = new(2000, "Capital for projects");
    public static readonly LedgerAccount Unassigned = new(2010, "Capital not assigned yet");
    public static readonly LedgerAccount Unmatched = new(2020, "Mobile money not assigned yet");
    public static readonly LedgerAccount Credit = new(2100, "Credit of borrowers");
    public static readonly LedgerAccount Deposits = new(2110, "Risk deposits of borrowers");
    public static readonly LedgerAccount Ahead = new(2120, "Interest paid ahead");
    public static readonly LedgerAccount Opening = new(3000, "Opening balances");
    public static readonly LedgerAccount Interest = new(4000, "Interest");
    public static readonly LedgerAccount Fees = new(4010, "Fees");
    public static readonly LedgerAccount Penalties = new(4020, "Penalties");
    public static readonly LedgerAccount Recoveries = new(4030, "Recovered after write-off");
    public static readonly LedgerAccount Donations = new(4040, "Donations");
    public static readonly LedgerAccount Losses = new(5000, "Loans written off");
    public static readonly LedgerAccount CashBack = new(5010, "Cash-back to borrowers");
    public static readonly LedgerAccount Yield = new(5020, "Yield of capital");
    public static readonly LedgerAccount Provisions = new(5030, "Provisions for loan losses");
    public static readonly LedgerAccount NetworkFees = new(5040, "Network fees");
    public static readonly LedgerAccount Unearned = new(1130, "Refunds that guarantors owe back");
    public static readonly LedgerAccount TaxOwed = new(2040, "Withheld tax owed");
    public static readonly LedgerAccount LoanTax = new(2045, "Tax on loans owed");
    public static readonly LedgerAccount Premiums = new(2060, "Premiums owed");
    public static readonly LedgerAccount Held = new(2050, "Money held for others");
    public static readonly LedgerAccount BankIncome = new(4050, "Income from banks and providers");
    public static readonly LedgerAccount Charges = new(5050, "Charges of banks and providers");
    public static readonly LedgerAccount InterestWaived = new(5060, "Interest waived");
    public static readonly LedgerAccount PenaltiesWaived = new(5061, "Penalties waived");
    public static readonly LedgerAccount Retained = new(3200, "Retained earnings");
    public static readonly LedgerAccount CashDifferences = new(5070, "Cash differences");
    public static readonly LedgerAccount Expenses = new(5080, "Running costs");
    public static readonly LedgerAccount RefundsLost = new(5090, "Refunds written off");

    public static readonly LedgerAccount
        CostDebt = Accruing(2005, "Owed to investors for costs", Capital),
        YieldOwed = Accruing(2030, "Yield owed to investors", Yield),
        CashBackOwed = Accruing(2130, "Cash-back owed to borrowers", CashBack),
        OwnCapital = new(3100, "Own capital"),
        Drawings = new(3110, "Profit taken out"),
        InvestorLosses = Accruing(4060, "Losses that investors bear", Capital);

    /// <summary>The income or expense whose accruals this account holds; null if it holds none.</summary>
    internal LedgerAccount? AccrualOf => this == Accrued || this == Suspended || this == Ahead ? Interest
        : this == Allowance ? Provisions
        : Accrues.GetValueOrDefault(Number);

    /// <summary>Where money of a rail is.</summary>
    public static LedgerAccount Of(PaymentRail rail, int? bankAccount = null) =>
        rail switch
        {
            PaymentRail.Cash => Cash,
            PaymentRail.MobileMoney => MobileMoney,
            PaymentRail.Bank => AtBank(bankAccount),
            PaymentRail.Bitcoin => Bitcoin,
            PaymentRail.Lightning => Lightning,
            PaymentRail.Rootstock => Rootstock,
            _ => throw new ArgumentOutOfRangeException(nameof(rail), rail, "A rail without an account."),
        };

    /// <summary>Where money of a network is.</summary>
    public static LedgerAccount Of(FundingNetwork network, int? bankAccount = null) =>
        network switch
        {
            FundingNetwork.Bank => AtBank(bankAccount),
            FundingNetwork.Bitcoin => Bitcoin,
            FundingNetwork.Lightning => Lightning,
            FundingNetwork.Rootstock => Rootstock,
            FundingNetwork.Liquid => Liquid,
            _ => throw new ArgumentOutOfRangeException(nameof(network), network, "A network without an account."),
        };

    // All have one name, because closed months store it and the office can change its own.
    private static LedgerAccount AtBank(int? number) => number is { } own ? Bank with { Number = own } : Bank;

    /// <summary>An account for the accruals of another one, which must be declared above it.</summary>
    private static LedgerAccount Accruing(int number, string name, LedgerAccount result)
    {
        Accrues.Add(number, result);
        return new(number, name);
    }
}
