using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Growr.Web.Ussd.Gateways;

namespace Growr.Web.Ussd;

/// <summary>What a request is to its dialogue.</summary>
internal enum Turn
{
    Start,
    Answer,

    /// <summary>It was taken before, and gets the newest screen again.</summary>
    Repeat,
}

/// <summary>Tells new input from repeats. Input may be a PIN, so only keyed hashes of it are kept.</summary>
internal sealed class Turns
{
    private static readonly byte[] Key = RandomNumberGenerator.GetBytes(32);

    private readonly List<long> _seen = [];
    private int _length;
    private int? _sequence;

    /// <param name="dial">The request.</param>
    /// <param name="isEarly">Whether it came before the newest screen was made, so that it cannot answer it.</param>
    /// <param name="wantsSame">Whether the newest screen asks for the last answer again.</param>
    public (Turn Turn, string Input) Take(Dial dial, bool isEarly, bool wantsSame)
    {
        var (turn, input) = _seen.Count == 0 ? (Turn.Start, "")
            : dial.Step == DialStep.Path ? OfPath(dial.Input)
            : dial.Sequence <= _sequence || (dial.Sequence is null && (isEarly || (IsSame(dial) && !wantsSame)))
                ? (Turn.Repeat, "")
            : dial.Step == DialStep.Answer ? (Turn.Answer, dial.Input)
            : (_seen.Count == 1 ? Turn.Repeat : Turn.Start, "");
        if (turn == Turn.Start)
            _seen.Clear();
        if (turn != Turn.Repeat)
        {
            if (_seen.Count == SeenMax)
                _seen.RemoveAt(0);
            _seen.Add(HashOf(dial.Input));
            (_length, _sequence) = (dial.Input.Length, dial.Sequence);
        }
        return (turn, input);
    }

    // Without a count, the same key twice is two answers, and the same amount, code or word twice is one.
    private bool IsSame(Dial dial) => dial.Input.Length > 2 && HashOf(dial.Input) == _seen[^1];

    // A path that does not go on from the last one is never played again: it would repeat what it has done.
    private (Turn, string) OfPath(string path) =>
        _seen.Contains(HashOf(path)) ? (Turn.Repeat, "")
        // An empty first answer leaves a star in front of the next one.
        : _length == 0 ? (Turn.Answer, WithoutPaging(path.TrimStart('*')))
        : path.Length > _length && path[_length] == '*' && HashOf(path[.._length]) == _seen[^1]
            ? (Turn.Answer, WithoutPaging(path.AsSpan(_length + 1)))
        : (Turn.Start, "");

    // A network that divides a screen turns its pages with 98, and passes that on with the next answer.
    private static string WithoutPaging(ReadOnlySpan<char> input)
    {
        while (input is ['9', '8', '*', .. var rest])
            input = rest;
        return input.ToString();
    }

    private static long HashOf(string path) =>
        BinaryPrimitives.ReadInt64LittleEndian(HMACSHA256.HashData(Key, Encoding.UTF8.GetBytes(path)));

    private const int SeenMax = 64;
}
