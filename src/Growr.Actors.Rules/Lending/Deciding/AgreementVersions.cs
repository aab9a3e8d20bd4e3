namespace Growr.Actors.Lending;

/// <summary>Which text of the loan agreement a loan is signed with.</summary>
public static class AgreementVersions
{
    /// <summary>The text of every new loan.</summary>
    public const int Newest = 9;

    /// <summary>An older draft that is approved with another amount or duration needs a text that says so.</summary>
    internal static int WithOffer(int? version) => Math.Max(version ?? 0, FirstWithOffer);

    private const int FirstWithOffer = 9;
}
