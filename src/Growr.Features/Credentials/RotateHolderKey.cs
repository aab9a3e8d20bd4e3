using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Credentials;

/// <summary>
/// Gives you a new key, for example because somebody else may know the old one. Credentials of your organization are
/// issued again for it.
/// </summary>
/// <param name="GivesUp">True to give up credentials of other issuers, which do not work with the new key.</param>
[Needs(Act.ReadCreditRecord), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record RotateHolderKey(bool GivesUp = false) : Command<RecordOverview>
{
    protected override async Task<RecordOverview> RunAsync(Call call)
    {
        // The new credentials come first, then the old ones end: at no moment is the borrower without.
        var (id, record) = await call.Get<Borrowers>().OwnAsync(call);
        var door = call.Get<AccountKeys>().Lookup("holder door", id.Key);
        if (record.Moves.Contains(call.Command))
            await RotateAsync();
        else
            (await call.Get<AttemptLimits>().CountAsync(door, LockPolicy.Reissue, RotateAsync)).OrThrow();
        using var opened = await call.Get<Borrowers>().OpenOwnAsync(call);
        foreach (var held in opened.Credentials.Where(await call.Node.ReissuableAsync(id.Tenant, opened.Credentials)))
            await call.EndReplacedAsync(held);
        await call.EndCopiesAsync(record.Copy?.Did);
        return await call.OverviewAsync();

        async Task<Answer<bool>> RotateAsync()
        {
            using var before = await call.Node.Wallets.OpenAsync(id);
            var canReissue = await call.Node.ReissuableAsync(id.Tenant, before?.Credentials ?? []);
            (await call.Node.WalletMoves.RotateHolderAsync(
                id, call.Command, call.User, GivesUp, canReissue, call.ReissueAsync)).OrThrow();
            return true;
        }
    }

    protected override Task<RecordOverview> RepeatAsync(Call call) => call.OverviewAsync();
}
