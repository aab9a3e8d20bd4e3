using Growr.Hypercore.Crypto;

namespace Growr.Actors.Feeds;

/// <summary>A storage from which cores can be deleted.</summary>
internal interface IDeletesCores
{
    /// <summary>Removes a core and its bytes from the disk, if it is there. Its writer must have ended.</summary>
    /// <exception cref="IOException">The disk refuses.</exception>
    void Delete(CoreKey key);
}
