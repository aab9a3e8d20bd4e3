using Growr.Actors.Common;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Dids;

namespace Growr.Actors.Identity.Status;

/// <summary>Whether a credential still stands, by its issuer's status list.</summary>
public static class CredentialStatus
{
    public const int Valid = 0;
    public const int Revoked = 1;
    public const int Suspended = 2;
    public const int Superseded = 3;

    /// <summary>The refusal code and its reason; null when the credential is valid. Without a list that can be believed nothing is valid.</summary>
    public static (string Code, string Reason)? FailureOf(
        PresentedCredential credential, IStatusListSource lists, IDidResolver resolver, DateTimeOffset now)
    {
        if (credential.Status is not { } status) return (Codes.StatusUnavailable, "StatusNotGiven");
        var (value, missing) = ValueOf(credential.Issuer, status, lists, resolver, now);
        return value switch
        {
            Valid => null,
            Revoked => (Codes.VcRevoked, "Revoked"),
            Suspended => (Codes.VcSuspended, "Suspended"),
            Superseded => (Codes.VcRevoked, "Superseded"),
            null => (Codes.StatusUnavailable, missing!),
            _ => (Codes.VcRevoked, "UnknownStatus"),
        };
    }

    /// <summary>What the issuer's list says at a place; null, and why, where no list that can be believed says it.</summary>
    public static (int? Value, string? Missing) ValueOf(string issuer, StatusReference status, IStatusListSource lists, IDidResolver resolver, DateTimeOffset now)
    {
        if (lists.RegisterOf(issuer, status) is { } register)
            return register.ValueOf(status) is { } entered ? (entered, null) : (null, "ListUnavailable");
        var token = lists.Find(status.Uri, issuer);
        if (token is null || !StatusListToken.TryVerify(token, status.Uri, issuer, now, resolver, out var list))
        {
            if (lists.FindInBook(status.Uri, issuer) is not { } copied) return (null, token is null ? "ListUnavailable" : "ListNotProven");
            list = copied;
        }
        return list[status.Index] is { } value ? (value, null) : (null, "IndexOutsideList");
    }
}
