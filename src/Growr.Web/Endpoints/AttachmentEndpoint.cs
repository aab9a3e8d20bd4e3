using System.Text.Json;
using Growr.Features.Accounts;
using Growr.Features.Core.Pictures;
using Growr.Features.MemberFiles;
using Growr.Web.Http;
using Growr.Web.Portals;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Endpoints;

/// <summary>POST /files/USER?kind= adds an attachment to a member's file, and GET /files/USER/ID?reason= serves one.
/// </summary>
internal sealed class AttachmentEndpoint(
    Attachments attachments, Gate gate, CallerReader callers, Uploads uploads, FileTurns files)
    : IEndpoint
{
    public IEnumerable<HttpRoute> Routes =>
    [
        At("/files/{user}", HttpMethods.Post, AddAsync), At("/files/{user}/{id}", HttpMethods.Get, ServeAsync),
    ];

    private HttpRoute At(string pattern, string method, Func<HttpContext, Caller, ActorId, Task> answer) =>
        new(pattern, async http =>
        {
            if (http.Request.Method != method)
            {
                http.Response.Headers.Allow = method;
                throw new HttpProblem(StatusCodes.Status405MethodNotAllowed, Codes.Validation, $"Use {method} here.");
            }
            await answer(http, await callers.ReadAsync(http), new(http.Value("user")));
        })
        {
            When = (_, value) => Ids.IsValid(value("user")),
            Name = "/files",
            UnderOwnName = OwnNameUse.Served,
        };

    private async Task AddAsync(HttpContext http, Caller caller, ActorId member)
    {
        var stop = http.RequestAborted;
        var added = await gate.HandleFileAsync(caller, Attachments.Adding with { Target = member.Value }, async call =>
        {
            var sent = await ReceiveAsync(http, caller);
            var kind = CodeOf<AttachmentKind>("kind", sent.Field("kind") ?? "");
            return await files.WorkAsync(
                caller.Tenant, sent.Content, file => attachments.AddAsync(call, member, kind, file), stop);
        });
        await http.Response.WriteAsJsonAsync(added, Wire, stop);
    }

    private async Task ServeAsync(HttpContext http, Caller caller, ActorId member)
    {
        ProfileReason? reason = http.Request.Query["reason"] is [{ } given, ..]
            ? CodeOf<ProfileReason>("reason", given)
            : null;
        var use = Attachments.Reading with { Target = member.Value, Reason = reason };
        var file = await gate.HandleFileAsync(
            caller, use, call => Download.OfAttachmentAsync(call, member, http.Value("id"), reason));
        await file.WriteAsync(http);
    }

    private async Task<UploadedFile> ReceiveAsync(HttpContext http, Caller caller)
    {
        try
        {
            await uploads.ReceiveAsync(
                http, caller, UploadedFile.RequestBytesFor(Picture.SentBytesMax), pdfBytesMax: Upload.BytesMax);
            return await UploadedFile.ReadAsync(http, "file");
        }
        catch (BadHttpRequestException wrong) when (wrong.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            throw Upload.TooLarge;
        }
    }

    private static T CodeOf<T>(string field, string given) where T : struct, Enum
    {
        var codes = Enum.GetValues<T>().ToDictionary(value => JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{value}"));
        return codes.TryGetValue(given, out var found)
            ? found
            : throw RefusedError.Invalid(field, $"Give one of these as {field}: {string.Join(", ", codes.Keys)}.");
    }

    private static readonly JsonSerializerOptions Wire = WireTypes.JsonOptions();
}
