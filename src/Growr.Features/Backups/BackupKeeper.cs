using System.Security.Cryptography;
using Growr.Features.Backups.Places;

namespace Growr.Features.Backups;

/// <summary>
/// Does in a place what the <see cref="BackupHistory"/> decides. Each intention is stored before it is carried out, so
/// after a crash the node neither disowns a file that it wrote nor misses one that it deleted.
/// </summary>
/// <param name="place">Where the backups are.</param>
/// <param name="node">The node as their names have it.</param>
/// <param name="clock">The node's clock.</param>
/// <param name="change">Changes the stored state, and returns it.</param>
internal sealed class BackupKeeper(
    IBackupPlace place, string node, TimeProvider clock, Func<Func<BackupState, BackupState>, Task<BackupState>> change)
{
    // A lock refuses hundreds of young files every hour. The oldest are tried first, and expired ones always.
    private const int RefusalsMax = 20;

    // Reading back must not delay the next backup. The file that passes this size is the last one of a run.
    private const long ReadBytesMax = 256_000_000;

    private BackupSet _listed = new(node, new Dictionary<string, long>());

    /// <summary>True until the first listing, unless this process has joined a cluster that was running.</summary>
    public bool IsStart { get; set; } = true;

    public bool HasLostAll => _listed.All is [] && State.History.Lost is not [];

    /// <summary>Whether the place has files of other nodes, and none of this one.</summary>
    public bool HasOnlyOtherNodes { get; private set; }

    public string Node => node;

    /// <summary>The state after the last listing or reading.</summary>
    public BackupState State { get; private set; } = new();

    public Task<BackupState> ChangeStateAsync(Func<BackupState, BackupState> changed) => change(changed);

    public async Task CompareAsync(CancellationToken stop) => await CompareAsync(await place.ListAsync(stop));

    public async Task CompareAsync(IReadOnlyDictionary<string, long> files)
    {
        _listed = new(node, files);
        HasOnlyOtherNodes = _listed.All is [] && files.Keys.Any(file => BackupName.Parse(file) is not null);
        State = await change(state => state with
        {
            History = state.History.ComparedWith(_listed, clock.GetUtcNow(), IsStart),
            Kept = [.. state.History.OwnIn(_listed).Describe()],
        });
        IsStart = false;
    }

    public BackupName? FullToContinue(string series) =>
        State.History.FullToContinue(_listed, series, clock.GetUtcNow());

    public async Task DeleteDraftsAsync(CancellationToken stop) =>
        await DeleteAsync(State.History.DraftsIn(_listed), stop);

    /// <summary>Numbers a backup, which is differential if it has a full one, and sends its two files.</summary>
    public async Task<BackupName> StoreAsync(
        BackupName backup, BackupName? full, Stream archive, Stream keys, bool readsBack, Action<string> tell,
        CancellationToken stop)
    {
        // Writing the archive may have taken minutes.
        await CompareAsync(stop);
        await change(state =>
        {
            if (full is not null && full != state.History.FullToContinue(_listed, backup.Series, full.At))
                throw new UserError($"The backups in {place.Name} have changed meanwhile. The next one is a full one.");
            backup = state.History.Numbered(backup, _listed, full);
            return state with { History = state.History.Claiming(backup) };
        });
        // An archive counts only once its keys have followed.
        await SendAsync(backup.Archive, archive, readsBack, tell, stop);
        await CompareAsync(await SendAsync(backup.Keys, keys, readsBack, tell, stop));
        return backup;
    }

    /// <summary>Compares the files that are due with their hashes. An altered one then counts as lost.</summary>
    public Task ReadBackDueAsync(CancellationToken stop) => ReadBackAsync(
        State.History.ReadableIn(_listed).Where(file => file.Value.IsDue(clock.GetUtcNow())), ReadBytesMax, stop);

    /// <summary>Compares the files that a restore would take now, once a week.</summary>
    /// <param name="isRequested">Compares them sooner, and also those that were found altered.</param>
    /// <param name="stop">Ends the downloads.</param>
    public Task ReadBackNewestAsync(bool isRequested, CancellationToken stop)
    {
        string?[] names = State.Kept is [var newest, ..]
            ? [newest.Name, newest.Needs, BackupName.Parse(newest.Name)!.Keys]
            : [];
        var now = clock.GetUtcNow();
        var files = State.History.ReadableIn(_listed).Where(file => (isRequested && file.Value.IsAltered)
            || (names.Contains(file.Key) && file.Value.IsDueInNewest(now, isRequested))).ToList();
        return files is [] ? Task.CompletedTask : ReadBackAsync(files, long.MaxValue, stop);
    }

    /// <exception cref="UserError">The place refuses to delete an expired file.</exception>
    public async Task ThinAsync(CancellationToken stop)
    {
        var surplus = State.History.SurplusIn(_listed, clock.GetUtcNow());
        await change(state => state with { History = state.History.Releasing(surplus), Undeleted = null });
        if (surplus is []) return;
        var refused = await DeleteAsync(surplus, stop);
        await CompareAsync(stop);
        if (refused is not [var (file, reason), ..]) return;
        var refusal = $"{place.Name} refuses to delete {file}: {reason.TrimEnd('.')}.";
        if (IsExpired(file))
            throw new UserError($"{refusal} Allow deleting, and lock files for less than 30 days.");
        await change(state => state with { Undeleted = $"{refusal} This is normal under a lock." });
    }

    private async Task<Dictionary<string, long>> SendAsync(
        string name, Stream file, bool readsBack, Action<string> tell, CancellationToken stop)
    {
        var length = file.Length;
        var sha256 = Convert.ToHexStringLower(await SHA256.HashDataAsync(file, stop));
        var hash = new FileHash(length, sha256, clock.GetUtcNow()) { IsUnread = readsBack };
        file.Position = 0;
        await change(state => state with { History = state.History.With([new(name, hash)]) });
        if (place.SendsInParts(length)) await AbortUploadsAsync(stop);
        await place.PutAsync(name, file, sent => tell($"Sent {sent * 100 / length} % of {name}."), stop);
        var files = await place.ListAsync(stop);
        var isWhole = files.GetValueOrDefault(name) == length;
        if (isWhole && readsBack) hash = (await ReadAsync([new(name, hash)], length, stop))[name];
        if (isWhole && !hash.IsAltered) return files;
        // A lock may keep the file, which must not count as a backup.
        await change(state => state with { History = state.History.GivingUp(name, length) });
        await DeleteAsync([name], stop);
        throw new UserError(isWhole
            ? $"{place.Name} has accepted {name}, but gives back other content. Check its disk, or use another place."
            : $"{place.Name} has accepted {name}, but has not kept all of it. Check its free space.");
    }

    private async Task AbortUploadsAsync(CancellationToken stop)
    {
        var history = State.History;
        var reason = await place.AbortUploadsAsync(
            $"growr-{node}-", file => BackupName.Parse(file) is { } backup && history.HasNoOtherWriter(backup), stop);
        var note = reason is null ? null : $"{place.Name} refuses to remove the parts of interrupted uploads, which "
            + $"take space: {reason.TrimEnd('.')}. Allow the key to list and abort multipart uploads.";
        await change(state => state with { Unaborted = note });
    }

    private async Task ReadBackAsync(
        IEnumerable<KeyValuePair<string, FileHash>> files, long bytesMax, CancellationToken stop)
    {
        var before = State.History.Hashes;
        var read = await ReadAsync(files, bytesMax, stop);
        if (read.Any(file => file.Value.IsAltered != before[file.Key].IsAltered)) await CompareAsync(stop);
    }

    /// <summary>Reads files back, and stores what was found. A key that may only write must not stop backups.
    /// </summary>
    private async Task<Dictionary<string, FileHash>> ReadAsync(
        IEnumerable<KeyValuePair<string, FileHash>> files, long bytesMax, CancellationToken stop)
    {
        var read = new Dictionary<string, FileHash>();
        string? unread = null;
        foreach (var (name, hash) in files)
        {
            try { read[name] = hash.ReadAs(await place.HashAsync(name, hash.Bytes, stop), clock.GetUtcNow()); }
            catch (UserError fault)
            {
                // It stays due, but behind the others.
                read[name] = hash with { IsUnread = true, TriedAt = clock.GetUtcNow() };
                unread = $"{name} could not be read back, so damage to it would go unnoticed. {fault.Message}";
            }
            if (unread is not null || read.Values.Sum(one => one.Bytes) >= bytesMax) break;
        }
        State = await change(state => state with { History = state.History.With(read), Unread = unread });
        return read;
    }

    /// <returns>The refusals, with the oldest file first.</returns>
    private async Task<List<(string File, string Reason)>> DeleteAsync(IEnumerable<string> files,
        CancellationToken stop)
    {
        var refused = new List<(string, string)>();
        foreach (var file in files.OrderBy(file => BackupName.Parse(file)!.At))
            if ((refused.Count < RefusalsMax || IsExpired(file)) && await place.DeleteAsync(file, stop) is { } reason)
                refused.Add((file, reason));
        return refused;
    }

    private bool IsExpired(string file) => clock.GetUtcNow() - BackupName.Parse(file)!.At >= BackupSet.KeysLifetime;
}
