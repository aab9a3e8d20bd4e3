using Growr.Actors.Statements;
using Growr.Features.Statements;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Endpoints;

/// <summary>
/// POST /statements takes a file as the bank gives it, as the body or as the file of a form, from those who may ask
/// <c>reconcile</c>. The file waits in a temporary one that is deleted with the request; the answer is written entry by
/// entry.
/// </summary>
internal sealed class StatementEndpoint(Gate gate, CallerReader callers, Uploads uploads, FileTurns files) : IEndpoint
{
    public const string Path = "/statements";

    public IEnumerable<HttpRoute> Routes => [new(Path, HandleAsync) { Name = Path, UnderOwnName = OwnNameUse.Served }];

    private async Task HandleAsync(HttpContext http)
    {
        if (!HttpMethods.IsPost(http.Request.Method))
        {
            http.Response.Headers.Allow = HttpMethods.Post;
            throw new HttpProblem(StatusCodes.Status405MethodNotAllowed, Codes.Validation, "POST a statement here.");
        }
        var caller = await callers.ReadAsync(http);
        var answer = await gate.HandleFileAsync(caller, Use, _ => AnswerAsync(http, caller));
        await answer.WriteAsync(http);
    }

    private async Task<StatementAnswer> AnswerAsync(HttpContext http, Caller caller)
    {
        if (http.Request.ContentLength > BytesMax)
            throw TooLarge;
        var stop = http.RequestAborted;
        try
        {
            await uploads.ReceiveAsync(http, caller, BytesMax);
            var sent = await UploadedFile.ReadAsync(http, StatementException.File);
            var form = StatementForm.Of(sent.Field);
            var desk = new StatementDesk(gate.Node);
            Statement? read = null;
            var found = await files.WorkAsync(caller.Tenant, sent.Content, file => desk.ReconcileAsync(
                caller, async hints => read = await file.ReadStatementAsync(hints), form.Wishes, stop), stop);
            return new StatementAnswer(found, form, read!.Columns);
        }
        catch (BadHttpRequestException wrong) when (wrong.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            throw TooLarge;
        }
    }

    private static HttpProblem TooLarge =>
        new(
            StatusCodes.Status413PayloadTooLarge,
            Codes.Validation,
            $"A file can have at most {BytesMax / 1024 / 1024} MB. Export shorter periods, such as one week "
                + $"each, and send them one by one."
        );

    private static readonly FileUse Use =
        new("reconcile", StatementDesk.Access with { ForKeys = ApiRight.ReadAccounts });

    /// <summary>50,000 entries of camt.053 with all their details.</summary>
    private const long BytesMax = 200L * 1024 * 1024;
}
