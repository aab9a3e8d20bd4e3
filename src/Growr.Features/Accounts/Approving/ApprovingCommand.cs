namespace Growr.Features.Accounts.Approving;

/// <summary>A command that can complete a decision of <see cref="Actors.Tenancy.ApprovalRule"/>.</summary>
internal abstract record ApprovingCommand<TAnswer> : Command<TAnswer>, IApproving
{
    /// <summary>Takes the place of the second admin under the approval policy SOLE. STRICT ignores it.</summary>
    public SoleApproval? Approval { get; init; }
}

internal interface IApproving
{
    SoleApproval? Approval { get; }
}

/// <summary>What an admin gives to decide alone.</summary>
/// <param name="Password">Your own password.</param>
/// <param name="Reason">The reason in words, up to 500 characters. `soleDecisions` lists it.</param>
internal sealed record SoleApproval(string Password, string Reason)
{
    public override string ToString() => "approval by one admin";
}
