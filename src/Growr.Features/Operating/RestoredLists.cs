using Growr.Node.Custody;

namespace Growr.Features.Operating;

/// <summary>A restore leaves lists of work among the keys, which the members of a cluster share.</summary>
internal static class RestoredLists
{
    /// <summary>Repeats each entry of a list. What is refused stays on it for the next start.</summary>
    public static async Task WorkOffAsync<T>(
        this ICustody keys, string name, IReadOnlyList<T> listed, Func<T, Task> repeat, Action<T, RefusedError> warn)
    {
        if (listed is []) return;
        var left = new List<T>();
        foreach (var entry in listed)
            try { await repeat(entry); }
            catch (RefusedError refused)
            {
                left.Add(entry);
                warn(entry, refused);
            }
        keys.Change(change =>
        {
            if (left is []) change.Destroy(name);
            else change.Write(name, left);
            return left;
        });
    }
}
