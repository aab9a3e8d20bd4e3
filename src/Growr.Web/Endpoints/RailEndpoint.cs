using System.Text.Json;
using Growr.Actors.Rails;
using Growr.Features.Rails;
using Growr.Features.Rails.Balances;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Endpoints;

/// <summary>Takes the callbacks of providers. A callback is granted only when what it says is stored.</summary>
internal sealed class RailEndpoint(
    GrowrNode node, RailAccounts rails, RailReports reports, RailRefusals refusals, MobileMoney money,
    ProviderBalances balances) : IEndpoint
{
    public IEnumerable<HttpRoute> Routes =>
    [
        new($"{Rail.Path}/{{tenant}}/{{token}}/{{subject}}/{{ending}}", HandleAsync)
        {
            // A provider stands for many people, and has shown a secret.
            IsCounted = async http => await FindAsync(http) is null,
            Name = Rail.Path,
        },
        HttpRoute.NothingBelow(Rail.Path),
    ];

    /// <summary>The provider that calls; null for an address that is none of a provider, or a caller that is not.
    /// </summary>
    private async Task<Rail?> FindAsync(HttpContext http)
    {
        var (tenant, subject) = (new TenantId(http.Value("tenant")), http.Value("subject"));
        return !node.Has(tenant) ? null : (await rails.OfAsync(tenant)).Find(Opens)
            ?? (subject == Rail.Payments ? (await rails.FormerAsync(tenant)).Find(Opens) : null);

        bool Opens(Rail rail) => rail.Opens(http.Value("token"), subject, http.Connection.RemoteIpAddress);
    }

    private async Task HandleAsync(HttpContext http)
    {
        if (node.MoveOf(new(http.Value("tenant"))) is { } move)
            throw HttpProblem.Of(move.ToRefusal());
        var rail = await FindAsync(http) ?? throw HttpProblem.NothingHere;
        var (subject, ending) = (http.Value("subject"), http.Value("ending"));
        using var body = await ReadAsync(http);
        var isTaken = true;
        if (subject != Rail.Payments)
            await HearAsync(rail, subject, ending, body.RootElement);
        else if (rail.Provider.ReadPayment(body.RootElement) is not { } paid)
            throw NotUnderstood;
        else if (ending == Rail.Validation)
            isTaken = PaybillCode.Read(paid.Reference) is not { } code
                || await node.Entities.Query<ExpectedView>(new GetExpected(Expected.IdOf(rail.Tenant, code))) != null;
        else if (ending == Rail.Confirmation)
            Stored(await reports.ReportAsync(rail, paid, isProven: false));
        else
            throw NotUnderstood;
        http.Response.ContentType = "application/json";
        await http.Response.WriteAsync(rail.Provider.Answer(isTaken));
    }

    private async Task HearAsync(Rail rail, string subject, string ending, JsonElement body)
    {
        var (kind, key) = Rail.OrderIn(subject);
        var news = rail.Provider.ReadNews(kind, ending, body) ?? throw NotUnderstood;
        if (key == RailRefusals.Trial)
        {
            await refusals.HearOfTrialAsync(rail, kind, news);
            return;
        }
        if (key.StartsWith(ProviderBalances.KeyPrefix, StringComparison.Ordinal))
        {
            await balances.HearAsync(rail, kind, key, news);
            return;
        }
        var id = RailReports.IdOf(rail.Tenant, kind, key);
        if (news.Outcome == RailOutcome.Unknown)
            await refusals.HearAsync(rail, id, kind, news);
        else
            Stored(await reports.HearAsync(rail, id, kind, news, isCallback: true));
        if (news.CallsForQuestion)
            await money.HurryAsync(id);
    }

    private static void Stored(CommandReply reply)
    {
        if (reply is Replies.Refused { Refusal: { Retryable: true } later })
            throw new HttpProblem(StatusCodes.Status503ServiceUnavailable, later.Code, later.Message);
        reply.OrThrow();
    }

    private static async Task<JsonDocument> ReadAsync(HttpContext http)
    {
        try
        {
            return await JsonDocument.ParseAsync(http.Request.Body, cancellationToken: http.RequestAborted);
        }
        catch (JsonException)
        {
            throw NotUnderstood;
        }
    }

    private static HttpProblem NotUnderstood =>
        new(StatusCodes.Status400BadRequest, Codes.Validation, "The request could not be read.");
}
