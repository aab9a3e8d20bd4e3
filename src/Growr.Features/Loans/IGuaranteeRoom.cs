namespace Growr.Features.Loans;

/// <summary>Something that bounds a member's guarantees together, such as her limit or her pledge.</summary>
internal interface IGuaranteeRoom
{
    /// <summary>Whether a guarantee of a loan that is not paid out fits beside her others.</summary>
    Task<bool> FitsAsync(ActorId guarantor, GivenGuarantee given);

    /// <summary>Runs once the payout of the guarantee's loan is ordered. It may be repeated.</summary>
    Task UseAsync(ActorId guarantor, GivenGuarantee given) => Task.CompletedTask;
}
