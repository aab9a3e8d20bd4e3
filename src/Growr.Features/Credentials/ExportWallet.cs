using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Credentials;

/// <summary>Exports your key and all credentials as a file that only the passphrase opens.</summary>
[Needs(Act.ReadCreditRecord), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record ExportWallet(string Passphrase) : Command<string>
{
    protected override async Task<string> RunAsync(Call call)
    {
        var ((id, _), passphrase) = (await call.Get<Borrowers>().OwnAsync(call), OwnRecord.Checked(Passphrase));
        await call.Get<CreditHistories>().TryUpdateAsync(id, isLook: false);
        await RenamedCredentials.ReissueAsync(call.Node, id);
        var (file, no) = await call.Get<PassphraseWork>().RunAsync(id,
            () => call.Node.WalletMoves.ExportAsync(id, passphrase));
        if (file is null)
            throw new RefusedError(no!);
        (await call.Node.Wallets.Send(new CreditRecordCommands.NoteUse(
            id, new($"{call.Command}:export"), call.User, "", KeyHistory.ExportPurpose, [], null))).OrThrow();
        return file;
    }
}
