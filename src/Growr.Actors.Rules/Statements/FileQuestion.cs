using System.Collections.Immutable;

namespace Growr.Actors.Statements;

/// <summary>Something in a file that can mean more than one thing, for a form that asks the sender.</summary>
/// <param name="Line">The first one in which it matters.</param>
/// <param name="Cell">What that line has.</param>
/// <param name="Answers">What it can mean.</param>
public sealed record FileQuestion(int Line, string Cell, ImmutableArray<FileAnswer> Answers)
{
    /// <summary>Of a column whose meaning is open.</summary>
    public string? Heading { get; init; }

    /// <summary>Why the first answer is likely; null if none is.</summary>
    public string? Advice { get; init; }

    /// <summary>True if the answers are columns, of which only one can count.</summary>
    public bool IsBetweenColumns { get; init; }
}

/// <summary>One answer to a question about a file.</summary>
/// <param name="Hint">"dateOrder", "decimalSeparator", a field of <see cref="HiddenAnswers"/>, or a key of
/// <see cref="StatementHints.Renamed"/>.</param>
/// <param name="Value">Of that hint.</param>
/// <param name="Meaning">A day, a number, a code, a sentence, or a heading with its value.</param>
public sealed record FileAnswer(string Hint, string Value, object Meaning);
