using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;

namespace Growr.Features.Tenancy;

/// <summary>Turns the extra safeguards off. One admin could otherwise do so, act, and turn them on again.</summary>
internal sealed class SafeguardsProposal() : ProposalKind<string>(ApprovalRule.EndingSafeguards)
{
    public static readonly SafeguardsProposal Kind = new();

    /// <summary>Proposes it, or agrees to it. The ID of the caller's command belongs to its other changes.</summary>
    public static Task SubmitAsync(Call call) =>
        call.Get<Proposals>().SubmitAsync(call with { ClientId = call.NewId(Subject) }, Kind, Subject, "off");

    public static string RulesIn(Words T) =>
        T["Payouts take separate people, reset accounts wait a day, and agents over their limit take no more cash."]
        + " " + T["Held money, the rest of a transfer and the cash of a sheet that you typed take separate people too."]
        + " " + T["A Rootstock address needs its checksum."]
        + " " + T["For 30 days after a repayment that could bounce, only the office can erase the borrower."]
        + " " + T["A payout waits for a recent status of other lenders' credentials."]
        + " " + T["After a week of arrears, a borrower may need a new credit history for their wallet or file."]
        + " " + T["If Growr was off for over four days, it may ask for today's date."];

    public override Task<ProposalText> DescribeAsync(Call call, Words T, string change) =>
        Task.FromResult(new ProposalText(
            T["Turn the extra safeguards off"], $"{T["Under Basic, these rules then end:"]} {RulesIn(T)}"));

    public override Task CarryOutAsync(Call call, Agreed<string> agreed)
    {
        call.Change(call.Tenant, new OrganizationChange.EndSafeguards { Command = call.Command });
        return Task.CompletedTask;
    }

    private const string Subject = "safeguards";
}
