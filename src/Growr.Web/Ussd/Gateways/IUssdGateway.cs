using Microsoft.AspNetCore.Http;

namespace Growr.Web.Ussd.Gateways;

/// <summary>The form in which one gateway speaks. Nothing else in the node knows a gateway.</summary>
internal interface IUssdGateway
{
    /// <summary>In lower case, as <c>--ussd</c> and the address have it.</summary>
    string Name { get; }

    /// <summary>Of one screen, in characters of GSM 03.38.</summary>
    int LengthMax { get; }

    /// <param name="request">Its body was read already.</param>
    /// <param name="body">All of it.</param>
    /// <returns>Null for a request that is not in this gateway's form.</returns>
    Dialled? Read(HttpRequest request, ReadOnlyMemory<byte> body);

    /// <summary>Answers a request, also one that only says that the dialogue is over.</summary>
    Task WriteAsync(HttpResponse response, Dialled dialled, Screen screen);
}

/// <summary>One request of a gateway. Its input may be a PIN: it is never logged or stored.</summary>
/// <param name="Session">The gateway's ID of the dialogue.</param>
/// <param name="Phone">Who dials, with + and the country code.</param>
/// <param name="Step">Where the dialogue is.</param>
/// <param name="Input">What was typed, as <paramref name="Step"/> says.</param>
internal sealed record Dialled(string Session, string Phone, DialStep Step, string Input)
{
    /// <summary>The gateway's count of the request within its dialogue; null if it has none.</summary>
    public int? Sequence { get; init; }

    public override string ToString() => $"{Step}";
}

/// <summary>Where a dialogue is.</summary>
internal enum DialStep
{
    /// <summary>The code was dialled; there is no input.</summary>
    Begin,

    /// <summary>The input is the answer to the last screen.</summary>
    Answer,

    /// <summary>The input is all answers so far, joined by stars; it is empty at the beginning.</summary>
    Path,

    /// <summary>The dialogue is over: the person has hung up, or the time has run out.</summary>
    End,
}

/// <summary>What the phone shows.</summary>
/// <param name="Text">Lines are divided by \n.</param>
/// <param name="IsLast">Whether the dialogue ends with it.</param>
internal sealed record Screen(string Text, bool IsLast) : IWire
{
    public override string ToString() => "screen";
}
