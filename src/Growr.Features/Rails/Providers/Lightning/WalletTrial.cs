using System.Security.Cryptography;
using System.Text.Json;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>Tries each call that the node needs and that moves no money. It leaves a few unpaid invoices.</summary>
internal sealed class WalletTrial(NwcClient client, string network, string mark, TimeProvider clock)
{
    /// <exception cref="RefusedError">The wallet cannot be used.</exception>
    public async Task<WalletTraits> RunAsync(bool isToPay, CancellationToken stop)
    {
        var schemes = await client.EncryptionsAsync(stop) ?? throw new RefusedError(NwcAnswer.Silence.Refusal);
        client.Traits = new(NeedsNip04: !schemes.Contains(NwcClient.Nip44Name));
        if (client.Traits.NeedsNip04 && !schemes.Contains(NwcClient.Nip04Name))
            throw Unfit("This wallet encrypts with neither NIP-44 nor NIP-04. Connect another.");
        await RequireUnsharedAsync(stop);
        var invoice = (await InvoiceAsync(mark, null, stop)).OrThrow();
        var found = await AskAsync(NwcClient.LookUpInvoice, new { payment_hash = invoice.Hash }, isToPay, stop);
        if (isToPay)
            await RequirePayingAsync(found, stop);
        return client.Traits with
        {
            NotFound = found.Error is null ? await NotFoundAsync(isToPay, stop) : NwcAnswer.NotFound,
            Gifts = await GiftFormAsync(stop),
            TellsBalance = LightningWallet.BalanceMsatIn(
                await AskAsync(NwcClient.GetBalance, new { }, isNeeded: true, stop)) is not null,
        };
    }

    // Two connections to one wallet have nothing in common but their list.
    // LIMIT: this sees only the wallet's 20 newest invoices of 30 days, on Coinos only paid ones, and on Primal none.
    private async Task RequireUnsharedAsync(CancellationToken stop)
    {
        var from = (clock.GetUtcNow() - SharedWithin).ToUnixTimeSeconds();
        var listed = await client.AskAsync(NwcClient.ListTransactions,
            new { from, limit = WalletReader.PageEntriesMax, unpaid = true, type = "incoming" }, stop);
        var newest = (WalletEntry.PageOf(listed) ?? throw new RefusedError(listed.Refusal))
            .Where(one => one.IsIn).Select(one => one.Description).Where(InvoiceChecks.IsMark).ToList();
        if (newest.Count > 0 && !newest.Contains(mark))
            throw Unfit("Another organization uses this Lightning wallet. Connect a wallet of your own.");
    }

    private async Task RequirePayingAsync(NwcAnswer lookUp, CancellationToken stop)
    {
        if ((lookUp.Error is null ? await LightningWallet.FeeFaultAsync(client, stop) : lookUp.Refusal) is { } fault)
            throw new RefusedError(fault);
        // A connection that may pay need not be allowed to ask this.
        var info = await client.AskAsync(NwcClient.GetInfo, new { }, stop);
        if (info.Result.Field("methods") is { ValueKind: JsonValueKind.Array } methods
            && methods.EnumerateArray().All(one => $"{one}" != NwcClient.PayInvoice))
            throw Unfit(NwcAdvice.NotAllowed);
    }

    // LNbits answers INTERNAL.
    private async Task<string> NotFoundAsync(bool isNeeded, CancellationToken stop)
    {
        var unknown = new { payment_hash = RandomNumberGenerator.GetHexString(64, lowercase: true) };
        var answer = await AskAsync(NwcClient.LookUpInvoice, unknown, isNeeded, stop);
        return answer is { IsTransient: false, Error: { } code } ? code : NwcAnswer.NotFound;
    }

    private async Task<GiftForm> GiftFormAsync(CancellationToken stop)
    {
        foreach (var form in (GiftForm[])[GiftForm.HashAlone, GiftForm.HashAndText])
            if (await InvoiceAsync(nameof(Growr), form, stop) is Answer<Bolt11>.Granted)
                return form;
        return GiftForm.None;
    }

    private async Task<Answer<Bolt11>> InvoiceAsync(string text, GiftForm? form, CancellationToken stop)
    {
        var wish = new InvoiceWish(TrialSat, 2 * InvoiceChecks.ClockSkewMax, text, form);
        var answer = await AskAsync(NwcClient.MakeInvoice, wish.Request(), isNeeded: true, stop);
        return wish.Read(answer, network, clock.GetUtcNow());
    }

    // A transient fault must not be stored as something that the wallet cannot do.
    private async Task<NwcAnswer> AskAsync(string method, object parameters, bool isNeeded, CancellationToken stop)
    {
        var answer = await client.AskAsync(method, parameters, stop);
        return isNeeded && answer.IsTransient ? throw new RefusedError(answer.Refusal) : answer;
    }

    private static RefusedError Unfit(string why) => RefusedError.Invalid("settings", why);

    private const int TrialSat = 1000;
    private static readonly TimeSpan SharedWithin = TimeSpan.FromDays(30);
}
