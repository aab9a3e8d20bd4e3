namespace Growr.Node.Running;

/// <summary>Something the person at the terminal can mend: one line that says what happened and what to do.</summary>
public sealed class UserError(string message, int exitCode = UserError.Failure) : Exception(message)
{
    /// <summary>A signal ended the command before its work was done. For SIGTERM, it becomes 143.</summary>
    public const int Stopped = 130;

    /// <summary>The command did not succeed.</summary>
    public const int Failure = 1;

    /// <summary>The command was not understood.</summary>
    public const int Usage = 2;

    public int ExitCode { get; } = exitCode;

    /// <summary>Whether its cause can end by itself, as a failover does.</summary>
    public bool MayPass { get; init; }
}
