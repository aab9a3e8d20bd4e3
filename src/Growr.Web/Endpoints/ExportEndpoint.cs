using System.Globalization;
using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Exports;
using Growr.Features.Statements;
using Growr.Node.Tenancy;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Growr.Web.Endpoints;

/// <summary>
/// Files for the accountant: <c>/export/payments.csv?from=2026-01-01&amp;until=2026-01-31</c>, by GET or POST, with the
/// session of the API. For admins, auditors and API keys; each is in the audit log before its first byte leaves.
/// </summary>
internal sealed class ExportEndpoint(CallerReader callers, Gate gate, OrganizationDownload download) : IEndpoint
{
    private const string Path = "/export";
    private static readonly string[] Names = [.. ExportTables.Names, .. RegisterTables.Names];
    private readonly FairQueue _turns = new(AtOnceMax, TimeProvider.System, isScarce: true, ceiling: Ceiling);

    public IEnumerable<HttpRoute> Routes =>
        [new($"{Path}/{{*file}}", HandleAsync) { Name = Path, UnderOwnName = OwnNameUse.Served }];

    private async Task HandleAsync(HttpContext http)
    {
        var file = http.Value("file");
        if (!HttpMethods.IsGet(http.Request.Method) && !HttpMethods.IsPost(http.Request.Method))
        {
            http.Response.Headers.Allow = "GET, POST";
            throw new HttpProblem(
                StatusCodes.Status405MethodNotAllowed,
                Codes.Validation,
                "Ask for an export with GET or POST."
            );
        }
        var caller = await callers.ReadAsync(http);
        if (file.Equals(OrganizationDownload.FileName, StringComparison.OrdinalIgnoreCase))
        {
            await download.HandleAsync(http, caller);
            return;
        }
        var name =
            file.Split('.') is [var wanted, "csv" or "xlsx"]
            && Names.Contains(wanted)
                ? wanted
                : throw new HttpProblem(
                    StatusCodes.Status404NotFound,
                    Codes.NotFound,
                    $"There is no such export. There are {string.Join(", ", Names)}, "
                        + $"each as .csv and .xlsx, such as {Path}/payments.csv."
                );
        IDisposable? turn = null;
        try
        {
            var use = new FileUse("export", ToRead(Act.ReadLoans)) { Target = name };
            var table = await gate.HandleFileAsync(caller, use, async call =>
            {
                RequireWholeOrganization(call);
                var isOfToday = RegisterTables.Names.Contains(name);
                if (isOfToday && http.Request.Query.Keys.Any(key => key != "branch"))
                    throw Invalid("This export shows today, and takes no period.");
                var (from, until) = Period(http.Request.Query);
                var branch = StatementForm.NumberIn(key => http.Request.Query[key], "branch");
                var view = ViewOf(http.Request.Query) with { Branch = call.ReadBranch(branch) };
                turn = await _turns.EnterAsync(call.Tenant, AtOnceMax, isEssential: false, http.RequestAborted)
                    ?? throw Busy(http);
                return await (isOfToday
                    ? RegisterTables.ReadAsync(call, name, view)
                    : ExportTables.ReadAsync(call, name, from, until, http.RequestAborted, view));
            });
            // Until the first row is there, a fault can still be answered as one.
            await using var rows = table.Rows.GetAsyncEnumerator(http.RequestAborted);
            table = table with { Rows = RestAsync(rows, await rows.MoveNextAsync()) };
            var ending = file[file.LastIndexOf('.')..];
            if (gate.Node.IsSandbox(caller.Tenant))
                await SendAsync(http, table.Marked(), $"{ExportTable.SandboxMark}-{name}{ending}");
            else
                await SendAsync(http, table, $"{name}{ending}");
        }
        finally
        {
            turn?.Dispose();
        }
    }

    private static async IAsyncEnumerable<T> RestAsync<T>(IAsyncEnumerator<T> begun, bool hasRow)
    {
        for (; hasRow; hasRow = await begun.MoveNextAsync())
            yield return begun.Current;
    }

    private static HttpProblem Busy(HttpContext http)
    {
        http.Response.Headers.RetryAfter = "5";
        return new(StatusCodes.Status429TooManyRequests, Codes.RateLimited,
            "Other exports are being written. Try again in a few seconds.");
    }

    private static async Task SendAsync(HttpContext http, ExportTable table, string file)
    {
        var isCsv = file.EndsWith(".csv", StringComparison.Ordinal);
        http.Response.ContentType = isCsv ? CsvExport.MediaType : XlsxExport.MediaType;
        http.Response.Headers.ContentDisposition = $"attachment; filename=\"{file}\"";
        // The parts of a workbook end with a few bytes that are not written asynchronously.
        http.Features.Get<IHttpBodyControlFeature>()!.AllowSynchronousIO = !isCsv;
        await (
            isCsv
                ? CsvExport.WriteAsync(table, http.Response.Body, http.RequestAborted)
                : XlsxExport.WriteAsync(table, http.Response.Body, http.RequestAborted)
        );
    }

    /// <summary>Loans, payments and capital of the whole organization: for who may read all of them.</summary>
    private static void RequireWholeOrganization(Call call)
    {
        if (call.Scope != Scope.OwnOrganization || !call.Node.Has(call.Tenant)
            || Gate.ScopeOf(call.Caller, ToRead(Act.HandleFunding)) != Scope.OwnOrganization)
            throw new RefusedError(Codes.Forbidden, "Exports are for admins and auditors of a lender.");
    }

    private static Access ToRead(Act act) => Access.To(act) with { ForKeys = ApiRight.ReadAccounts };

    private static (DateOnly From, DateOnly Until) Period(IQueryCollection query)
    {
        if (query.Keys.Except(["from", "until", "chart", "basis", "rows", "branch"]).FirstOrDefault() is { } unknown)
            throw Invalid(
                $"\"{unknown}\" is not a parameter of an export. Use from, until and basis, such as "
                    + $"?from=2026-01-01&until=2026-01-31."
            );
        var (from, until) = (Day(query, "from") ?? DateOnly.MinValue, Day(query, "until") ?? DateOnly.MaxValue);
        return from <= until
            ? (from, until)
            : throw Invalid($"until: {until:yyyy-MM-dd} is before from, {from:yyyy-MM-dd}.");
    }

    private static LedgerView ViewOf(IQueryCollection query)
    {
        if (Differs("chart", "full"))
            throw Invalid($"Exports always have the full chart of accounts. Leave out the parameter chart.");
        if (Differs("rows", "1.2.0"))
            throw Invalid($"Exports have one kind of row, as on the period's last day. Leave out the parameter rows.");
        if (Differs("basis", "accrual") && Differs("basis", "cash"))
            throw Invalid($"basis: \"{query["basis"]}\" is not known. Use accrual or cash.");
        return new(IsCashBasis: query["basis"] == "cash");

        bool Differs(string name, string value) => query.TryGetValue(name, out var given) && given != value;
    }

    private static DateOnly? Day(IQueryCollection query, string name) =>
        !query.TryGetValue(name, out var given) ? null
        : DateOnly.TryParseExact(given, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            ? day
        : throw Invalid($"{name}: \"{given}\" is not a calendar date, such as 2026-01-15.");

    private static HttpProblem Invalid(Phrase message) =>
        new(StatusCodes.Status400BadRequest, Codes.Validation, message);

    // Each reads whole books.
    private const int AtOnceMax = 4;
    private const int Ceiling = 16;
}
