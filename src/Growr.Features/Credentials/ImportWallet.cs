using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>Gives an exported wallet to this node, which keeps it from then on.</summary>
[Needs(Act.ReadCreditRecord), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record ImportWallet(string File, string Passphrase) : Command<RecordOverview>
{
    protected override Task<RecordOverview> RunAsync(Call call)
    {
        var passphrase = OwnRecord.Checked(Passphrase);
        return call.ChangeRecordAsync(id => call.Get<PassphraseWork>().RunAsync(
            id, () => call.Node.WalletMoves.ImportAsync(id, call.Command, call.User, File, passphrase)));
    }

    protected override Task<RecordOverview> RepeatAsync(Call call) => call.OverviewAsync();
}
