using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>Encrypts your record with a new key, and destroys the old one.</summary>
[Needs(Act.ReadCreditRecord), OnRepeat(Repeat.RunAgain)]
internal sealed record RotateRecordKey : Command<RecordOverview>
{
    protected override Task<RecordOverview> RunAsync(Call call) =>
        call.ChangeRecordAsync(id => call.Node.WalletMoves.RotateKeyAsync(id, call.Command, call.User));
}
