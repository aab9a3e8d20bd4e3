namespace Growr.Hypercore.Rpc;

/// <summary>Why a call has no value. Each text is cut to <see cref="ProtocolLimits.CallTextCharsMax"/>.</summary>
/// <param name="Code">The kind of error; empty if the peer named none.</param>
/// <param name="Message">The same for people.</param>
/// <param name="Cause">What the method itself said, if anything.</param>
/// <remarks>Source: protomux-rpc 1.10.0 lib/errors.js.</remarks>
public sealed record CallError(string Code, string Message, CallCause? Cause = null)
{
    /// <summary>The method refused; the cause says why.</summary>
    public const string RefusedCode = "REQUEST_ERROR";

    /// <summary>There is no such method.</summary>
    public const string UnknownMethodCode = "UNKNOWN_METHOD";

    /// <summary>The value is not what the method reads.</summary>
    public const string NotDecodedCode = "DECODE_ERROR";

    /// <summary>A method's refusal.</summary>
    public static CallError Refused(CallCause cause) => new(RefusedCode, "Request failed", cause);

    /// <summary>The answer for a method that does not exist.</summary>
    public static CallError UnknownMethod(string method) => new(UnknownMethodCode, $"Unknown method '{method}'");

    /// <summary>The answer for a value that cannot be read.</summary>
    public static CallError NotDecoded(string why) => new(NotDecodedCode, "Could not decode request", new("", why));
}

/// <summary>What a method said when it failed.</summary>
/// <param name="Code">For programs; may be empty.</param>
/// <param name="Message">For people.</param>
/// <param name="Context">What it is about, such as a field.</param>
public sealed record CallCause(string Code, string Message, string? Context = null);
