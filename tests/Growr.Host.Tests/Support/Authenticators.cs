using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Investing;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Support;

internal static class Authenticators
{
    /// <summary>Gives somebody a new authenticator, and returns one of its recovery codes.</summary>
    /// <param name="gate">Of the node.</param>
    /// <param name="person">Loses all sessions.</param>
    /// <param name="daysAgo">When it counts as set up.</param>
    public static async Task<string> SecondFactorAsync(this Gate gate, Caller person, int daysAgo = 2)
    {
        var store = gate.Get<AccountsStore>();
        var factors = gate.Get<SecondFactors>();
        await store.ChangeAsync(db => db.Users.Where(row => row.Id == person.User.Value)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.TotpSecret, (byte[]?)null)));
        var secret = (await factors.BeginAsync(person.User, null, new(Ids.NewRandom()))).OrThrow().Secret;
        var code = Totp.Code(Totp.Secret(secret), Totp.StepAt(factors.AppClock.GetUtcNow()));
        var recovery = (await factors.ConfirmAsync(person.User, code)).OrThrow().Codes[0];
        var setUpAt = gate.Node.Now.AddDays(-daysAgo);
        await store.ChangeAsync(db => db.Sessions.Where(row => row.UserId == person.User.Value)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.EndedAt, setUpAt)));
        return recovery;
    }

    /// <summary>An investor asks for another account, with password and second factor.</summary>
    public static async Task<ChangeDetails> NewAccountAsync(
        this Lender lender, Caller investor, IntentId intent, string account) =>
        new(intent, account, "nine goats under the tree", await lender.Gate.SecondFactorAsync(investor));
}
