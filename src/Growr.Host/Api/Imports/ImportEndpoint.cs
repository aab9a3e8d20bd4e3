using Growr.Actors.Common;
using Growr.Actors.Statements;
using Growr.Host.UseCases;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Api.Imports;

/// <summary>
/// POST /imports/members and /imports/loans take what an organization has in a spreadsheet when it begins here, as the
/// body or as the file of a form. They tell what would become of each row: only dryRun=false takes them.
/// </summary>
internal sealed class ImportEndpoint(MemberImport members, LoanImport loans, Gate gate, CallerReader callers)
{
    // Each holds what it reads.
    private readonly SemaphoreSlim _turn = new(AtOnceMax);

    /// <summary>Answers a request to one of its places.</summary>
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
        var caller = await callers.ReadAsync(http);
        var answer = await gate.HandleFileAsync(
            caller,
            isOfLoans ? LoanImport.Use : MemberImport.Use,
            call => AnswerAsync(http, (file, form) =>
                isOfLoans ? loans.RunAsync(caller, file, form) : members.RunAsync(caller, call.Scope, file, form)),
            done => done.IsDone);
        await answer.WriteAsync(http, caller.Language);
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
        catch (BadHttpRequestException wrong) when (wrong.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            throw TooLarge;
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
