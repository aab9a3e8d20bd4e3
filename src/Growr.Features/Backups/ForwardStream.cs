namespace Growr.Features.Backups;

/// <summary>A stream that is read or written once, from start to end.</summary>
internal abstract class ForwardStream : Stream
{
    public override bool CanRead => false;
    public override bool CanWrite => false;
    public override bool CanSeek => false;
    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override int Read(Span<byte> buffer) => throw new NotSupportedException();
    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));
    public override void Write(ReadOnlySpan<byte> buffer) => throw new NotSupportedException();
    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));
    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();
    public override void SetLength(long value) => throw new NotSupportedException();
    public override void Flush() { }
}

/// <summary>A stream whose bytes come in pieces.</summary>
internal abstract class PieceReader : ForwardStream
{
    private ReadOnlyMemory<byte> _unread;

    public override bool CanRead => true;

    public override int Read(Span<byte> buffer)
    {
        if (_unread.IsEmpty) _unread = NextPiece();
        var count = Math.Min(buffer.Length, _unread.Length);
        _unread.Span[..count].CopyTo(buffer);
        _unread = _unread[count..];
        return count;
    }

    /// <summary>The piece is valid until the next call, and empty at the end.</summary>
    protected abstract ReadOnlyMemory<byte> NextPiece();
}
