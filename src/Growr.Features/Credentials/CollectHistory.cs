using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Credentials;

/// <summary>
/// Gives the wallet that keeps your record your current credit history, as an SD-JWT VC that replaces earlier ones.
/// Null until one of your loans has ended.
/// </summary>
/// <param name="OfGuarantees">True for your guarantee history instead. It is null if you have given no guarantee, and
/// no project here asks for it.</param>
[Needs(Act.ReadCreditRecord), OnRepeat(Repeat.OwnAnswer)]
internal sealed record CollectHistory(bool OfGuarantees = false) : Command<string?>
{
    protected override async Task<string?> RunAsync(Call call)
    {
        var (id, record) = await call.Get<Borrowers>().OwnAsync(call);
        if (record.Custodian != Custodian.Self)
            throw new RefusedError(Codes.IllegalState, "The office keeps your record, and your history is in it.");
        var wallet = WalletGateway.HolderOf(record);
        return OfGuarantees
            ? await call.Get<CreditHistories>().CollectGuaranteesAsync(id, wallet)
            : await call.Get<CreditHistories>().CollectAsync(id, wallet);
    }

    // A history is issued once for each state of the loans.
    protected override Task<string?> RepeatAsync(Call call) => RunAsync(call);
}
