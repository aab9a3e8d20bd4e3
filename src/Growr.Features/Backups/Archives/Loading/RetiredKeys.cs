using System.Text.Json;
using Growr.Features.Accounts;
using Growr.Features.Operating;
using Growr.Node.Custody;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// Restores an archive although an organization has rotated its data key since, and the copies of the old key have
/// expired. Only what that key has encrypted is lost: accounts get placeholders, and other such rows are dropped.
/// </summary>
internal sealed class RetiredKeys(NodeKeys keys, BackupNote note, Progress progress)
{
    private const string NoName = "?";

    private readonly HashSet<string> _retired = [.. keys.RetiredOf(note)];

    public IEnumerable<ArchivePart> Over(IEnumerable<ArchivePart> parts) => _retired.Count == 0 ? parts : Clean(parts);

    private IEnumerable<ArchivePart> Clean(IEnumerable<ArchivePart> parts)
    {
        using var secret = keys.OpenSecret();
        var accounts = new AccountKeys(secret, new KeyRing(secret, keys));
        var names = new Dictionary<string, string>();
        foreach (var part in parts)
        {
            if (part.Name == OrganizationFile.FileName && !note.IsDamaged)
                names = OrganizationFile.Parse(part.Content).ToDictionary(owner => owner.Id.Value, owner => owner.Name);
            if (part.IsHistory || RowBatch.In(part) is not { } batch) yield return part;
            else if (batch.Table == "users")
                yield return batch.PartWith(batch.Rows.Select(row => WithPlaceholders(batch, row, accounts)));
            else yield return batch.PartWith(batch.Rows.Where(row => !row.Any(value => IsLost(batch, value))));
        }
        names[RowBatch.Node] = "the node's operators and investors";
        foreach (var owner in _retired.Select(key => key.Split('/')[0]).Distinct())
            progress.Warn($"The data key of {Printable.Text(names.GetValueOrDefault(owner, owner))} was changed after "
                + "this backup. Their names, contacts, profiles, authenticators, notes and requests to join can no "
                + "longer be read, and must be entered again. Money, books and credit records are whole. If you still "
                + "have keys from before the change, restore with those. Otherwise, an organization that got "
                + "automatic copies must also set them up again.");
    }

    private object?[] WithPlaceholders(RowBatch users, object?[] row, AccountKeys accounts)
    {
        var account = new SealedName(users.Owner, $"{users[row, "Id"]}", []);
        var contact = users[row, "Type"] is "BORROWER" or "ORIGINATOR_AGENT"
            ? UserAccounts.LostPhone
            : UserAccounts.LostEmail;
        return [.. row.Zip(users.Columns, (value, column) => !IsLost(users, value) ? value : column switch
        {
            "Name" => Sealed("name", NoName),
            "Contact" => Sealed("contact", contact),
            _ => null,
        })];

        byte[] Sealed(string field, string text) =>
            accounts.Seal(account, field, users[row, "Status"] is "ERASED" ? "" : text);
    }

    private bool IsLost(RowBatch batch, object? value)
    {
        try { return value is byte[] box && _retired.Contains($"{batch.Owner}/{AccountKeys.KeyOf(box)}"); }
        // The check of the content reports a damaged box.
        catch (JsonException) { return false; }
    }
}
