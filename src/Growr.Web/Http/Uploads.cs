using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Growr.Web.Http;

/// <summary>
/// Lets the body of a request arrive in a <see cref="ScratchFile"/>. It holds no turn meanwhile, so a slow line costs
/// only its own user. The framework would keep a form's files in plain, and leave them behind after a crash.
/// </summary>
internal sealed class Uploads(HttpSettings settings)
{
    // The bytes that each sender's running requests have announced.
    private readonly Dictionary<(TenantId Tenant, ActorId Actor), long> _sending = [];

    /// <summary>Afterwards the request's body can be read in any order, until the request ends.</summary>
    /// <remarks>A lower limit for a PDF applies as soon as its first bytes have shown what it is.</remarks>
    /// <exception cref="RefusedError">TIMEOUT: this person or key is sending too much.</exception>
    /// <exception cref="BadHttpRequestException">It is too large, or its sender has stalled.</exception>
    public async Task ReceiveAsync(HttpContext http, Caller sender, long bytesMax, int? pdfBytesMax = null)
    {
        if (http.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } limit)
            limit.MaxRequestBodySize = bytesMax;
        Reserve(http, (sender.Tenant, sender.Actor), Math.Min(http.Request.ContentLength ?? bytesMax, bytesMax));
        var file = new ScratchFile();
        http.Response.RegisterForDispose(file);
        await CopyAsync(http, file, until: ScratchFile.ChunkBytes);
        if (pdfBytesMax is { } size && http.Request.ContentLength > UploadedFile.RequestBytesFor(size) && IsPdf(file))
            throw new BadHttpRequestException("large PDF", StatusCodes.Status413PayloadTooLarge);
        await CopyAsync(http, file, until: long.MaxValue);
        http.Request.Body = file;
    }

    // The server's lowest rate is an average, so a sender who began fast could stand still for hours.
    private async Task CopyAsync(HttpContext http, ScratchFile file, long until)
    {
        using var stalled = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted);
        var buffer = new byte[ScratchFile.ChunkBytes];
        try
        {
            int count;
            do
            {
                stalled.CancelAfter(settings.StalledAfter);
                count = await http.Request.Body.ReadAsync(buffer, stalled.Token);
                file.Append(buffer.AsSpan(0, count));
            }
            while (count > 0 && file.Length < until);
        }
        catch (OperationCanceledException) when (!http.RequestAborted.IsCancellationRequested)
        {
            throw new BadHttpRequestException("stalled sender", StatusCodes.Status408RequestTimeout);
        }
    }

    // In a form, the file follows the headers of its part.
    private static bool IsPdf(ScratchFile file)
    {
        var start = new byte[Math.Min(file.Length, ScratchFile.ChunkBytes)];
        file.ReadExactly(start);
        file.Position = 0;
        return start.AsSpan().StartsWith("%PDF-"u8) || start.AsSpan().IndexOf("\r\n\r\n%PDF-"u8) >= 0;
    }

    private void Reserve(HttpContext http, (TenantId, ActorId) sender, long bytes)
    {
        lock (_sending)
        {
            var total = _sending.GetValueOrDefault(sender) + bytes;
            if (total > MegabytesMax * 1024L * 1024)
                throw new RefusedError(Busy);
            _sending[sender] = total;
        }
        http.Response.OnCompleted(() =>
        {
            lock (_sending)
                if ((_sending[sender] = _sending.GetValueOrDefault(sender) - bytes) == 0)
                    _sending.Remove(sender);
            return Task.CompletedTask;
        });
    }

    private static Refusal Busy => new(
        Codes.Timeout, $"You can send {MegabytesMax} MB at once. Send this file again when your others are done.")
    {
        Retryable = true,
    };

    // Four of the largest statements.
    private const int MegabytesMax = 800;
}
