using Growr.Actors.Rails;

namespace Growr.Features.Rails.Providers;

/// <summary>What Daraja's gateway answers at once, before M-Pesa sees a request.</summary>
internal static class DarajaAnswers
{
    // Depending on the endpoint, an expired token is a 401, a 404 or a 400.
    public static bool IsTokenRefused(ProviderAnswer answer) =>
        answer.Status == 401 || CodeOf(answer) is "404.001.03" or "400.003.01";

    public static bool IsAccepted(ProviderAnswer answer) =>
        answer.IsSuccess && DarajaJson.IsZero(answer.Body.TextOf("ResponseCode"));

    public static RailNews NotAccepted(ProviderAnswer answer) => answer.NotAccepted(CodeOf(answer), CauseOf(answer));

    /// <summary>A question that is refused says nothing about the money.</summary>
    public static RailNews Unanswered(ProviderAnswer answer) =>
        NotAccepted(answer) with { Outcome = RailOutcome.Unknown };

    public static string? CodeOf(ProviderAnswer answer) =>
        answer.Body.TextOf("errorCode") ?? answer.Body.TextOf("ResponseCode");

    public static string? MessageOf(ProviderAnswer answer) => answer.Body.TextOf("errorMessage")
        ?? answer.Body.TextOf("ResponseDescription") ?? answer.Body.TextOf("ResponseMessage");

    public static bool Has(string? text, string words) =>
        text is not null && text.Contains(words, StringComparison.OrdinalIgnoreCase);

    private static RefusalCause? CauseOf(ProviderAnswer answer) => CodeOf(answer) switch
    {
        "500.003.02" or "500.003.03" => RefusalCause.TooMany,
        // Version 1 of B2C may work then, but it takes no ID of ours, so a repeat would pay twice.
        "403.002.1001" => RefusalCause.NotAllowed,
        "500.001.1001" when Has(MessageOf(answer), "wrong credentials") => RefusalCause.Passkey,
        _ => null,
    };
}
