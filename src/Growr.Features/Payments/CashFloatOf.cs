namespace Growr.Features.Payments;

/// <summary>The cash of a person in one currency.</summary>
/// <param name="AgentId">ID of the person's account.</param>
/// <param name="Collected">Collected from borrowers, with their codes or on collection sheets.</param>
/// <param name="Deposited">Brought to the bank.</param>
/// <param name="Held">Cash that the person still has. It is below zero if a payment was reversed after its cash was
/// deposited, or if more was given back than collected.</param>
/// <param name="GivenBack">Given back to borrowers as cash-back, deposit or credit, confirmed with their codes.</param>
/// <param name="HandedOver">Handed over to the office, which has counted it.</param>
internal sealed record CashFloatOf(
    ActorId AgentId, Money Collected, Money Deposited, Money Held, Money GivenBack, Money HandedOver)
{
    /// <summary>
    /// In the answer to an entry that is dated over seven days back, or to a handover that waits: the ID for
    /// `confirmCashEntry`, until which it does not count. Otherwise null.
    /// </summary>
    public string? ProposalId { get; init; }

    /// <summary>Entered as stolen, missing or spent, less what was found. It is no longer held.</summary>
    public required Money Missing { get; init; }

    public static CashFloatOf Of(
        ActorId person, Money collected, Money givenBack, Money deposited, Money handedOver, Money missing) =>
        new(person, collected, deposited, collected - givenBack - deposited - handedOver - missing, givenBack,
            handedOver)
        {
            Missing = missing,
        };
}
