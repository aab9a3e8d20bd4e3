using System.Collections.Concurrent;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>Keeps the locks of all doors. The rules are those of <see cref="SecretLock"/>.</summary>
internal sealed class AttemptLimits(AccountsStore store, TimeProvider clock)
{
    private readonly KeyedLock _turns = new();

    // Tries to be given back that could not be stored.
    private readonly ConcurrentDictionary<string, int> _owed = new();

    /// <summary>
    /// Lets somebody try a secret. The try is charged before the secret is looked at, so that tries made at the same
    /// moment all count, and forgiven when it was right. When it came to anything else than right or wrong, such as a
    /// fault of the node, it does not count.
    /// </summary>
    /// <param name="door">Which.</param>
    /// <param name="policy">Its rules.</param>
    /// <param name="guess">Looks at the secret: null says that it was wrong.</param>
    /// <param name="wrong">What is said of a wrong one; null for the words of the policy, which say how many tries are
    /// left.</param>
    public async Task<Answer<T>> GuessAsync<T>(
        string door, LockPolicy policy, Func<Task<Answer<T>?>> guess, Refusal? wrong = null)
    {
        var tried = await TryAsync(door, policy);
        if (tried is not Answer<SecretLock>.Granted charged) return ((Answer<SecretLock>.Refused)tried).Refusal;
        Answer<T>? answer;
        try { answer = await guess(); }
        catch
        {
            await GiveBackAsync(door, policy);
            throw;
        }
        if (answer is null) return wrong ?? charged.Value.Wrong(policy, clock.GetUtcNow());
        if (answer is Answer<T>.Granted) await ForgiveAsync(door);
        else await GiveBackAsync(door, policy);
        return answer;
    }

    /// <summary>
    /// Makes something of which only so many may be made, such as messages with codes. What was refused, or could not
    /// be stored, does not count.
    /// </summary>
    public Task<Answer<T>> CountAsync<T>(string door, LockPolicy policy, Func<Task<Answer<T>>> make) =>
        _turns.RunAsync([door], async () =>
    {
        if (await LookAsync(door, policy) is { } often) return often;
        var made = await make();
        if (made is Answer<T>.Granted) await TryAsync(door, policy);
        return made;
    });

    /// <summary>Charges a try before it is made.</summary>
    /// <returns>The lock as it then is, or the refusal of a door that is shut.</returns>
    public async Task<Answer<SecretLock>> TryAsync(string door, LockPolicy policy)
    {
        var owed = _owed.GetValueOrDefault(door);
        var tried = await TryAsync(door, policy, owed);
        if (owed > 0) _owed.TryRemove(door, out _);
        return tried;
    }

    private Task<Answer<SecretLock>> TryAsync(string door, LockPolicy policy, int owed) =>
        store.DoAsync<Answer<SecretLock>>(async db =>
    {
        var now = clock.GetUtcNow();
        var row = await db.Locks.FindAsync(door);
        var before = row is null || now >= row.ForgottenAt
            ? SecretLock.Open
            : new SecretLock(row.Tries, row.Locks, row.ShutUntil);
        for (var i = 0; i < owed; i++) before = before.GiveBack(policy);
        if (before.RefusalAt(policy, now) is { } refusal) return refusal;
        if (row is null)
        {
            db.AtStoring(() => db.Locks.Where(old => old.ForgottenAt <= now).ExecuteDeleteAsync());
            db.Locks.Add(row = new LockRow { Door = door });
        }
        var charged = before.Charge(policy, now);
        (row.Tries, row.Locks, row.ShutUntil, row.ForgottenAt) =
            (charged.Tries, charged.Locks, charged.Until, now + policy.WaitMax + policy.WaitMax);
        row.Version++;
        return charged;
    });

    /// <summary>The refusal of a door that is shut, without a try; null for one that is open.</summary>
    public Task<Refusal?> LookAsync(string door, LockPolicy policy) => store.DoAsync(async db =>
        await db.Locks.AsNoTracking().SingleOrDefaultAsync(row => row.Door == door) is { } row
            ? new SecretLock(row.Tries, row.Locks, row.ShutUntil).RefusalAt(policy, clock.GetUtcNow())
            : null);

    /// <summary>The try came to nothing by no fault of who made it: it does not count.</summary>
    public async Task GiveBackAsync(string door, LockPolicy policy)
    {
        try
        {
            await store.DoAsync(async db =>
            {
                if (await db.Locks.FindAsync(door) is not { } row) return false;
                var before = new SecretLock(row.Tries, row.Locks, row.ShutUntil).GiveBack(policy);
                (row.Tries, row.Locks, row.ShutUntil) = (before.Tries, before.Locks, before.Until);
                row.Version++;
                return true;
            });
        }
        // The next try takes it into account.
        catch (StorageException) { _owed.AddOrUpdate(door, 1, (_, owed) => owed + 1); }
    }

    /// <summary>The try was right: the door has a clean slate, for all networks.</summary>
    public Task ForgiveAsync(string door) => store.ChangeAsync(db => LocksOf(db, door).ExecuteDeleteAsync());

    /// <summary>The lock of a door, and those it has for single networks, whose names begin with its own.</summary>
    internal static IQueryable<LockRow> LocksOf(AccountsDb db, string door)
    {
        // Names are hex digits: 'g' comes after all that go on from this one.
        var end = $"{door}g";
        return db.Locks.Where(row => string.Compare(row.Door, door) >= 0 && string.Compare(row.Door, end) < 0);
    }
}
