using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Accounting;

/// <summary>One line of a posting.</summary>
/// <param name="Account">Which it changes.</param>
/// <param name="Amount">Above zero a debit, below zero a credit.</param>
public readonly record struct PostingLine(LedgerAccount Account, Money Amount);

/// <summary>One thing that happened to money, in double entry: its debits equal its credits.</summary>
public sealed record Posting
{
    private Posting(DateOnly on, string text, string document, ImmutableArray<PostingLine> lines) =>
        (On, Text, Document, Lines) = (on, text, document, lines);

    /// <summary>The day it counts from.</summary>
    public DateOnly On { get; }

    /// <summary>What happened, in a few words.</summary>
    public string Text { get; }

    /// <summary>Key of the payment, loan or entry of capital that it comes from.</summary>
    public string Document { get; }

    public ImmutableArray<PostingLine> Lines { get; }

    /// <summary>The project whose money it is; null for cash that is brought to the bank.</summary>
    public ProjectKey? ProjectKey { get; init; }

    public LoanKey? LoanKey { get; init; }

    /// <summary>Number of the guarantee whose guarantor has paid or got the money; null for the borrower's.</summary>
    public int? Guarantee { get; init; }

    /// <summary>Number of the branch in whose accounts it is; 0 for the head office.</summary>
    public int Branch { get; init; }

    /// <summary>The provider's transaction or the bank's reference.</summary>
    public string? Reference { get; init; }

    /// <summary>Lines of nothing are left out, and those of one account are put together.</summary>
    /// <exception cref="InvalidOperationException">Debits and credits differ: the books it was made from do not
    /// agree.</exception>
    public static Posting Of(DateOnly on, string text, string document, params IEnumerable<PostingLine> lines)
    {
        ImmutableArray<PostingLine> kept =
        [
            .. lines
                .GroupBy(line => line.Account)
                .Select(same => new PostingLine(
                    same.Key,
                    same.Select(line => line.Amount).Aggregate((sum, one) => sum + one)
                ))
                .Where(line => !line.Amount.IsZero),
        ];
        return kept.IsEmpty || kept.Select(line => line.Amount).Aggregate((sum, one) => sum + one).IsZero
            ? new Posting(on, text, document, kept)
            : throw new InvalidOperationException(
                $"The debits and credits of {document} do not add up to the same " + "amount."
            );
    }

    /// <summary>The same amounts on other accounts.</summary>
    public Posting Moved(Func<LedgerAccount, LedgerAccount> to) => Lines.All(line => to(line.Account) == line.Account)
        ? this
        : Of(On, Text, Document, Lines.Select(line => line with { Account = to(line.Account) })) with
        {
            ProjectKey = ProjectKey,
            LoanKey = LoanKey,
            Guarantee = Guarantee,
            Branch = Branch,
            Reference = Reference,
        };

    /// <summary>The same the other way round, on another day.</summary>
    public Posting Reversed(DateOnly on, string text) =>
        new(on, text, Document, [.. Lines.Select(line => line with { Amount = -line.Amount })])
        {
            ProjectKey = ProjectKey,
            LoanKey = LoanKey,
            Guarantee = Guarantee,
            Branch = Branch,
            Reference = Reference,
        };
}
