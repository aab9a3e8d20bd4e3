using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Rails;
using Growr.Host.Api;
using Growr.Host.Node;
using Growr.Host.UseCases;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Rails;

/// <summary>Takes the callbacks of providers. A callback is granted only when what it says is stored.</summary>
internal sealed class RailEndpoint(GrowrNode node, MobileMoney money)
{
    /// <summary>The organization that an address is for; null for other addresses.</summary>
    public static string? OwnerOf(PathString path) => PartsOf(path)?[0];

    /// <summary>The provider that calls; null for an address that is none of a provider, or a caller that is not.
    /// </summary>
    public async ValueTask<Rail?> FindAsync(HttpContext http) =>
        PartsOf(http.Request.Path) is [var owner, var token, var subject, _] && node.Has(new(owner))
            ? (await money.Rails.OfAsync(new(owner)))
                .Find(rail => rail.Opens(token, subject, http.Connection.RemoteIpAddress))
            : null;

    public async Task HandleAsync(HttpContext http, Rail rail)
    {
        var parts = PartsOf(http.Request.Path)!;
        var (subject, ending) = (parts[2], parts[3]);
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
            Stored(await money.Reports.ReportAsync(rail, paid, isProven: false));
        else
            throw NotUnderstood;
        http.Response.ContentType = "application/json";
        await http.Response.WriteAsync(rail.Provider.Answer(isTaken));
    }

    private async Task HearAsync(Rail rail, string subject, string ending, JsonElement body)
    {
        var (kind, key) = Rail.OrderIn(subject);
        var id = RailReports.IdOf(rail.Tenant, kind, key);
        var news = rail.Provider.ReadNews(kind, ending, body) ?? throw NotUnderstood;
        if (news.Outcome != RailOutcome.Unknown)
            Stored(await money.Reports.HearAsync(id, kind, news, caller: rail));
        else if (news.CallsForQuestion)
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

    private static string[]? PartsOf(PathString path) =>
        path.StartsWithSegments(Rail.Path, out var rest) && rest.Value?.Split('/') is ["", _, _, _, _] parts
            ? parts[1..]
            : null;

    private static HttpProblem NotUnderstood =>
        new(StatusCodes.Status400BadRequest, Codes.Validation, "The request could not be read.");
}
