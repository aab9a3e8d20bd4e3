using Growr.Features.Core.Wording;

namespace Growr.Web.Portals;

/// <summary>Why an entry is reversed, in words that fit the direction of its money.</summary>
internal sealed class ReversalWords(Words words, bool isIncoming)
{
    public string Mistake => isIncoming
        ? words["The money did arrive, and we will enter it again"]
        : words["The money did leave, and we will enter it again"];

    public string Bounce => isIncoming
        ? words["The money did not arrive, or it bounced"]
        : words["The money did not leave, or it came back"];

    public string DayOfBounce => isIncoming
        ? words["Day on which the money went back"]
        : words["Day on which the money came back"];

    public string DayHint => isIncoming
        ? words["Not for money that did arrive. For money that never came, give the day of the payment."]
        : words["Not for money that did leave. For money that never left, give the day of the payment."];
}
