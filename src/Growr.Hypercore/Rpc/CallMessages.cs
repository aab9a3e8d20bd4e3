using System.Buffers;
using Growr.Hypercore.Encoding;

namespace Growr.Hypercore.Rpc;

/// <summary>The two messages of a channel of calls. Values are strings, as <c>c.json</c> writes them.</summary>
/// <remarks>Source: protomux-rpc 1.10.0 index.js, <c>request</c>, <c>response</c>.</remarks>
internal static class CallMessages
{
    public const int Request = 0, Answer = 1;

    public static void WriteRequest(IBufferWriter<byte> body, ulong id, string method, ReadOnlySpan<byte> value)
    {
        CompactUInt.Write(body, id);
        CompactBuffer.WriteString(body, method);
        CompactBuffer.Write(body, value);
    }

    public static bool TryReadRequest(
        ReadOnlySpan<byte> body, out ulong id, out string method, out ReadOnlySpan<byte> value)
    {
        method = "";
        value = default;
        return CompactUInt.TryRead(ref body, out id) && TryReadText(ref body, out method)
            && TryReadValue(body, ProtocolLimits.CallRequestBytesMax, out value);
    }

    public static void WriteValue(IBufferWriter<byte> body, ulong id, ReadOnlySpan<byte> value)
    {
        CompactUInt.Write(body, 0);
        CompactUInt.Write(body, id);
        CompactBuffer.Write(body, value);
    }

    public static void WriteError(IBufferWriter<byte> body, ulong id, CallError error)
    {
        var (hasCode, hasContext) = (error.Code.Length > 0, error.Cause?.Context?.Length > 0);
        CompactUInt.Write(body,
            IsError | (hasCode ? HasCode : 0) | (error.Cause is null ? 0 : HasCause) | (hasContext ? HasContext : 0));
        CompactUInt.Write(body, id);
        CompactBuffer.WriteString(body, Cut(error.Message));
        if (hasCode) CompactBuffer.WriteString(body, Cut(error.Code));
        if (error.Cause is not { } cause) return;
        CompactBuffer.WriteString(body, Cut(cause.Message));
        CompactBuffer.WriteString(body, Cut(cause.Code));
        if (hasContext) CompactBuffer.WriteString(body, Cut(cause.Context!));
    }

    /// <returns>Null for what is malformed or too large.</returns>
    public static CallEvent.Answered? ReadAnswer(ReadOnlySpan<byte> body)
    {
        if (!CompactUInt.TryRead(ref body, out var flags) || !CompactUInt.TryRead(ref body, out var id)) return null;
        if ((flags & IsError) != 0) return ReadError(body, flags) is { } error ? new(id, default, error) : null;
        return TryReadValue(body, ProtocolLimits.CallAnswerBytesMax, out var value)
            ? new(id, value.ToArray(), null)
            : null;
    }

    private static CallError? ReadError(ReadOnlySpan<byte> body, ulong flags)
    {
        var code = "";
        if (!TryReadText(ref body, out var message)) return null;
        if ((flags & HasCode) != 0 && !TryReadText(ref body, out code)) return null;
        if ((flags & HasCause) == 0) return new(code, message);
        if (!TryReadText(ref body, out var why) || !TryReadText(ref body, out var causeCode)) return null;
        string? context = null;
        if ((flags & HasContext) != 0 && !TryReadText(ref body, out context)) return null;
        return new(code, message, new(causeCode, why, context));
    }

    // The package lets each method choose its encoding. So another one is an error of that call, not of the channel.
    private static bool TryReadValue(ReadOnlySpan<byte> rest, int bytesMax, out ReadOnlySpan<byte> value)
    {
        var fits = rest.Length <= bytesMax + CompactUInt.SizeOf((ulong)bytesMax);
        if (!CompactBuffer.TryRead(ref rest, bytesMax, out value) || !rest.IsEmpty) value = default;
        return fits;
    }

    private static bool TryReadText(scoped ref ReadOnlySpan<byte> body, out string text)
    {
        var isRead = CompactBuffer.TryRead(ref body, ProtocolLimits.CallRequestBytesMax, out var bytes);
        text = Cut(System.Text.Encoding.UTF8.GetString(bytes));
        return isRead;
    }

    private static string Cut(string text)
    {
        const int Max = ProtocolLimits.CallTextCharsMax;
        return text.Length <= Max ? text : text[..(char.IsLowSurrogate(text[Max]) ? Max - 1 : Max)];
    }

    private const ulong IsError = 1, HasCode = 2, HasCause = 4, HasContext = 8;
}
