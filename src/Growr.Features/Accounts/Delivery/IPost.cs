namespace Growr.Features.Accounts.Delivery;

/// <summary>One way to people: a mail server, or a gateway of text messages.</summary>
internal interface IPost : IDisposable
{
    Channel Channel { get; }

    /// <summary>Hands a letter over; whoever takes it may still lose it.</summary>
    /// <param name="to">An address or a number, as the channel has it.</param>
    /// <param name="letter">What is said.</param>
    /// <param name="id">The same for the same letter, when it is sent again.</param>
    /// <param name="stop">Ends the try.</param>
    /// <returns>The ID by which delivery reports will name it; null where there are none.</returns>
    /// <exception cref="UndeliveredException">It was not taken.</exception>
    Task<string?> SendAsync(Contact to, Letter letter, string id, CancellationToken stop);
}

/// <summary>Why a letter was not taken, in words that name neither the person nor what was said.</summary>
internal sealed class UndeliveredException(string why, bool isFinal, Exception? cause = null) : Exception(why, cause)
{
    /// <summary>Whether a further try would end alike.</summary>
    public bool IsFinal => isFinal;

    public MessageProblem Problem { get; init; } =
        isFinal ? MessageProblem.Rejected : MessageProblem.GatewayUnavailable;

    /// <summary>How long the other side wants to be left alone; null when it did not say.</summary>
    public TimeSpan? NotBefore { get; init; }

    /// <summary>Whether no clear answer came in time: it may have been taken all the same.</summary>
    public bool MayBeTaken => Problem == MessageProblem.Unconfirmed;

    /// <summary>The same, also for a gateway that drops repeats, so that it is simply tried again.</summary>
    public bool MayHaveArrived { get => field || MayBeTaken; init; }
}
