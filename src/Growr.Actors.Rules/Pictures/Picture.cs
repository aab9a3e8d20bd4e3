namespace Growr.Actors.Pictures;

/// <summary>
/// A stranger's JPEG or PNG, written again with only its picture data, its colours and its orientation. Whatever is not
/// known to be one of these is left out, wherever it is: a position, a thumbnail, a comment, or a film behind the end.
/// Nothing is decoded, so no quality is lost, and the work is linear in the size of the file.
/// </summary>
/// <param name="Format">As its first bytes show it.</param>
/// <param name="Width">In pixels, before it is turned.</param>
/// <param name="Height">In pixels, before it is turned.</param>
/// <param name="Bytes">The new file.</param>
public sealed record Picture(PictureFormat Format, int Width, int Height, byte[] Bytes)
{
    // No image library reads these bytes. A file whose structure cannot be followed to its end is refused.
    // LIMIT: what somebody hides on purpose in the pixels or in a colour profile stays. Cameras put nothing there.

    /// <summary>A caller limits this, because a small file can take gigabytes in the program that shows it.</summary>
    public long Pixels => (long)Width * Height;

    /// <summary>Null for any other kind of file.</summary>
    public static PictureFormat? FormatOf(ReadOnlySpan<byte> file) =>
        file.StartsWith(Jpeg.Start) ? PictureFormat.Jpeg : file.StartsWith(Png.Start) ? PictureFormat.Png : null;

    /// <summary>Null for another kind of file, and for a picture that is damaged or cut short. It never throws.
    /// </summary>
    public static Picture? Clean(ReadOnlySpan<byte> file) => FormatOf(file) switch
    {
        PictureFormat.Jpeg => Jpeg.Clean(file),
        PictureFormat.Png => Png.Clean(file),
        _ => null,
    };
}

/// <summary>The kinds of picture that can be cleaned.</summary>
public enum PictureFormat { Jpeg, Png }
