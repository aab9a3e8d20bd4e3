using System.Collections.Immutable;

namespace Growr.Features.Core.Work;

/// <summary>What an organization's admins must repeat, because the node was restored from a backup.</summary>
/// <param name="Since">The organization's last audit entry in the backup. Whatever is lost came later.</param>
/// <param name="Open">The tasks that no admin has finished yet, in the order in which to do them.</param>
internal sealed record RestoreChecklist(DateTimeOffset Since, ImmutableArray<RestoreTask> Open)
{
    /// <summary>Each open task has a mark below this one.</summary>
    public static readonly Mark<DateTimeOffset> Marks = Mark.Instant("checklist:");

    /// <summary>The tasks that every restore opens. An arrival from a copy also opens the task about the host.
    /// </summary>
    public static IEnumerable<RestoreTask> Usual => Enum.GetValues<RestoreTask>().Except([RestoreTask.Host]);

    public static Mark<DateTimeOffset> MarkOf(RestoreTask task) => Marks.Below($"{task}");
}

/// <summary>A kind of change that a restore can lose.</summary>
internal enum RestoreTask
{
    /// <summary>
    /// After a move: replace the providers' secrets, set up copies and delete the former host's, and tell members,
    /// partners, witnesses and funds. Payouts wait for it.
    /// </summary>
    Host,

    /// <summary>Block or remove people again, and reset the PINs and passwords that were changed.</summary>
    Access,

    /// <summary>Revoke API keys and renew the secrets of webhooks again, and restart the webhooks.</summary>
    Integrations,

    /// <summary>Revoke or suspend credentials again.</summary>
    Credentials,

    /// <summary>Enter lost loans, payments and exchange rates again.</summary>
    Entries,

    /// <summary>Erase people again.</summary>
    Erasures,

    /// <summary>Close months again.</summary>
    Months,

    /// <summary>Ask investors to repeat their lost steps.</summary>
    Investors,
}
