using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;

namespace Growr.Actors.Marketplace.Remote;

/// <summary>
/// Finds what a lender states in the investor's name although this node did not send it. Either the lender is wrong, or
/// another copy of the node has the investor's key.
/// </summary>
public static class UnsentSteps
{
    /// <summary>Whether repayments go, or are about to go, elsewhere than this node last asked.</summary>
    /// <param name="intent">As the lender states it.</param>
    /// <param name="taken">The accounts that the lender has taken from this node, oldest first.</param>
    /// <param name="onItsWay">The account of a step that has no answer yet.</param>
    public static bool HasOtherAccount(StatedIntent intent, IReadOnlyList<string> taken, string? onItsWay)
    {
        if (!HasContract(intent) || intent.InvestorAddress is null)
            return false;
        var followsOpenStep = onItsWay is not null && Follows(intent, [.. taken, onItsWay]);
        return !followsOpenStep && !Follows(intent, taken);
    }

    /// <summary>Whether the lender's contact has changed during this round, to one that this node does not know.
    /// </summary>
    /// <param name="state">The investment.</param>
    /// <param name="statement">The latest.</param>
    /// <param name="known">The investor's present contact, and those that this node has sent to the lender.</param>
    public static bool HasOtherContact(RemoteIntent state, Statement statement, IEnumerable<string> known) =>
        HasContract(statement.Current()) && statement.ContactHash is { } stated && stated != state.FirstContactHash
        && known.All(contact => HashOf(statement.Investor, contact) != stated);

    /// <summary>Whether the lender counts a waiver of the investor beyond the last day that this node gave.</summary>
    public static bool HasOtherWaiver(RemoteIntent state, Statement statement) =>
        statement.Health?.WaivedUntil is { } stated && !(stated <= state.WaivedUntil) && stated != state.Step?.Until;

    /// <summary>Statements are kept for ever, so they name a contact only by this hash.</summary>
    public static string HashOf(string investorDid, string contact) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{investorDid}\n{contact.Trim()}")));

    private static bool HasContract(StatedIntent intent) =>
        intent.Status is IntentStatus.Confirmed or IntentStatus.Signed or IntentStatus.Funded;

    private static bool Follows(StatedIntent intent, IReadOnlyList<string> sent) =>
        sent.Contains(intent.InvestorAddress) && (intent.NewInvestorAddress ?? intent.InvestorAddress) == sent[^1];
}
