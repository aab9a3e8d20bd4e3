using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Remote;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Remote;

/// <summary>The investor's evidence: every differing statement and every contract. Nothing is removed.</summary>
internal sealed class RemotePapers(AccountsStore store, RemoteIntents intents, TimeProvider clock)
{
    /// <summary>How much one lender can make this node store for one investor in a day.</summary>
    public const long CharsPerDayMax = 16 << 20;

    /// <returns>False if the lender has sent too much today.</returns>
    public Task<bool> KeepAsync(RemoteDeal deal, StatementFacts facts, string statement) =>
        KeepAsync(deal, isContract: false, facts.Digest, intents.Seal(deal.Id, statement));

    /// <summary>Takes the place of the same contract with fewer signatures.</summary>
    /// <returns>False if the lender has sent too much today.</returns>
    public Task<bool> KeepAsync(RemoteDeal deal, string hash, RemoteContract contract) =>
        KeepAsync(deal, isContract: true, hash, intents.Seal(deal.Id, contract));

    /// <summary>Whether the lender has used half of what it may send in a day.</summary>
    public async Task<bool> IsHalfFullAsync(RemoteDeal deal) =>
        await store.DoAsync(db => CharsOfDayAsync(db, deal)) > CharsPerDayMax / 2;

    /// <summary>When a statement was first kept.</summary>
    public Task<DateTimeOffset?> KeptAtAsync(RemoteDeal deal, StatementFacts facts) =>
        store.DoAsync(async db => (await db.RemotePapers.FindAsync(deal.Id, false, facts.Digest))?.At);

    public Task<string?> TextAsync(RemoteDeal deal, string? digest) =>
        FindAsync<string>(deal, isContract: false, digest);

    public async Task<Statement?> StatementAsync(RemoteDeal deal, StatementFacts? facts) =>
        await TextAsync(deal, facts?.Digest) is { } text ? Statement.ReadStored(text) : null;

    /// <summary>The statements in the project's currency that had come by a time, newest first.</summary>
    public async IAsyncEnumerable<Statement> StatementsAsync(RemoteDeal deal, DateTimeOffset until)
    {
        var kept = (await ListAsync(deal, isContract: false)).Where(one => one.Value <= until);
        foreach (var moment in kept.GroupBy(one => one.Value, one => one.Key).OrderByDescending(same => same.Key))
        {
            var some = new List<Statement>();
            foreach (var digest in moment)
                some.Add(Statement.ReadStored((await TextAsync(deal, digest))!));
            foreach (var one in some.Where(one => one.Currency.Code == deal.Row.Currency)
                .OrderByDescending(one => (one.IssuedAtSeconds, one.Version, one.Returns?.On)))
                yield return one;
        }
    }

    public Task<RemoteContract?> ContractAsync(RemoteDeal deal, string? hash) =>
        FindAsync<RemoteContract>(deal, isContract: true, hash);

    /// <summary>When each statement or each contract first came, by its hash.</summary>
    public Task<Dictionary<string, DateTimeOffset>> ListAsync(RemoteDeal deal, bool isContract) =>
        store.DoAsync(db => db.RemotePapers.Where(row => row.IntentId == deal.Id && row.IsContract == isContract)
            .Select(row => new { row.Hash, row.At }).ToDictionaryAsync(one => one.Hash, one => one.At));

    private async Task<T?> FindAsync<T>(RemoteDeal deal, bool isContract, string? hash) where T : class =>
        hash is not null
        && await store.DoAsync(async db => await db.RemotePapers.FindAsync(deal.Id, isContract, hash)) is { } row
            ? intents.Open<T>(deal.Id, row.Box)
            : null;

    private Task<bool> KeepAsync(RemoteDeal deal, bool isContract, string hash, string box) => store.DoAsync(async db =>
    {
        if (await db.RemotePapers.FindAsync(deal.Id, isContract, hash) is { } known)
        {
            known.Box = isContract ? box : known.Box;
            return true;
        }
        var (now, chars) = (clock.GetUtcNow(), Math.Max(box.Length, CharsMin));
        if (await CharsOfDayAsync(db, deal) + chars > CharsPerDayMax)
            return false;
        db.RemotePapers.Add(
            new() { IntentId = deal.Id, IsContract = isContract, Hash = hash, At = now, Chars = chars, Box = box });
        return true;
    });

    private Task<long> CharsOfDayAsync(AccountsDb db, RemoteDeal deal)
    {
        var since = clock.GetUtcNow().AddDays(-1);
        var today =
            from intent in db.RemoteIntents
            where intent.HolderId == deal.Row.HolderId && intent.OrganizationDid == deal.OrganizationDid
            join paper in db.RemotePapers on intent.Id equals paper.IntentId
            where paper.At > since
            select paper.Chars;
        return today.SumAsync();
    }

    // Each statement also costs an event, so small ones are limited to a thousand a day.
    private const int CharsMin = 16 << 10;
}
