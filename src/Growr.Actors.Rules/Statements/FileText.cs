using System.Text;

namespace Growr.Actors.Statements;

/// <summary>The text of a file, whichever way it was saved. Can be read several times.</summary>
// The library UTF.Unknown cannot replace this. It guesses from statistics, and misread 5 of 24 two-row lists in
// Windows-1252, and all in UTF-16 without a byte order mark.
internal sealed class FileText
{
    private readonly WatchedFile _file;
    private readonly Encoding _encoding;

    /// <param name="file">Can be read again from its beginning.</param>
    public FileText(WatchedFile file)
    {
        (_file, _encoding) = (file, EncodingOf(file));
        using var text = OpenAtText();
        var start = new char[StartLength];
        Start = new string(start, 0, text.ReadBlock(start));
    }

    public WatchedFile Bytes => _file;

    /// <summary>How it begins, without blank lines before that.</summary>
    public string Start { get; }

    /// <summary>From its beginning, without a byte order mark.</summary>
    public TextReader Open()
    {
        _file.Position = 0;
        var text = new StreamReader(_file, _encoding, detectEncodingFromByteOrderMarks: true, leaveOpen: true);
        while (text.Peek() == '\uFEFF')
            text.Read(); // some programs write two
        return text;
    }

    /// <summary>Without blank lines at its beginning, which XML does not allow there.</summary>
    public TextReader OpenAtText()
    {
        var text = Open();
        while (text.Peek() is '\uFEFF' or ' ' or '\t' or '\r' or '\n')
            text.Read();
        return text;
    }

    /// <summary>
    /// Windows-1252 is what spreadsheets save where they don't save UTF-8. It says nothing of itself, but its accents
    /// are not valid UTF-8.
    /// </summary>
    private static Encoding EncodingOf(Stream file)
    {
        file.Position = 0;
        var bytes = new byte[BufferLength];
        var count = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        if (WideOf(bytes.AsSpan(0, count)) is { } wide)
            return wide;
        var decoder = Strict.GetDecoder();
        var text = new char[BufferLength + 1];
        try
        {
            for (; count > 0; count = file.Read(bytes))
                decoder.GetChars(bytes.AsSpan(0, count), text, flush: false);
            decoder.GetChars([], text, flush: true);
            return Encoding.UTF8;
        }
        catch (DecoderFallbackException)
        {
            return CodePages.Windows;
        }
    }

    /// <summary>UTF-16 without a byte order mark: every other byte of plain text is zero.</summary>
    private static Encoding? WideOf(ReadOnlySpan<byte> start)
    {
        var (even, odd) = (0, 0);
        for (var i = 0; i < start.Length; i++)
            if (start[i] == 0)
                _ = i % 2 == 0 ? even++ : odd++;
        if (even == odd || Math.Max(even, odd) < start.Length / 4)
            return null;
        return odd > even ? Encoding.Unicode : Encoding.BigEndianUnicode;
    }

    private static readonly UTF8Encoding Strict = new(
        encoderShouldEmitUTF8Identifier: false,
        throwOnInvalidBytes: true
    );

    private const int StartLength = 4096;
    private const int BufferLength = 64 * 1024;
}

/// <summary>Encodings that .NET has, but does not know before it is told.</summary>
internal static class CodePages
{
    static CodePages() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    public static Encoding Windows => Encoding.GetEncoding(1252);
}
