using System.Net;
using Growr.Features.Backups;
using Growr.Features.Backups.Age;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Growr.Host.Tests.Backup.Leaving;

/// <summary>An organization's bucket on loopback, with its recovery key. It keeps the files in a folder.</summary>
internal sealed class TestBucket(WebApplication app) : IAsyncDisposable
{
    private readonly TestFolder _folder = new();

    public RecoveryKey Key { get; } = RecoveryKey.New();

    public string Url => $"{app.Urls.First()}/copies";

    public string Folder => _folder.Path;

    public SetOrganizationBackup Setting => new($"{Key.Recipient}", Url, "office", "secret", LeavingSteps.KeyEnding);

    /// <summary>How many pieces of files it has given out.</summary>
    public int Downloads { get; private set; }

    /// <summary>Answers in the bucket's place.</summary>
    public RequestDelegate? Instead { get; set; }

    public static async Task<TestBucket> OpenAsync()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddSingleton<IHostLifetime, CommandLifetime>();
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        var app = builder.Build();
        var bucket = new TestBucket(app);
        app.Run(http => (bucket.Instead ?? bucket.AnswerAsync)(http));
        await app.StartAsync();
        return bucket;
    }

    /// <summary>Leaves all requests unanswered, and ends when the first one has come.</summary>
    public Task StallAsync()
    {
        var asked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Instead = http =>
        {
            asked.TrySetResult();
            return Task.Delay(Timeout.Infinite, http.RequestAborted);
        };
        return asked.Task.WaitAsync(Wait.Patience);
    }

    public void Refuse() => Instead = http =>
    {
        http.Response.StatusCode = StatusCodes.Status403Forbidden;
        return http.Response.WriteAsync("<Error><Code>AccessDenied</Code></Error>");
    };

    public async Task RestoreAsync(string data)
    {
        var restore = await InProcess.RunAsync(
            "restore", Folder, "--data", data, "--recovery-key-file", _folder.Write("key", Key.Reveal()));
        Assert.True(restore.ExitCode == 0, string.Join('\n', restore.Errors));
    }

    public async ValueTask DisposeAsync()
    {
        await app.DisposeAsync();
        _folder.Dispose();
    }

    private async Task AnswerAsync(HttpContext http)
    {
        var path = Path.Combine(Folder, Path.GetFileName(http.Request.Path.Value!));
        if (HttpMethods.IsPut(http.Request.Method))
        {
            await using var file = File.Create(path);
            await http.Request.Body.CopyToAsync(file);
        }
        else if (HttpMethods.IsDelete(http.Request.Method))
            File.Delete(path);
        else if (http.Request.GetTypedHeaders().Range?.Ranges.Single() is { From: { } first, To: { } last })
        {
            Downloads++;
            var piece = (await File.ReadAllBytesAsync(path)).AsMemory((int)first, (int)(last - first + 1));
            http.Response.StatusCode = StatusCodes.Status206PartialContent;
            http.Response.ContentLength = piece.Length;
            await http.Response.Body.WriteAsync(piece);
        }
        else
        {
            var entries = new DirectoryInfo(Folder).GetFiles("growr-*")
                .Select(file => $"<Contents><Key>{file.Name}</Key><Size>{file.Length}</Size></Contents>");
            await http.Response.WriteAsync($"<ListBucketResult>{string.Concat(entries)}</ListBucketResult>");
        }
    }
}
