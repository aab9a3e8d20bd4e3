using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Features.Core;
using Growr.Features.Funding;

namespace Growr.Host.Tests.Simulation;

/// <summary>One of the two posts for field agents, and the bag that goes with it.</summary>
internal sealed record Agent(string Name, Purse Bag)
{
    public static readonly Agent First = new("Agent 1", Purse.AgentsBag);
    public static readonly Agent Second = new("Agent 2", Purse.SecondAgentsBag);
    public static readonly Agent[] Both = [First, Second];

    public Agent Colleague() => this == First ? Second : First;
}

/// <summary>A person with one loan, whom each of the two offices knows by other keys.</summary>
internal sealed class Borrower(string name, int number, Dictionary<Office, Support.Member> person)
{
    public string Name => name;

    /// <summary>Stays the same when other steps are left out.</summary>
    public int Number => number;

    public Dictionary<Office, Support.Member> Person => person;

    public Agent Agent { get; set; } = Agent.First;

    public Pocket Pocket { get; } = new();

    public List<Guarantor> Guarantors { get; set; } = [];

    /// <summary>What she has really received.</summary>
    public decimal PaidOut { get; set; }

    /// <summary>What her top-up has kept back for this loan.</summary>
    public decimal Settled { get; set; }

    /// <summary>True while one move decides what she does, so that no other may choose her.</summary>
    public bool IsReserved { get; set; }

    /// <summary>The schedule that she follows; null for those who pay as the dice fall.</summary>
    public PaperSchedule? Paper { get; set; }

    public Dictionary<Office, LoanKey> Loan { get; set; } = [];

    /// <summary>Repayments by bank that have not bounced.</summary>
    public Stack<(Slip Slip, Dictionary<Office, PaymentKey> Key)> Transfers { get; } = [];

    /// <summary>Repayments to the paybill that were not taken back.</summary>
    public Stack<(Slip Slip, Dictionary<Office, string> Key)> MobilePayments { get; } = [];

    /// <summary>What losses have left of the risk deposit.</summary>
    public async Task<decimal> DepositAsync(Office office) =>
        (await office.AskAsync(new GetDepositLeft(Loan[office])))!.Value.Units();
}

/// <summary>A person with a signed contract.</summary>
internal sealed record Investor(string Name, string Source, Dictionary<Office, (IntentId Id, Caller Caller)> Contract)
{
    /// <summary>The capital that came by bank, unless it has bounced.</summary>
    public (Slip Slip, Dictionary<Office, FundingKey> Key)? Transfer { get; set; }

    public Pocket Pocket { get; } = new();

    public bool WasPaid => Pocket.Got > 0;

    public async Task<RepaymentLine?> ClaimAsync(Office office) =>
        (await office.AskAsync(new PlanRepayment(office.Project)))!.Lines
        .FirstOrDefault(line => line.IntentId == Contract[office].Id.Value);
}

/// <summary>A member who has signed for a part of a loan, and the money that has really left and reached her.</summary>
internal sealed record Guarantor(int Number, decimal Signed, Dictionary<Office, Support.Member> Person)
{
    public Pocket Pocket { get; init; } = new();
    public decimal Paid => Pocket.Paid;
    public decimal Refunded => Pocket.Got;
    public decimal Forgiven { get; set; }

    /// <summary>Refunds of payments that have bounced. She gives them back beyond what she has signed.</summary>
    public decimal WronglyRefunded { get; set; }
    public decimal WrittenOff { get; set; }

    /// <summary>Her group in each office; null unless she has pledged.</summary>
    public Dictionary<Office, string>? Group { get; init; }

    /// <summary>Her payments by bank that have not bounced.</summary>
    public Stack<(Slip Slip, Dictionary<Office, PaymentKey> Key)> Transfers { get; } = [];
}
