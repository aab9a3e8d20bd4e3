namespace Growr.Actors.Tenancy;

/// <summary>What an organization keeps about its members beyond name and contact.</summary>
/// <param name="AreKept">Whether staff can add to members' files. Without it, existing files can still be read.</param>
/// <param name="RetentionYears">For how many years after the last loan new agreements let the organization retain who
/// an erased borrower was, 0 to 10. With 0 they promise deletion.</param>
public sealed record FileRules(bool AreKept, int RetentionYears)
{
    public const int RetentionYearsMax = 10;
}
