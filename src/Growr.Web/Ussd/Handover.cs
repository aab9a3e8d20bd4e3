using Growr.Features.Accounts;
using Growr.Web.Ussd.Gateways;

namespace Growr.Web.Ussd;

/// <summary>
/// Passes a dialogue on to the account that was chosen among several. Gateways keep no state, so their requests still
/// arrive at the number's oldest account, while the menu must run on the home of the chosen one.
/// </summary>
internal sealed class Handover(GrowrNode node, User account, string? matchedStamp, string? matchedCode)
{
    private readonly EntityId _dialogue = new(account.Tenant, EntityKinds.Dialogues, Ids.NewRandom());
    private int _requests;

    /// <returns>Null if the account has lost the number, or its organization is not served.</returns>
    public async Task<Screen?> AskAsync(Dial dial, string input, TimeSpan spent)
    {
        if ((dial.Accounts ?? [new(dial.User, dial.Stamp)]).FirstOrDefault(one => one.User == account.Id) is not { } now
            || node.WhyStopped(account.Tenant) is not null)
            return null;
        var left = Math.Max(0, dial.WithinMilliseconds - (int)spent.TotalMilliseconds);
        var passed =
            new Dial(_dialogue, account.Id, now.Stamp, DialStep.Answer, input, ++_requests, dial.LengthMax, left)
            {
                MatchedStamp = matchedStamp,
                MatchedCode = matchedCode,
            };
        (matchedStamp, matchedCode) = (null, null);
        return (Screen)await node.Router.Ask(passed, TimeSpan.FromMilliseconds(left) + UssdEndpoint.WayBack);
    }

    /// <summary>Nobody waits for the answer: a dialogue that misses this ends when it is idle.</summary>
    public void End() =>
        _ = node.Router.Ask(new Dial(_dialogue, account.Id, "", DialStep.End, "", null, 0, 0), UssdEndpoint.WayBack);
}
