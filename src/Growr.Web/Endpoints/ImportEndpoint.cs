using Growr.Features.Imports;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Endpoints;

/// <summary>
/// POST /imports/members and /imports/loans take what an organization has in a spreadsheet when it begins here, as the
/// body or as the file of a form. They tell what would become of each row: only dryRun=false takes them.
/// </summary>
internal sealed class ImportEndpoint(
    MemberImport members, LoanImport loans, Gate gate, CallerReader callers, Uploads uploads, FileTurns files)
    : IEndpoint
{
    public IEnumerable<HttpRoute> Routes => [At(MembersPath, isOfLoans: false), At(LoansPath, isOfLoans: true)];

    private HttpRoute At(string path, bool isOfLoans) =>
        new(path, http => HandleAsync(http, isOfLoans)) { Name = path, UnderOwnName = OwnNameUse.Served };

    private async Task HandleAsync(HttpContext http, bool isOfLoans)
    {
        if (!HttpMethods.IsPost(http.Request.Method))
        {
            http.Response.Headers.Allow = HttpMethods.Post;
            throw new HttpProblem(StatusCodes.Status405MethodNotAllowed, Codes.Validation, "POST a list here.");
        }
        var caller = await callers.ReadAsync(http);
        var answer = await gate.HandleFileAsync(
            caller,
            isOfLoans ? LoanImport.Use : MemberImport.Use,
            call => AnswerAsync(http, caller, (file, form) =>
                isOfLoans ? loans.RunAsync(caller, file, form) : members.RunAsync(caller, call.Scope, file, form)),
            done => done.IsDone);
        http.Response.ContentType = "application/json; charset=utf-8";
        await answer.WriteAsync(http.Response.BodyWriter, caller.Language, http.RequestAborted);
    }

    private async Task<ImportAnswer> AnswerAsync(
        HttpContext http, Caller caller, Func<SentFile, ImportForm, Task<ImportAnswer>> run)
    {
        if (http.Request.ContentLength > BytesMax)
            throw TooLarge;
        var stop = http.RequestAborted;
        try
        {
            await uploads.ReceiveAsync(http, caller, BytesMax);
            var sent = await UploadedFile.ReadAsync(http, "file");
            var form = ImportForm.Of(sent.Field);
            return await files.WorkAsync(caller.Tenant, sent.Content, file => run(file, form), stop);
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
            $"A list can have at most {BytesMax / 1024 / 1024} MB. Leave out pictures, or send it in parts."
        );

    public const string MembersPath = "/imports/members";
    public const string LoansPath = "/imports/loans";

    private const long BytesMax = 20L * 1024 * 1024;
}
