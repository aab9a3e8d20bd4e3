using System.CommandLine;
using System.Globalization;
using Growr.Features.Backups;
using Growr.Features.Backups.Age;
using Growr.Features.Backups.Places;
using Growr.Node.Running;

namespace Growr.Host.Backup.Scheduled;

/// <summary>The options of <c>growr run</c> for automatic backups.</summary>
internal sealed class BackupOptions
{
    private readonly Option<string?> _to = new("--backup-to")
    {
        Description = "Make encrypted backups in this folder, or in the S3 bucket https://HOST/BUCKET with the keys in "
            + $"{PlaceArgument.AccessKeyVariable} and {PlaceArgument.SecretKeyVariable}. A node that other machines "
            + "can use does not start without it.",
        HelpName = "DIR_OR_URL",
    };
    private readonly Option<string?> _every = new("--backup-every")
    {
        Description = "With --backup-to: the time between backups, from 1m to 7d, such as 15m or 6h. By default 1h.",
        HelpName = "TIME",
    };
    private readonly Option<string?> _recipient = new("--backup-recipient")
    {
        Description = "With --backup-to: a public key of age-keygen, instead of a recovery key from the pages.",
        HelpName = "KEY",
    };
    private readonly Option<string?> _resolved = new("--resolve-backup-alert")
    {
        Description = "With --backup-to: resolve the alert with this ID from the log, as the page Backups does.",
        HelpName = "ID",
    };
    private readonly Option<bool> _required = new("--require-backups")
    {
        Description = "Other machines use this node through a tunnel or proxy that no other option names. So it "
            + "needs backups, although it listens only on loopback.",
    };

    private Option<string?>[] All => [_to, _every, _recipient, _resolved];

    public void AddTo(Command command) => Array.ForEach<Option>([.. All, _required], command.Options.Add);

    /// <summary>It does not contact the place, because a node must start while its backups fail.</summary>
    /// <exception cref="UserError">An option is wrong, or a public node has no place.</exception>
    public BackupSettings Read(ParseResult arguments, string dataFolder, bool isPublic)
    {
        var isRequired = isPublic || arguments.GetValue(_required);
        if (isRequired && arguments.GetValue(_to) is null)
            throw Wrong("A node that other machines can use does not start without backups. Name a folder on another "
                + "disk, or a bucket, with --backup-to or GROWR_BACKUP_TO.");
        if (arguments.GetValue(_to) is not { } to)
            return Array.Find(All, option => arguments.GetValue(option) is not null) is { } alone
                ? throw Wrong($"{alone.Name} needs --backup-to. Add it.")
                : new BackupSettings(null);
        var usual = new BackupSettings(PlaceArgument.Parse(to));
        if (usual.Place is FolderPlace folder && IsInside(folder.Name, dataFolder))
            throw Wrong("--backup-to is inside the data folder, and would be lost with it. Choose another disk.");
        return usual with
        {
            IsRequired = isRequired,
            Every = arguments.GetValue(_every) is { } every ? Interval(every) : usual.Every,
            ResolvedAlert = arguments.GetValue(_resolved),
            Recipient = arguments.GetValue(_recipient) is not { } key ? null : AgeRecipient.Parse(key)
                ?? throw Wrong("--backup-recipient is not a public key of age. Copy the line that begins with age1."),
        };
    }

    private static TimeSpan Interval(string text) =>
        text is [.. var digits, var unit] && ushort.TryParse(digits, CultureInfo.InvariantCulture, out var count)
        && TimeSpan.FromMinutes(count * unit switch { 'm' => 1, 'h' => 60, 'd' => 24 * 60, _ => 0 })
            is { TotalMinutes: >= 1, TotalDays: <= 7 } interval
            ? interval
            : throw Wrong($"--backup-every cannot be \"{text}\". Write a time from 1m to 7d, such as 15m, 6h or 1d.");

    private static bool IsInside(string path, string folder) => Path.GetRelativePath(folder, path) is var way
        && !Path.IsPathRooted(way) && way.Split(Path.DirectorySeparatorChar)[0] != "..";

    private static UserError Wrong(string message) => new(message, UserError.Usage);
}
