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

    private BackupSet _listed = new(node, new Dictionary<string, long>());

    /// <summary>True until the first listing, unless this process has joined a cluster that was running.</summary>
    public bool IsStart { get; set; } = true;

    public bool HasLostAll => _listed.All is [] && State.History.Lost is not [];

    /// <summary>Whether the place has files of other nodes, and none of this one.</summary>
    public bool HasOnlyOtherNodes { get; private set; }

    public string Node => node;

    /// <summary>The state after the last listing.</summary>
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
        BackupName backup, BackupName? full, Stream archive, Stream keys, Action<string> tell, CancellationToken stop)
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
        await SendAsync(backup.Archive, archive, tell, stop);
        await CompareAsync(await SendAsync(backup.Keys, keys, tell, stop));
        return backup;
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
        string name, Stream file, Action<string> tell, CancellationToken stop)
    {
        var length = file.Length;
        await place.PutAsync(name, file, sent => tell($"Sent {sent * 100 / length} % of {name}."), stop);
        var files = await place.ListAsync(stop);
        if (files.GetValueOrDefault(name) == length) return files;
        // A lock may keep the rest, which must not count as a backup.
        await change(state => state with { History = state.History.GivingUp(name, length) });
        await DeleteAsync([name], stop);
        throw new UserError($"{place.Name} has accepted {name}, but has not kept all of it. Check its free space.");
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
