using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Credentials;

/// <summary>
/// Gives the wallet that keeps your record your current credit history, as an SD-JWT VC that replaces earlier ones.
/// Null until one of your loans has ended.
/// </summary>
[Needs(Act.ReadCreditRecord), OnRepeat(Repeat.OwnAnswer)]
internal sealed record CollectHistory : Command<string?>
{
    protected override async Task<string?> RunAsync(Call call)
    {
        var (id, record) = await call.Get<Borrowers>().OwnAsync(call);
        return record.Custodian == Custodian.Self
            ? await call.Get<CreditHistories>().CollectAsync(id, WalletGateway.HolderOf(record))
            : throw new RefusedError(Codes.IllegalState, "The office keeps your record, and your history is in it.");
    }

    // A history is issued once for each state of the loans.
    protected override Task<string?> RepeatAsync(Call call) => RunAsync(call);
}
