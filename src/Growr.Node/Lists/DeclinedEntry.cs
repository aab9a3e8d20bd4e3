using Growr.Actors.Books;
using Growr.Actors.Common;

namespace Growr.Node.Lists;

/// <summary>An application that came to nothing, and when.</summary>
public sealed record DeclinedEntry(LoanKey Key, ProjectKey ProjectKey, string UserDid, Money Amount, DateTimeOffset At)
    : LinkedRow(ProjectKey, UserDid)
{
    public override string Id => BookKeys.Declined(ProjectKey, Key);

    public override IEnumerable<Share> Shares() =>
        [new(new(SumKind.All, 0, ProjectKey.Value, Amount.Currency.Code, 0))];
}
