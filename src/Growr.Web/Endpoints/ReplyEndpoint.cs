using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Texts;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Endpoints;

/// <summary>Takes the text messages that people send back: STOP, START and INFO. Others are not read or kept.</summary>
internal sealed class ReplyEndpoint(
    Gate gate, DeliverySettings delivery, UserAccounts users, TextRounds messages, Outbox outbox) : IEndpoint
{
    public const string Path = "/sms";

    private static readonly string[] Stops =
    [
        "STOP", "STOPALL", "UNSUBSCRIBE", "CANCEL", "END", "QUIT", "ARRET", "ACHA", "SITISHA", "BAJA", "ALTO", "PARAR",
    ];

    private static readonly string[] Starts = ["START", "UNSTOP", "ANZA", "ALTA"];

    public IEnumerable<HttpRoute> Routes =>
    [
        new($"{Path}/{{secret}}", HandleAsync)
        {
            When = (_, value) => delivery.Sms?.ReplySecret is { } own && AddressSecret.IsSame(own, value("secret")),
            AnsweredBy = AnsweredBy.Gateway,
            // A gateway stands for many people, and has shown a secret.
            IsCounted = HttpRoute.Never,
            Name = Path,
        },
        HttpRoute.NothingBelow(Path),
    ];

    private async Task HandleAsync(HttpContext http)
    {
        var (from, text) = await ReadAsync(http.Request);
        var word = Reference.Canonical(text.Split([' ', '\n'], 2, StringSplitOptions.RemoveEmptyEntries)
            .FirstOrDefault() ?? "");
        if ((Stops.Contains(word) || Starts.Contains(word) || word == "INFO")
            && await users.KnownAsync($"+{from.Trim().TrimStart('+')}") is { } phone
            && await users.FindAsync(phone) is { Type: UserType.Borrower } user)
            await AnswerAsync(user, word);
        await http.Response.WriteAsync("ok\n");
    }

    private async Task AnswerAsync(User user, string word)
    {
        var texts = PhoneTexts.Of(user.Locale);
        var id = word == "INFO" ? "sms.info" : Starts.Contains(word) ? "sms.started" : "sms.stopped";
        if (word != "INFO")
            await gate.DoAsync(new Caller(UserLifecycle.RoleOf(user.Type), user.Id, user.Tenant, Session: "sms"),
                Ids.NewRandom(), new SetReminders(Starts.Contains(word)));
        var help = word == "INFO" ? gate.Node.FindOrganization(user.Tenant)?.HelpContact : null;
        // Once a day: each answer is paid for, and a machine may answer it again.
        await messages.AddAsync(user, $"{id}:{gate.Node.Now:yyyyMMdd}", MessageKind.News,
            $"{texts.Message(id, outbox.NameOf(user.Tenant), [])} {help}".TrimEnd());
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
