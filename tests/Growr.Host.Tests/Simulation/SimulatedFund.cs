using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Investing;
using Growr.Features.Core;
using Growr.Features.Network.Remote;

namespace Growr.Host.Tests.Simulation;

/// <summary>An investor on another node, who has the same contract with both offices.</summary>
/// <param name="Node">Its node.</param>
/// <param name="Staff">The fund's two admins, or the person who has not handed over yet.</param>
internal sealed record SimulatedFund(FundNode Node, List<Caller> Staff)
{
    /// <summary>As the offices know it.</summary>
    public Investor Investor { get; set; } = null!;

    /// <summary>The IDs of its remote intents.</summary>
    public Dictionary<Office, string> Deal { get; set; } = [];

    /// <summary>What has really left and reached its account, oldest first.</summary>
    public List<Transfer> Transfers { get; } = [];

    /// <summary>What the careless office told it before the newest transfer.</summary>
    public LendersDesk.Told? Backup { get; set; }

    public Task<RemoteIntentView> DoAsync(Command<RemoteIntentView> command) => Node.DoAsync(Staff[0], command);

    /// <summary>For a step that all of its staff must send.</summary>
    public async Task AgreeAsync(Command<RemoteIntentView> command)
    {
        foreach (var person in Staff)
            await Node.DoAsync(person, command);
    }

    /// <summary>Asks an office for its statement, and shows the investment as it is afterwards.</summary>
    public async Task<RemoteIntentView> HearAsync(Office office)
    {
        var deal = (await Node.Gate.Get<RemoteIntents>().OfAsync(Staff[0] with { IsOfFund = Staff.Count > 1 }))
            .Single(one => one.Id == Deal[office]);
        await Node.Gate.Get<RemoteJob>().RunNowAsync(new(office.Did, deal.Investor));
        return (await Node.Gate.AskAsync(Staff[0], new ListRemoteIntents())).Edges
            .Single(edge => edge.Node.Id == deal.Id).Node;
    }
}

/// <summary>Money that has really moved between an investor and the cooperative.</summary>
/// <param name="Direction">As the cooperative sees it.</param>
/// <param name="Slip">The bank's paper.</param>
/// <param name="EnterAsync">Enters it in an office.</param>
/// <param name="Keys">Of its right entries.</param>
internal sealed record Transfer(
    FundingDirection Direction, Slip Slip, Func<Office, Slip, Task<FundingKey>> EnterAsync,
    Dictionary<Office, FundingKey> Keys)
{
    /// <summary>The part of a refund that was withheld on its way.</summary>
    public decimal Tax { get; init; }

    public FundingKind Kind { get; init; }

    /// <summary>Whether an entry has its amount and day. A mistyped reference does not make it another transfer, nor
    /// does the one day by which two calendars can differ.</summary>
    public bool IsIn(StatedEntry entry) => (entry.PaymentType, entry.Amount.Units()) == (Direction, Slip.Amount)
        && Math.Abs(entry.ValueDate.DayNumber - Slip.On.DayNumber) <= 1
        && entry.Proof!.EndsWith(Slip.Reference, StringComparison.Ordinal);
}
