namespace Growr.Features.Impact;

/// <summary>Proves rows from this node's copies of other nodes' public books.</summary>
internal interface ICopiedProofs
{
    /// <returns>Null if the copy lacks something that the proof needs.</returns>
    Task<BookProof?> FindAsync(string book, string prefix, string after, long sinceBlocks);
}
