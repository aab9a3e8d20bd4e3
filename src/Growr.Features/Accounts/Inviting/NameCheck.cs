namespace Growr.Features.Accounts;

/// <summary>Decides whether the name in a row is that of the member whom its number or phone has found.</summary>
/// <param name="memberNames">Of at least those members whose names a row has.</param>
/// <param name="confirmed">What the sender has answered.</param>
internal sealed class NameCheck(IEnumerable<string> memberNames, Confirmations confirmed)
{
    private readonly HashSet<string> _names = [.. memberNames.Select(MemberImports.NameKey)];

    /// <returns>Null if the row means that member.</returns>
    public NameDoubt? DoubtOf(ActorId member, string own, string listed)
    {
        var key = MemberImports.NameKey(listed);
        if (key == MemberImports.NameKey(own))
            return null;
        if (_names.Contains(key) || !MemberImports.Words(own).Intersect(MemberImports.Words(listed)).Any())
            return new(Confirmation: null);
        if (Fit(own, listed))
            return null;
        return confirmed.Missing(member.Value, key) is { } confirmation ? new(confirmation) : null;
    }

    /// <summary>Offices write a name's words in any order, leave some out, and shorten some to initials.</summary>
    public static bool Fit(string one, string other)
    {
        var onlyOne = MemberImports.Words(one).Except(MemberImports.Words(other)).ToList();
        var onlyOther = MemberImports.Words(other).Except(MemberImports.Words(one)).ToList();
        foreach (var word in onlyOne.ToList())
            if (onlyOther.Find(its => IsInitial(word, its) || IsInitial(its, word)) is { } same)
            {
                onlyOne.Remove(word);
                onlyOther.Remove(same);
            }
        return onlyOne is [] || onlyOther is [];
    }

    private static bool IsInitial(string letter, string word) => letter.Length == 1 && word[0] == letter[0];
}

/// <summary>A row's name is not clearly that of its member.</summary>
/// <param name="Confirmation">The key that says that it is; null if the name is somebody else's.</param>
internal sealed record NameDoubt(string? Confirmation)
{
    /// <param name="value">What has found the member.</param>
    /// <param name="own">The member's name.</param>
    /// <param name="listed">The row's.</param>
    public string Message(string value, string own, string listed) => Confirmation is null
        ? $"{TypedText.Quoted(value)} belongs to {own}, and the row names {TypedText.Quoted(listed)}. Correct the one "
            + $"that is wrong."
        : $"{TypedText.Quoted(value)} belongs to {own}, and the row names {TypedText.Quoted(listed)}. Confirm that "
            + $"they are the same person, or correct the row.";
}
