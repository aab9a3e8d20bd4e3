namespace Growr.Features.Backups.Age;

/// <summary>
/// Reads an age file, and returns only bytes that it has verified. Reading throws a <see cref="UserError"/> if the key
/// is wrong or the file is damaged.
/// </summary>
internal sealed class AgeReader(Stream ownedFile, IAgeIdentity key, string name) : PieceReader
{
    // One more byte shows whether another chunk follows.
    private readonly byte[] _chunk = new byte[AgeChunks.SealedBytes + 1];
    private AgeChunks? _chunks;
    private bool _hasEnded;

    protected override ReadOnlyMemory<byte> NextPiece()
    {
        try { return _hasEnded ? default : NextChunk(); }
        catch (Exception damage) when (damage is InvalidDataException or EndOfStreamException)
        {
            throw new UserError(
                $"{name} is damaged or incomplete. Name another backup; growr backup list shows the automatic ones.");
        }
    }

    protected override void Dispose(bool disposing)
    {
        _chunks?.Dispose();
        ownedFile.Dispose();
        base.Dispose(disposing);
    }

    private Memory<byte> NextChunk()
    {
        _chunks ??= Begin();
        _chunk[0] = _chunk[^1];
        var read = ownedFile.ReadAtLeast(_chunk.AsSpan(1), AgeChunks.SealedBytes, throwOnEndOfStream: false);
        var isLast = read < AgeChunks.SealedBytes;
        var chunk = _chunk.AsMemory(0, isLast ? read + 1 : read);
        _chunks.Open(chunk.Span, isLast);
        _hasEnded = isLast;
        return chunk[..^AgeChunks.TagBytes];
    }

    private AgeChunks Begin()
    {
        var fileKey = AgeHeader.Read(ownedFile, key, name);
        var salt = new byte[AgeChunks.SaltBytes];
        ownedFile.ReadExactly(salt);
        ownedFile.ReadExactly(_chunk.AsSpan(^1));
        return new(fileKey, salt);
    }
}
