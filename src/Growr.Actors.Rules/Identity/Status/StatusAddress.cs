using System.Globalization;
using Growr.Actors.Identity.Credentials;

namespace Growr.Actors.Identity.Status;

/// <summary>
/// An organization fills one status list after the other, and numbers its places through all of them. The first list
/// is number 0, at an address that ends with /1 or /2. The next is at the same address with -2, and so on.
/// </summary>
public static class StatusAddress
{
    public static int ListOf(int place) => place / IdentityLimits.StatusEntries;

    public static int IndexOf(int place) => place % IdentityLimits.StatusEntries;

    public static string Of(string firstUri, int list) =>
        list == 0 ? firstUri : string.Create(CultureInfo.InvariantCulture, $"{firstUri}-{list + 1}");

    /// <summary>What the credential of a place says of its status.</summary>
    public static StatusReference ReferenceTo(string firstUri, int place) =>
        new(Of(firstUri, ListOf(place)), IndexOf(place));

    /// <summary>The place of a credential that an organization of this node has signed.</summary>
    public static int PlaceOf(StatusReference status) =>
        Split(status.Uri).List * IdentityLimits.StatusEntries + (int)status.Index;

    /// <summary>The same for one that anybody may have signed; false if no list has such a place.</summary>
    public static bool TryPlace(StatusReference? status, out int place)
    {
        var exists = status is { Index: >= 0 and < IdentityLimits.StatusEntries }
            && Split(status.Uri).List < int.MaxValue / IdentityLimits.StatusEntries;
        place = exists ? PlaceOf(status!) : 0;
        return exists;
    }

    /// <summary>Any other address counts as that of a first list.</summary>
    public static (string FirstUri, int List) Split(string uri) =>
        uri[(uri.LastIndexOf('/') + 1)..].Split('-') is ["1" or "2", [not '0', ..] digits]
        && int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number > 1
            ? (uri[..^(digits.Length + 1)], number - 1)
            : (uri, 0);
}
