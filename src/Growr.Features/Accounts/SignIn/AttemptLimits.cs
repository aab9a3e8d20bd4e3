using System.Collections.Concurrent;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>Keeps the locks of all doors. The rules are those of <see cref="SecretLock"/>.</summary>
internal sealed class AttemptLimits(AccountsStore store, TimeProvider clock)
{
    // LIMIT: one IP range can create 400,000 small rows a day, which expire by themselves.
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
    public Task<Answer<T>> GuessAsync<T>(
        string door, LockPolicy policy, Func<Task<Answer<T>?>> guess, Refusal? wrong = null) =>
        GuessAsync([door], policy, _ => guess(), _ => [door], wrong);

    /// <summary>
    /// The same for a secret that is tried on several accounts. A wrong one counts at every door, and a right one
    /// resets only the doors that it opens. A refusal is that of the door with the most tries left.
    /// </summary>
    /// <param name="doors">At least one.</param>
    /// <param name="policy">Their rules.</param>
    /// <param name="guess">Gets the doors that are not locked, and must try only those.</param>
    /// <param name="opened">The doors at which the secret was right.</param>
    /// <param name="wrong">Replaces the policy's words for a wrong secret.</param>
    public async Task<Answer<T>> GuessAsync<T>(
        IEnumerable<string> doors, LockPolicy policy, Func<ICollection<string>, Task<Answer<T>?>> guess,
        Func<T, IEnumerable<string>> opened, Refusal? wrong = null)
    {
        var charged = new Dictionary<string, SecretLock>();
        var all = doors.ToList();
        var earlier = all is [_] ? [] : await store.DoAsync(db =>
            db.Locks.AsNoTracking().Where(row => all.Contains(row.Door)).ToListAsync());
        Answer<T>? answer = null;
        try
        {
            foreach (var door in all)
            {
                var tried = await TryAsync(door, policy);
                if (tried is Answer<SecretLock>.Refused locked) answer = locked.Refusal;
                else charged[door] = tried.OrThrow();
            }
            if (charged.Count > 0) answer = await guess(charged.Keys);
        }
        catch
        {
            foreach (var door in charged.Keys) await GiveBackAsync(door, policy);
            throw;
        }
        var now = clock.GetUtcNow();
        if (answer is null)
            return wrong ?? charged.Values.MinBy(one => (one.IsShut(now), one.Tries, one.Until))!.Wrong(policy, now);
        List<string> right = answer is Answer<T>.Granted granted ? [.. opened(granted.Value)] : [];
        foreach (var door in charged.Keys)
            await (right.Contains(door) ? ForgiveAsync(door)
                : GiveBackAsync(door, policy, earlier.Find(row => row.Door == door)));
        return answer;
    }

    /// <summary>
    /// Makes something of which only so many may be made, such as messages with codes. What was refused, or could not
    /// be stored, does not count.
    /// </summary>
    public Task<Answer<T>> CountAsync<T>(string door, LockPolicy policy, Func<Task<Answer<T>>> make) =>
        _turns.RunAsync([door], async () =>
    {
        // A repeat comes here when its code was used or replaced. It must not make that code valid again.
        if (RepeatedCommand.IsRunning) return RepeatedCommand.AlreadyDone;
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
    public async Task GiveBackAsync(string door, LockPolicy policy, LockRow? earlier = null)
    {
        try
        {
            await store.DoAsync(async db =>
            {
                if (await db.Locks.FindAsync(door) is not { } row) return false;
                var before = new SecretLock(row.Tries, row.Locks, row.ShutUntil).GiveBack(policy);
                (row.Tries, row.Locks, row.ShutUntil) = (before.Tries, before.Locks, before.Until);
                // Daily sign-ins at one lender must not keep old typing errors alive at another.
                if (earlier?.Version + 1 == row.Version) row.ForgottenAt = earlier!.ForgottenAt;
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
