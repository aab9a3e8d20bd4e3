using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>
/// Takes your record away from this node. Send the exported file to show that you have everything; then the node
/// destroys its copy.
/// </summary>
[Needs(Act.ReadCreditRecord), Essential, OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record LeaveCustody(string File, string Passphrase) : Command<RecordOverview>
{
    protected override Task<RecordOverview> RunAsync(Call call) =>
        call.ChangeRecordAsync(async id =>
        {
            var passphrase = OwnRecord.Checked(Passphrase);
            // From then on nobody here brings it up to date: what the borrower leaves with is true today.
            await call.Get<CreditHistories>().UpdateAsync(id);
            return await call.Get<PassphraseWork>().RunAsync(
                id, () => call.Node.WalletMoves.LeaveAsync(id, call.Command, call.User, File, passphrase));
        });

    protected override Task<RecordOverview> RepeatAsync(Call call) => call.OverviewAsync();
}
