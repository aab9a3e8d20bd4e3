using System.Collections.Immutable;
using Growr.Actors.Statements;

namespace Growr.Features.Statements;

/// <summary>What a client says of the statement it sends.</summary>
internal sealed record StatementWishes
{
    public DateOrder? DateOrder { get; init; }
    public DecimalSeparator? DecimalSeparator { get; init; }

    /// <inheritdoc cref="StatementHints.Renamed"/>
    public ImmutableDictionary<string, string> Renamed { get; init; } = [];

    /// <summary>Of amounts that name none; null for the organization's.</summary>
    public Currency? Currency { get; init; }

    /// <summary>The account that the statement is of. Without it, no balance is compared.</summary>
    public PaymentRail? Account { get => field ?? (BankAccount is null ? null : PaymentRail.Bank); init; }

    /// <summary>The number of the bank account that the statement is of, as the client has given it.</summary>
    public int? BankAccount { get; init; }

    /// <summary>
    /// True if money that has bounced is looked for on both of its days. The check after a restore must not take a
    /// reversed payout for a known one.
    /// </summary>
    public bool ExpectsBounces { get; init; }

    public int EntriesMax { get; init; } = StatementHints.FileEntriesMax;

    public static ImmutableDictionary<string, string> RenamedBy(IEnumerable<LayoutColumn>? columns) =>
        ImmutableDictionary<string, string>.Empty
            .SetItems((columns ?? []).Select(one => KeyValuePair.Create(one.Heading, $"{one.Contains}")));

    /// <exception cref="RefusedError">VALIDATION: no such currency.</exception>
    public static Currency CurrencyOf(string code) =>
        Currency.TryParse(code, out var currency)
            ? currency
            : throw RefusedError.Invalid("currency", "A currency has a code of three letters, such as KES.");
}
