using Growr.Features.Imports;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Endpoints;

/// <summary>
/// The routes below /imports take a spreadsheet by POST, as the body or as the file of a form. They tell what would
/// become of each row: only dryRun=false takes them.
/// </summary>
internal sealed class ImportEndpoint(
    MemberImport members, LoanImport loans, RepaymentImport repayments, Gate gate, CallerReader callers,
    Uploads uploads, FileTurns files) : IEndpoint
{
    public IEnumerable<HttpRoute> Routes =>
    [
        At(MembersPath, MemberImport.Use, (call, file, form, _) =>
            members.RunAsync(call.Caller, call.Scope, file, form)),
        At(LoansPath, LoanImport.Use, (call, file, form, _) => loans.RunAsync(call.Caller, file, form)),
        At("/imports/guarantors", GuarantorImport.Use, (call, file, form, _) =>
            call.Get<GuarantorImport>().RunAsync(call, file, form)),
        At("/imports/collateral", CollateralImport.Use, (call, file, form, _) =>
            call.Get<CollateralImport>().RunAsync(call, file, form)),
        At(RepaymentsPath, RepaymentImport.Use, (call, file, form, fields) =>
            repayments.RunAsync(call, file, form, ListedTransfer.Of(fields, call.Organization.Currency))),
    ];

    private delegate Task<ImportAnswer> Import(Call call, SentFile file, ImportForm form, Func<string, string?> fields);

    private HttpRoute At(string path, FileUse use, Import run) =>
        new(path, http => HandleAsync(http, use, run)) { Name = path, UnderOwnName = OwnNameUse.Served };

    private async Task HandleAsync(HttpContext http, FileUse use, Import run)
    {
        if (!HttpMethods.IsPost(http.Request.Method))
        {
            http.Response.Headers.Allow = HttpMethods.Post;
            throw new HttpProblem(StatusCodes.Status405MethodNotAllowed, Codes.Validation, "POST a list here.");
        }
        var caller = await callers.ReadAsync(http);
        var answer = await gate.HandleFileAsync(caller, use, call => AnswerAsync(http, call, run), done => done.IsDone);
        http.Response.ContentType = "application/json; charset=utf-8";
        await answer.WriteAsync(http.Response.BodyWriter, caller.Language, http.RequestAborted);
    }

    private async Task<ImportAnswer> AnswerAsync(HttpContext http, Call call, Import run)
    {
        if (http.Request.ContentLength > BytesMax)
            throw TooLarge;
        var stop = http.RequestAborted;
        try
        {
            await uploads.ReceiveAsync(http, call.Caller, BytesMax);
            var sent = await UploadedFile.ReadAsync(http, "file");
            var form = ImportForm.Of(sent.Field);
            return await files.WorkAsync(call.Tenant, sent.Content, file => run(call, file, form, sent.Field), stop);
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
    public const string RepaymentsPath = "/imports/repayments";

    private const long BytesMax = 20L * 1024 * 1024;
}
