using System.Security.Cryptography;

namespace Growr.Features.Backups.Age;

/// <summary>Writes an age file. Disposing it writes the last chunk and closes the file.</summary>
internal sealed class AgeWriter : ForwardStream
{
    private readonly Stream _file;
    private readonly AgeChunks _chunks;
    private readonly byte[] _chunk = new byte[AgeChunks.SealedBytes];
    private int _filled;

    public AgeWriter(Stream ownedFile, IAgeRecipient recipient)
    {
        var salt = RandomNumberGenerator.GetBytes(AgeChunks.SaltBytes);
        (_file, _chunks) = (ownedFile, new(AgeHeader.Write(ownedFile, recipient), salt));
        _file.Write(salt);
    }

    public override bool CanWrite => _file.CanWrite;

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        while (!buffer.IsEmpty)
        {
            // A full chunk waits for the next byte, because it may be the last.
            if (_filled == AgeChunks.PlainBytes) WriteChunk(isLast: false);
            var count = Math.Min(buffer.Length, AgeChunks.PlainBytes - _filled);
            buffer[..count].CopyTo(_chunk.AsSpan(_filled));
            buffer = buffer[count..];
            _filled += count;
        }
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing && CanWrite)
            using (_file)
            using (_chunks)
                WriteChunk(isLast: true);
        base.Dispose(disposing);
    }

    private void WriteChunk(bool isLast)
    {
        var chunk = _chunk.AsSpan(0, _filled + AgeChunks.TagBytes);
        _filled = 0;
        _chunks.Seal(chunk, isLast);
        _file.Write(chunk);
    }
}
