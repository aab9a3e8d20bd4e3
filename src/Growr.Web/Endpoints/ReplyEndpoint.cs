using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Accounts.Delivery.Gateways;
using Growr.Features.Notifications;
using Growr.Features.Texts;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Endpoints;

/// <summary>
/// Takes what the gateway for text messages posts: delivery reports, opt-outs, and the replies STOP, START and INFO.
/// Other replies are not read or kept.
/// </summary>
internal sealed class ReplyEndpoint(
    Gate gate, DeliverySettings delivery, UserAccounts users, TextQueue messages, TextMessages sent, Outbox outbox)
    : IEndpoint
{
    public const string Path = SmsSettings.CallbackPath;

    private static readonly string[] Stops = [.. TwilioSms.Stops, "ARRET", "ACHA", "SITISHA", "BAJA", "ALTO", "PARAR"];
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
        var field = await ReadAsync(http.Request);
        await (SmsCallback.Read(field) switch
        {
            SmsCallback.Reply reply => AnswerAsync(reply),
            SmsCallback.Consent consent => FollowAsync(consent),
            SmsCallback.Report report => sent.ReportAsync(report.Id, report.Problem),
            SmsCallback.Progress => Task.CompletedTask,
            _ => throw NotUnderstood,
        });
        var (type, answer) = TwilioSms.IsCaller(field) ? ("text/xml", TwilioSms.EmptyTwiml) : ("text/plain", "ok\n");
        http.Response.ContentType = type;
        await http.Response.WriteAsync(answer);
    }

    private async Task FollowAsync(SmsCallback.Consent consent)
    {
        foreach (var user in await BorrowersAsync(consent.From))
            await SetRemindersAsync(user, consent.IsGiven);
    }

    private async Task AnswerAsync(SmsCallback.Reply reply)
    {
        var word = reply.Text.Split([' ', '\n'], 3, StringSplitOptions.RemoveEmptyEntries).Take(2)
            .Select(Reference.Canonical).FirstOrDefault(one => one != delivery.Sms!.Keyword, "");
        if (!(Stops.Contains(word) || Starts.Contains(word) || word == "INFO"))
            return;
        foreach (var user in await BorrowersAsync(reply.From))
            await AnswerAsync(user, word);
    }

    private async Task AnswerAsync(User user, string word)
    {
        var kind = word == "INFO" ? "sms.info" : Starts.Contains(word) ? "sms.started" : "sms.stopped";
        // Once a day: each answer is paid for, and a machine may answer it again.
        var id = $"{kind}:{gate.Node.Now:yyyyMMdd}";
        if (word == "INFO")
        {
            var info = PhoneTexts.Of(user.Locale).Message(kind, outbox.NameOf(user.Tenant), delivery.Sms!.ReplyWords);
            var help = gate.Node.FindOrganization(user.Tenant)?.HelpContact;
            await messages.AddAsync(user, id, MessageKind.News, $"{info} {help}".TrimEnd());
            return;
        }
        var choice = new ReminderChoiceText(Starts.Contains(word));
        await SetRemindersAsync(user, choice.AreWanted);
        await messages.AddAsync(user, id, MessageKind.News, choice, isAwaited: true);
    }

    // All organizations send from one number, so a reply is meant for each of them.
    private async Task<List<User>> BorrowersAsync(string number) =>
        await users.KnownAsync($"+{number.Trim().TrimStart('+')}") is { } phone
            ? (await users.AllAsync(phone)).FindAll(user => user.Type == UserType.Borrower)
            : [];

    private Task<User> SetRemindersAsync(User user, bool areWanted) =>
        gate.DoAsync(new Caller(UserLifecycle.RoleOf(user.Type), user.Id, user.Tenant, Session: "sms"),
            Ids.NewRandom(), new SetReminders(areWanted));

    /// <summary>A form, as Africa's Talking and Twilio send it, or the same in JSON.</summary>
    private static async Task<Func<string, string?>> ReadAsync(HttpRequest request)
    {
        try
        {
            var fields = request.HasFormContentType
                ? (await request.ReadFormAsync()).Select(one => (one.Key, Value: $"{one.Value}")).ToList()
                : (await JsonSerializer.DeserializeAsync<Dictionary<string, JsonElement>>(request.Body))?
                    .Select(one => (one.Key, Value: $"{one.Value}")).ToList() ?? [];
            return name => fields.Find(one => one.Key.Equals(name, StringComparison.OrdinalIgnoreCase)).Value;
        }
        catch (Exception wrong) when (wrong is JsonException or InvalidDataException)
        {
            throw NotUnderstood;
        }
    }

    private static HttpProblem NotUnderstood =>
        new(StatusCodes.Status400BadRequest, Codes.Validation, "The request could not be read.");
}
