using Growr.Actors.Common;
using Growr.Actors.Statements;
using Growr.Host.Accounts;
using Growr.Host.Api.Tenancy;
using Growr.Host.Tenancy;
using Growr.Host.UseCases;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Api.Imports;

/// <summary>
/// POST /imports/members and /imports/loans take what an organization has in a spreadsheet when it begins here, as the
/// body or as the file of a form. They tell what would become of each row: only dryRun=false takes them.
/// </summary>
internal sealed class ImportEndpoint(MemberImport members, LoanImport loans, AuditLog audit, CallerReader callers)
{
    // Each holds what it reads.
    private readonly SemaphoreSlim _turn = new(AtOnceMax);

    /// <summary>Answers a request to one of its places.</summary>
    public required Quotas Quotas { get; init; }

    /// <returns>False for any other place.</returns>
    public async Task<bool> TryHandleAsync(HttpContext http)
    {
        var isOfLoans = http.Request.Path == LoansPath;
        if (!isOfLoans && http.Request.Path != MembersPath)
            return false;
        if (!HttpMethods.IsPost(http.Request.Method))
        {
            http.Response.Headers.Allow = HttpMethods.Post;
            throw new HttpProblem(StatusCodes.Status405MethodNotAllowed, Codes.Validation, "POST a list here.");
        }
        var (caller, action) = (await callers.ReadAsync(http), isOfLoans ? LoanImport.Action : MemberImport.Action);
        ImportAnswer answer;
        try
        {
            var scope = Gate.ScopeOf(caller, isOfLoans ? LoanImport.Access : MemberImport.Access);
            await Quotas.AdmitImportAsync(caller);
            answer = await AnswerAsync(http, (file, form) =>
                isOfLoans ? loans.RunAsync(caller, file, form) : members.RunAsync(caller, scope, file, form)
            );
        }
        catch (RefusedError refused)
        {
            // What a repeat can mend is no refusal: some rows may have been taken.
            var outcome = refused.Refusal.Retryable ? AuditLog.Failed : refused.Refusal.Code;
            if (caller.Session is not null)
                await audit.RefuseAsync(caller.Tenant, caller.User, action, outcome);
            throw HttpProblem.Of(refused.Refusal);
        }
        catch (BadHttpRequestException wrong) when (wrong.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            throw TooLarge;
        }
        // Whatever else it was is told by who called; a problem with the request began nothing.
        catch (Exception fault) when (fault is not HttpProblem)
        {
            if (caller.Session is not null)
                await audit.RefuseAsync(caller.Tenant, caller.User, action, AuditLog.Failed);
            throw;
        }
        if (answer.IsDone)
            await audit.AppendAsync(caller.Tenant, caller.User, action, null, AuditLog.Done);
        await answer.WriteAsync(http);
        return true;
    }

    private async Task<ImportAnswer> AnswerAsync(HttpContext http, Func<Stream, ImportForm, Task<ImportAnswer>> run)
    {
        if (http.Request.ContentLength > BytesMax)
            throw TooLarge;
        if (!await _turn.WaitAsync(TurnWithin, http.RequestAborted))
            throw new HttpProblem(
                StatusCodes.Status503ServiceUnavailable,
                Codes.Timeout,
                "Other lists are being read. Send the same again in a minute."
            );
        try
        {
            await using var file = await UploadedFile.ReadAsync(http, "file", BytesMax);
            var form = ImportForm.Of(file.Field);
            return await Task.Run(() => run(file.Content, form));
        }
        catch (StatementException wrong)
        {
            throw RefusedError.Invalid(wrong.Argument, wrong.Message);
        }
        finally
        {
            _turn.Release();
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
    private const int AtOnceMax = 2;
    private static readonly TimeSpan TurnWithin = TimeSpan.FromSeconds(20);
}
