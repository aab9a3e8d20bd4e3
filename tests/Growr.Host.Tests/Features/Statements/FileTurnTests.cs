using System.Net;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Statements;
using Growr.Features.Core;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Statements;

public sealed class FileTurnTests(LendingHouse house)
{
    private const string Text = "date,amount,reference,name,phone\n2026-01-11,1,a,Amina,0713700001\n";

    private static readonly StatementHints Hints = new(Currency.Parse("KES"), new DateOnly(2026, 1, 12));
    private static readonly TimeSpan Within = TimeSpan.FromSeconds(15);

    [Theory]
    [InlineData("/statements")]
    [InlineData("""/imports/members?columns={"amount":""}""")]
    public async Task Slow_uploads_hold_up_nobody(string path)
    {
        var (to, rest) = (new Uri(house.Admin.Endpoint, path), new TaskCompletionSource());
        using var http = new HttpClient(new SocketsHttpHandler { Expect100ContinueTimeout = Within });
        http.DefaultRequestHeaders.Authorization = new("Bearer", house.Stranger.Token);
        http.DefaultRequestHeaders.ExpectContinue = true;
        SlowFile[] slow = [new(rest.Task), new(rest.Task)];
        var answers = Task.WhenAll(slow.Select(file => http.PostAsync(to, file)));
        try
        {
            await Task.WhenAll(slow.Select(file => file.Begun.Task)).WaitAsync(Within);
            foreach (var admin in (ApiClient[])[house.Admin, house.Stranger])
            {
                using var answer = await admin.SendAsync(new StringContent(Text), to: to);
                Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
            }
        }
        finally
        {
            rest.SetResult();
        }
        Assert.All(await answers, answer => Assert.Equal(HttpStatusCode.OK, answer.StatusCode));
    }

    [Fact]
    public async Task Long_work_of_organizations_holds_up_only_their_own_files()
    {
        var (turns, end) = (new FileTurns(Within), new TaskCompletionSource<bool>());
        Task<bool>[] imports = [.. "abc".Select(name => WorkAsync(turns, $"{name}", async file =>
            (await file.ReadStatementAsync(Hints)).Entries.Length == 1 && await end.Task))];
        var second = WorkAsync(turns, "a", _ => Task.FromResult(end.Task.IsCompleted));
        Assert.Single((await WorkAsync(turns, "d", file => file.ReadStatementAsync(Hints)).WaitAsync(Within)).Entries);
        end.SetResult(true);
        Assert.DoesNotContain(false, await Task.WhenAll(imports.Append(second)));
    }

    [Fact]
    public async Task Reading_ends_with_its_request_or_its_time_and_frees_its_turn()
    {
        var turns = new FileTurns(Within);
        for (var i = 0; i < 3; i++)
        {
            using var left = new CancellationTokenSource();
            using var endless = new EndlessFile(left.Cancel);
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => ReadAsync(endless, left.Token));
        }
        turns = new FileTurns(TimeSpan.Zero);
        using var file = new EndlessFile(() => { });
        var refused = await Assert.ThrowsAsync<RefusedError>(() => ReadAsync(file, CancellationToken.None));
        Assert.Contains("more than 0 seconds", refused.Message, StringComparison.Ordinal);

        async Task ReadAsync(Stream content, CancellationToken stop) =>
            await turns.WorkAsync(new TenantId("a"), content, sent => sent.ReadStatementAsync(Hints), stop);
    }

    private static Task<T> WorkAsync<T>(FileTurns turns, string tenant, Func<SentFile, Task<T>> work) =>
        turns.WorkAsync(new TenantId(tenant), new MemoryStream(Encoding.UTF8.GetBytes(Text)), work, default);

    /// <summary>Has begun when the node asks for its body.</summary>
    private sealed class SlowFile(Task rest) : HttpContent
    {
        public TaskCompletionSource Begun { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context)
        {
            await stream.WriteAsync(Encoding.UTF8.GetBytes(Text + new string('\n', 100_000)));
            await stream.FlushAsync();
            Begun.SetResult();
            await rest.WaitAsync(TimeSpan.FromMinutes(1));
        }

        protected override bool TryComputeLength(out long length)
        {
            length = 0;
            return false;
        }
    }

    private sealed class EndlessFile(Action onRead) : MemoryStream
    {
        public override int Read(Span<byte> buffer)
        {
            onRead();
            buffer.Fill((byte)'a');
            return buffer.Length;
        }
    }
}
