using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary>What became of those who may have a book, and when there is no hope left; says it to a person.</summary>
internal abstract class BookTrack
{
    /// <summary>Nobody is left of whom more may come soon.</summary>
    public abstract bool IsSettled { get; }

    /// <summary>Everybody known was tried in vain, or is gone: a new search may find others.</summary>
    public abstract bool WantsPeers { get; }

    /// <summary>Where the way to the first block stands, on one line; empty when there is nothing to say.</summary>
    public abstract string Progress { get; }

    /// <summary>Takes news of the swarm.</summary>
    /// <param name="news">Of any kind.</param>
    /// <param name="isPatient">Lost connections are no reason to give up: there was something already.</param>
    /// <param name="tell">Hears what a person should know now.</param>
    /// <exception cref="UserError">It is over.</exception>
    public abstract void Hear(object news, bool isPatient, Action<string> tell);

    /// <summary>Patience ended.</summary>
    /// <param name="patience">How long nothing came.</param>
    /// <param name="held">Blocks that are here.</param>
    /// <param name="expected">Blocks there are as far as anybody said; 0: nobody did.</param>
    public abstract UserError Silence(TimeSpan patience, ulong held, ulong expected);

    /// <summary>A block did not come.</summary>
    public abstract UserError NotGiven(ulong block, TimeSpan patience);
}
