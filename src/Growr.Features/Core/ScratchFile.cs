using System.Security.Cryptography;
using Microsoft.Win32.SafeHandles;

namespace Growr.Features.Core;

/// <summary>
/// Holds a file while it crosses a slow line, in little memory. On the disk it has no name, so it ends with the process
/// at the latest, and it is encrypted with a key that is stored nowhere. For one thread at a time.
/// </summary>
internal sealed class ScratchFile : Stream
{
    private readonly AesGcm _cipher = new(RandomNumberGenerator.GetBytes(32), TagBytes);

    // The chunk that is not full yet, and the one that was last stored or read, behind its tag.
    private readonly byte[] _last = new byte[ChunkBytes];
    private readonly byte[] _box = new byte[TagBytes + ChunkBytes];
    private long? _opened;
    private long _length;
    private SafeFileHandle? _file;

    public override bool CanRead => true;
    public override bool CanSeek => true;
    public override bool CanWrite => false;
    public override long Length => _length;
    public override long Position { get; set; }

    /// <summary>Adds bytes at the end. Nothing is overwritten, because each chunk's number is its nonce.</summary>
    public void Append(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            var room = _last.AsSpan((int)(_length % ChunkBytes));
            var count = Math.Min(bytes.Length, room.Length);
            bytes[..count].CopyTo(room);
            if (count == room.Length)
                Store(_length / ChunkBytes);
            _length += count;
            bytes = bytes[count..];
        }
    }

    public override int Read(Span<byte> buffer)
    {
        var wanted = (int)Math.Clamp(_length - Position, 0, buffer.Length);
        for (var rest = buffer[..wanted]; !rest.IsEmpty;)
        {
            var chunk = Chunk(Position / ChunkBytes)[(int)(Position % ChunkBytes)..];
            var count = Math.Min(rest.Length, chunk.Length);
            chunk[..count].CopyTo(rest);
            Position += count;
            rest = rest[count..];
        }
        return wanted;
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        new(Read(buffer.Span));

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override long Seek(long offset, SeekOrigin origin) =>
        Position = offset + origin switch { SeekOrigin.Begin => 0, SeekOrigin.Current => Position, _ => _length };

    public override void Flush() { }

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        _file?.Dispose();
        _cipher.Dispose();
        base.Dispose(disposing);
    }

    private void Store(long number)
    {
        _opened = null;
        _cipher.Encrypt(NonceOf(number), _last, _box.AsSpan(TagBytes), _box.AsSpan(0, TagBytes));
        RandomAccess.Write(_file ??= NewFile(), _box, number * _box.Length);
    }

    private ReadOnlySpan<byte> Chunk(long number)
    {
        if (number == _length / ChunkBytes)
            return _last;
        var chunk = _box.AsSpan(TagBytes);
        if (number != _opened)
        {
            _opened = null;
            RandomAccess.Read(_file!, _box, number * _box.Length);
            _cipher.Decrypt(NonceOf(number), chunk, _box.AsSpan(0, TagBytes), chunk);
            _opened = number;
        }
        return chunk;
    }

    private static SafeFileHandle NewFile()
    {
        var path = Path.Combine(Path.GetTempPath(), $"growr-scratch-{Ids.NewRandom()}");
        var file = File.OpenHandle(path, FileMode.CreateNew, FileAccess.ReadWrite, FileShare.Delete);
        File.Delete(path);
        return file;
    }

    private static byte[] NonceOf(long number) => [.. BitConverter.GetBytes(number), 0, 0, 0, 0];

    public const int ChunkBytes = 16 * 1024;
    private const int TagBytes = 16;
}
