namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>
/// The blocks that were read, oldest first: the last 144 and the one before them, and of the older ones the first and
/// every thousandth. From those, reading can go on after a deeper reorganization.
/// </summary>
internal sealed record ChainTrail(BlockMark[] Marks)
{
    public const int DepthMax = 144;

    public BlockMark Last => Marks[^1];

    public static ChainTrail Parse(string text) => new([.. text.Split(' ')
        .Select(mark => new BlockMark(int.Parse(mark[65..], provider: null), mark[..64]))]);

    /// <summary>Makes a block the last one, be it the next or an earlier one.</summary>
    public ChainTrail MoveTo(BlockMark last) => new([
        .. Marks.Where((mark, at) => mark.Height < last.Height
            && (at == 0 || mark.Height % 1000 == 0 || mark.Height >= last.Height - DepthMax)),
        last,
    ]);

    public override string ToString() => string.Join(' ', Marks.Select(mark => $"{mark.Hash}@{mark.Height}"));
}
