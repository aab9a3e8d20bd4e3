using System.Text.Json.Serialization;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;
using Growr.Features.Documents;

namespace Growr.Features.Network.Remote;

/// <summary>What this node finds in the contract that waits for your signature; null if none waits.</summary>
/// <param name="Id">ID of the remote intent.</param>
[Named("remoteContractCheck"), Needs(Act.HandleIntents)]
internal sealed record CheckRemoteContract(string Id) : Query<ContractCheck?>
{
    public static async Task<ContractWording?> WordingAsync(Call call, RemoteDeal deal)
    {
        var papers = call.Get<RemotePapers>();
        if (deal.State is not { Step: null, Latest.Intent.Status: IntentStatus.Confirmed }
            || await papers.ContractAsync(deal, deal.ContractHash) is not { } contract)
            return null;
        var offer = (await papers.StatementAsync(deal, deal.State.Latest))!;
        var account = call.Get<RemoteIntents>().AcceptedAccount(deal) ?? offer.Current().InvestorAddress ?? "";
        var company = (await call.Get<Holders>().FindAsync(deal.Investor))?.Company is { } own
            ? new Creditor(own.LegalName, own.RegistrationNumber, own.Country, account)
            : null;
        return WordingCheck.Of(contract.Content, offer, deal.Lender.Manifest, company);
    }

    protected override async Task<ContractCheck?> RunAsync(Call call) =>
        await WordingAsync(call, await call.DealAsync(Id)) is { } wording ? new(wording) : null;
}

/// <summary>The result of writing a lender's contract again on this node.</summary>
/// <param name="Wording">How the two compare.</param>
public sealed record ContractCheck(ContractWording Wording);

/// <summary>How a contract compares with Growr's own text.</summary>
[JsonConverter(typeof(CodeEnumConverter<ContractWording>))]
public enum ContractWording
{
    /// <summary>It is that text, with the parties, amount, rate and due days that the lender states. The place to pay,
    /// its dates and the lender's further terms are not compared.</summary>
    Standard,

    /// <summary>It names a text that this node knows, but has other words or facts.</summary>
    Differs,

    /// <summary>This node does not know its text, which may be of a later release, or cannot read its letters. Or it is
    /// the standard text, but a party has another name in it than now.</summary>
    Unchecked,
}
