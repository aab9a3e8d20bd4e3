using System.Diagnostics;
using Akka.Actor;
using Growr.Features.Accounts;
using Growr.Features.Texts;
using Growr.Web.Http;
using Growr.Web.Ussd.Gateways;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Ussd;

/// <summary>
/// Takes the requests of USSD gateways. A gateway says who dials, so it is known by a secret address and, if the
/// operator names them, by its networks. It stands for many people, and so is not held to the limit of one address.
/// </summary>
internal sealed class UssdEndpoint(GrowrNode node, DialIns dialIns, AccountKeys keys, UssdSettings settings)
    : IEndpoint
{
    public const string Path = "/ussd";

    public IEnumerable<HttpRoute> Routes =>
    [
        new($"{Path}/{{gateway}}/{{secret}}", HandleAsync)
        {
            When = (http, value) => IsGateway(http, value("gateway"), value("secret")),
            AnsweredBy = AnsweredBy.Gateway,
            IsCounted = HttpRoute.Never,
            Name = Path,
        },
        HttpRoute.NothingBelow(Path),
    ];

    private bool IsGateway(HttpContext http, string name, string secret) =>
        settings.Doors.Any(door => door.Gateway == name && AddressSecret.IsSame(door.Secret, secret))
        && (settings.Callers.Count == 0
            || (http.Connection.RemoteIpAddress is { } from && settings.Callers.Include(from)));

    private async Task HandleAsync(HttpContext http)
    {
        var (gateway, began) = (UssdGateways.Named(http.Value("gateway"))!, Stopwatch.GetTimestamp());
        using var body = new MemoryStream();
        await http.Request.Body.CopyToAsync(body, http.RequestAborted);
        var dialled = (body.Length <= BodyBytesMax ? gateway.Read(http.Request, body.ToArray()) : null)
            ?? throw new HttpProblem(
                StatusCodes.Status400BadRequest, Codes.Validation, "The request could not be read.");
        await gateway.WriteAsync(http.Response, dialled, await AnswerAsync(gateway, dialled, began));
    }

    private async Task<Screen> AnswerAsync(IUssdGateway gateway, Dialled dialled, long began)
    {
        var isAsked = false;
        try
        {
            var found = await dialIns.FindAsync(dialled.Phone).WaitAsync(settings.AnswerWithin);
            var accounts = found.FindAll(one => node.Has(new(one.TenantId)));
            if (accounts is [])
                return found.Exists(account => node.MoveOf(new(account.TenantId)) is not null)
                    ? Last("start.moved")
                    : Last("start.unknown");
            if (accounts.Find(one => node.WhyStopped(new(one.TenantId)) is null) is not { } owner)
                return Last("err");
            var key = keys.Lookup("dialogue", $"{gateway.Name}\0{owner.Id}\0{dialled.Session}")[..32];
            var left =
                TimeSpan.FromTicks(Math.Max(0, (settings.AnswerWithin - Stopwatch.GetElapsedTime(began)).Ticks));
            isAsked = true;
            return (Screen)await node.Router.Ask(
                new Dial(new(new(owner.TenantId), EntityKinds.Dialogues, key), new(owner.Id), owner.Stamp(),
                    dialled.Step, dialled.Input, dialled.Sequence, gateway.LengthMax, (int)left.TotalMilliseconds)
                {
                    Accounts = accounts is [_]
                        ? null
                        : [.. accounts.Select(one => new DialledAccount(new(one.Id), one.Stamp()))],
                },
                left + WayBack);
        }
        catch (Exception fault) when (fault is AskTimeoutException or TimeoutException || StorageFaults.IsOutage(fault))
        {
            return Last(isAsked ? "unsure" : "err");
        }
    }

    // Before anybody is known, only a node of one organization has a name and a language.
    private Screen Last(string id)
    {
        var only = node.Organizations is [var one] ? one : null;
        var name = PhoneTexts.NameOf(only is null ? "Growr" : Sender.Of(only));
        return new(PhoneTexts.Of(only?.Locale).Say(id, ("org", name)), IsLast: true);
    }

    private const int BodyBytesMax = 8 * 1024;
    internal static readonly TimeSpan WayBack = TimeSpan.FromMilliseconds(400);
}
