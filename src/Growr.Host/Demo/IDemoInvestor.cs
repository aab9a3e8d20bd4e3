using Growr.Actors.Common;
using Growr.Actors.Funding;

namespace Growr.Host.Demo;

/// <summary>The investor's side of an <see cref="Investment"/>, on the lender's node or on its own.</summary>
internal interface IDemoInvestor
{
    /// <summary>Asks the lender for an invitation, accepts it, and signs the contract.</summary>
    Task<(IntentId Intent, string ContractHash)> SignAsync(Stage lender, ProjectKey project, Money amount);

    /// <summary>Confirms that a repayment has arrived.</summary>
    Task ConfirmAsync(IntentId intent, FundingRow repayment);
}
