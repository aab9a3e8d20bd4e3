using GraphQL.Types;
using Growr.Actors.Tenancy;

namespace Growr.Web.Api.Types;

/// <summary>What arguments mean that have one meaning in every field; a field says the rest itself.</summary>
internal static class ArgumentWords
{
    /// <summary>What an argument is; null when nothing says it.</summary>
    public static string? Of(QueryArgument argument) => argument.Description ?? ByName.GetValueOrDefault(argument.Name) ?? Bare(argument.ResolvedType!) switch
    {
        IInputObjectGraphType or EnumerationGraphType => Bare(argument.ResolvedType!).Description,      // the record's own words
        _ => null,
    };

    private static IGraphType Bare(IGraphType type) => type is IProvideResolvedType { ResolvedType: { } inner } ? Bare(inner) : type;

    private static readonly Dictionary<string, string> ByName = new()
    {
        ["acceptLoss"] = "True to close the project although senior capital has not been paid back.",
        ["amount"] = "The amount, more than zero.",
        ["asOf"] = "The day, such as 2026-01-15; by default today.",
        ["borrowerId"] = "ID of the borrower's account.",
        ["category"] = "One of the nine kinds of credentials, such as kyc.",
        ["code"] = "The code that the authenticator shows, or that the provider sent back.",
        ["contractHash"] = "`hash` of the document that was read: SHA-256 in lower-case hex.",
        ["country"] = "Country: two letters of ISO 3166-1, such as KE.",
        ["currency"] = "Currency by its ISO 4217 code, such as KES, or the code of a token.",
        ["did"] = "A decentralized identifier, such as a did:key.",
        ["duration"] = "Number of instalment periods.",
        ["email"] = "An e-mail address.",
        ["expectedVersion"] = "`version` of the record when you read it. CONFLICT if it has changed since.",
        ["file"] = "The file that `exportWallet` gave.",
        ["fromOn"] = "The first day.",
        ["fundingKey"] = "The entry: `key` of its row in `fundingEntries`.",
        ["id"] = "ID of the record.",
        ["intentId"] = "ID of the intent.",
        ["investorId"] = "ID of the investor's account.",
        ["loanKey"] = "Key of the loan.",
        ["locale"] = "Language of messages, such as en, fr, sw or es.",
        ["loginKey"] = "The secret that `beginSocialLogin` gave.",
        ["message"] = "Message to the organization, up to 500 characters.",
        ["name"] = "Name, 1 to 120 characters.",
        ["note"] = "Note for the investor, up to 500 characters.",
        ["on"] = "The day, such as 2026-01-15; by default today.",
        ["organizationId"] = "ID of the organization.",
        ["otp"] = "The one-time code that was sent.",
        ["passphrase"] = "A passphrase of at least 12 characters.",
        ["password"] = $"The password, {SecretRules.PasswordLengthMin} to {SecretRules.PasswordLengthMax} characters.",
        ["phone"] = "Phone number with + and the country code, such as +254 712 123456, or a card number.",
        ["pin"] = "The PIN, 4 to 6 digits.",
        ["projectKey"] = "Key of the project.",
        ["proof"] = "Reference of the payment at the provider or the bank, such as QK12ABC3DE. Each counts once.",
        ["provider"] = "Name of a sign-in provider that this node is set up for, such as google.",
        ["quantity"] = "Number of items, at least 1.",
        ["reason"] = "The reason in words, up to 500 characters.",
        ["receipt"] = "The receipt as `getReceipt` gives it, a compact JWS.",
        ["redirectUri"] = "Address that the provider sends the person back to. It must be one that the node's operator "
            + "has listed.",
        ["refreshToken"] = "The newest refresh token. It works once.",
        ["request"] = "The link that the verifier shows (OpenID4VP).",
        ["requestId"] = "`requestId` that `askWallet` gave.",
        ["resultId"] = "ID of the verification result.",
        ["secondFactor"] = "A code of the authenticator, or a recovery code.",
        ["service"] = "What was delivered, 1 to 60 characters.",
        ["serviceKey"] = "The delivery: its key in `services` of the loan.",
        ["setupCode"] = "The code that the node printed, or the code of an invitation.",
        ["sourceId"] = "ID of the project's source of capital.",
        ["state"] = "The `state` that the provider sent back.",
        ["text"] = "Text in the name or the description.",
        ["untilOn"] = "The first day that counts again.",
        ["userId"] = "ID of the person's account.",
        ["waiting"] = "True for only those that wait for a code or a proof.",
    };
}
