using Growr.Actors.Tenancy;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Spending;

/// <summary>The networks on which your organization can pay from a wallet, for borrowers and staff.</summary>
[Named("payoutRails"), Needs(Act.ReadLoans)]
internal sealed record ListPayoutRails : Query<IReadOnlyList<PayoutRail>>
{
    protected override async Task<IReadOnlyList<PayoutRail>> RunAsync(Call call)
    {
        var found = new List<PayoutRail>();
        foreach (var (_, kind) in call.Node.Has(call.Tenant) ? call.SpendingRails() : [])
            if (await call.PayingWalletAsync(kind) is { } wallet && call.Get<Wallets>().Open(wallet) is IPaying paying
                && paying is not (IPayingByInvoice and ({ PayoutsUpTo: 0 } or { PayoutsPerDay: 0 })))
                found.Add(new(kind.Name, kind.Title, kind.Rail, paying.Tokens, paying is IPayingBySignature));
        return found;
    }
}

/// <summary>A network on which money can leave a connected wallet.</summary>
/// <param name="Provider">Its name, such as BITCOIN.</param>
/// <param name="Title">What people call it.</param>
/// <param name="Rail">As payments name it.</param>
/// <param name="Tokens">What it can pay in; the first is the default.</param>
/// <param name="HasFeeRate">True if `sendPayout` takes a `feeRate` for it.</param>
public sealed record PayoutRail(
    string Provider, string Title, PaymentRail Rail, IReadOnlyList<string> Tokens, bool HasFeeRate);
