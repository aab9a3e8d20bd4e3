using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Accounts;
using Growr.Host.Accounts.Delivery;
using Growr.Host.Api;
using Growr.Host.Cli;
using Growr.Host.UseCases;
using Growr.Host.UseCases.Accounts;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Texts;

/// <summary>Takes the text messages that people send back: STOP, START and INFO. Others are not read or kept.</summary>
internal sealed class ReplyEndpoint(Gate gate, string secret)
{
    public const string Path = "/sms";

    private static readonly string[] Stops =
    [
        "STOP", "STOPALL", "UNSUBSCRIBE", "CANCEL", "END", "QUIT", "ARRET", "ACHA", "SITISHA", "BAJA", "ALTO", "PARAR",
    ];

    private static readonly string[] Starts = ["START", "UNSTOP", "ANZA", "ALTA"];

    public async Task<bool> TryHandleAsync(HttpContext http)
    {
        if (!http.Request.Path.StartsWithSegments(Path, out var rest)
            || !AddressSecret.IsSame($"/{secret}", rest.Value))
            return false;
        var (from, text) = await ReadAsync(http.Request);
        var word = Reference.Canonical(text.Split([' ', '\n'], 2, StringSplitOptions.RemoveEmptyEntries)
            .FirstOrDefault() ?? "");
        var accounts = gate.Desks.Accounts;
        if ((Stops.Contains(word) || Starts.Contains(word) || word == "INFO")
            && await accounts.Users.KnownAsync($"+{from.Trim().TrimStart('+')}") is { } phone
            && await accounts.Users.FindAsync(phone) is { Type: UserType.Borrower } user)
            await AnswerAsync(user, word);
        await http.Response.WriteAsync("ok\n");
        return true;
    }

    private async Task AnswerAsync(User user, string word)
    {
        var (desks, texts) = (gate.Desks, PhoneTexts.Of(user.Locale));
        var id = word == "INFO" ? "sms.info" : Starts.Contains(word) ? "sms.started" : "sms.stopped";
        if (word != "INFO")
            await gate.DoAsync(new Caller(UserLifecycle.RoleOf(user.Type), user.Id, user.Tenant, Session: "sms"),
                Ids.NewRandom(), new SetReminders(Starts.Contains(word)));
        var help = word == "INFO" ? desks.Node.FindOrganization(user.Tenant)?.HelpContact : null;
        // Once a day: each answer is paid for, and a machine may answer it again.
        await desks.Texts.AddAsync(user, $"{id}:{desks.Lending.Now:yyyyMMdd}", MessageKind.News,
            $"{texts.Message(id, desks.Accounts.SenderOf(user.Tenant), [])} {help}".TrimEnd());
    }

    /// <summary>A form, as Africa's Talking and Twilio send it, or the same in JSON.</summary>
    private static async Task<(string From, string Text)> ReadAsync(HttpRequest request)
    {
        try
        {
            var fields = request.HasFormContentType
                ? (await request.ReadFormAsync()).Select(one => (one.Key, Value: $"{one.Value}")).ToList()
                : (await JsonSerializer.DeserializeAsync<Dictionary<string, JsonElement>>(request.Body))?
                    .Select(one => (one.Key, Value: $"{one.Value}")).ToList() ?? [];
            return Field("from") is { } from && (Field("text") ?? Field("body")) is { } text
                ? (from, text)
                : throw NotUnderstood;

            string? Field(string name) =>
                fields.Find(one => one.Key.Equals(name, StringComparison.OrdinalIgnoreCase)).Value;
        }
        catch (Exception wrong) when (wrong is JsonException or InvalidDataException)
        {
            throw NotUnderstood;
        }
    }

    private static HttpProblem NotUnderstood =>
        new(StatusCodes.Status400BadRequest, Codes.Validation, "The request could not be read.");
}
