using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>What is said about applications for somebody else, by its names on the wire and in the journal.</summary>
public static class BehalfWire
{
    public static IEnumerable<WireType> Types =>
    [
        new("behalf.ask-borrower", typeof(BehalfCommands.AskBorrower)),
        new("behalf.agree", typeof(BehalfCommands.Agree)),
        new("behalf.borrower-asked", typeof(BehalfEvents.BorrowerAsked)),
        new("behalf.agreement-code-rejected", typeof(BehalfEvents.AgreementCodeRejected)),
        new("behalf.borrower-agreed", typeof(BehalfEvents.BorrowerAgreed)),
        new("behalf.get", typeof(BehalfQueries.GetBehalf)),
        new("behalf.view", typeof(BehalfView)),
    ];
}
