using Growr.Features.Core;

namespace Growr.Host.Tests.Features.Core;

public sealed class ScratchFileTests
{
    [Theory]
    [InlineData(0), InlineData(1), InlineData(ScratchFile.ChunkBytes), InlineData(5 * ScratchFile.ChunkBytes + 7)]
    public void What_was_added_in_any_pieces_is_read_from_any_place(int length)
    {
        var dice = new Random(Depth.Seed);
        var content = new byte[length];
        dice.NextBytes(content);
        using var file = new ScratchFile();
        foreach (var piece in content.Chunk(dice.Next(1, 3 * ScratchFile.ChunkBytes)))
            file.Append(piece);

        Assert.Equal(length, file.Length);
        for (var reads = 0; reads < 50; reads++)
        {
            var start = (int)file.Seek(-dice.Next(length + 1), SeekOrigin.End);
            var read = new byte[dice.Next(3 * ScratchFile.ChunkBytes)];
            var count = file.Read(read);
            Assert.Equal(content.AsSpan(start, Math.Min(read.Length, length - start)), read.AsSpan(0, count));
        }
    }
}
