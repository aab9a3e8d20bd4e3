using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Features.Core;
using Growr.Features.Investing;
using Growr.Features.Ledgers;

namespace Growr.Host.Demo;

/// <summary>An investor with an account on the lenders' node.</summary>
internal sealed class LocalInvestor(Stage stage, Caller account, string password) : IDemoInvestor
{
    public async Task<(IntentId Intent, string ContractHash)> SignAsync(Stage lender, ProjectKey project, Money amount)
    {
        var intent = (await stage.DoAsync(account, new RequestInvitation(project, Investment.Message, amount))).Id;
        await lender.DoAsync(lender.Admin, new ApproveInvestor(intent));
        var contract = await stage.DoAsync(account, new AcceptInvitation(intent, Investment.CommitmentOf(amount)));
        await stage.DoAsync(account, new SignContract(intent, contract.Hash, password));
        return (intent, contract.Hash);
    }

    public Task ConfirmAsync(IntentId intent, FundingRow repayment) =>
        stage.DoAsync(account, new ConfirmRefundReceived(intent, repayment.Amount, repayment.ValueDate, repayment.Key));
}
