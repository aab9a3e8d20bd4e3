using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Growr.Features.Accounts.Delivery;

namespace Growr.Host.Tests.Support;

/// <summary>A mail server on loopback that takes one mail after the other and shows them to the test.</summary>
internal sealed class MailInbox : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly Channel<string> _mails = System.Threading.Channels.Channel.CreateUnbounded<string>();
    private readonly Task _running;

    public MailInbox()
    {
        _listener.Start();
        _running = RunAsync();
    }

    /// <summary>What the server says to commands that begin so, instead of 250; the greeting is the answer to "".</summary>
    public Dictionary<string, string> Answers { get; } = [];

    /// <summary>What the server does before it says that it has a letter.</summary>
    public Func<Task> BeforeTaken { get; set; } = () => Task.CompletedTask;

    /// <summary>Whether the server leaves the last word to the client, and the line open.</summary>
    public bool IsSilentAtTheEnd { get; set; }

    public SmtpSettings Settings => new("127.0.0.1", ((IPEndPoint)_listener.LocalEndpoint).Port, false, null, null, "node@growr.example");

    /// <summary>The next mail, as it came.</summary>
    public async Task<string> NextAsync() => await _mails.Reader.ReadAsync().AsTask().WaitAsync(TimeSpan.FromSeconds(60));

    /// <summary>The code in the next mail, of six digits.</summary>
    public async Task<string> CodeAsync() => (await NextAsync()).Split("the code ")[1][..6];

    public async ValueTask DisposeAsync()
    {
        _listener.Stop();
        await _running;
    }

    private async Task RunAsync()
    {
        try
        {
            while (true)
            {
                using var client = await _listener.AcceptTcpClientAsync();
                await TakeAsync(client.GetStream());
            }
        }
        catch (Exception over) when (over is SocketException or IOException or InvalidOperationException) { }
    }

    private async Task TakeAsync(NetworkStream stream)
    {
        using var reader = new StreamReader(stream);
        await using var writer = new StreamWriter(stream) { NewLine = "\r\n", AutoFlush = true };
        await writer.WriteLineAsync(Answers.GetValueOrDefault("", "220 ready"));
        while (await reader.ReadLineAsync() is { } line && (line != "QUIT" || IsSilentAtTheEnd))
        {
            if (line == "QUIT") continue;
            var said = Answers.FirstOrDefault(one => one.Key.Length > 0 && line.StartsWith(one.Key, StringComparison.Ordinal)).Value;
            await writer.WriteLineAsync(said ?? (line == "DATA" ? "354 go on" : "250 done"));
            if (line != "DATA" || said is not null) continue;
            var mail = new List<string>();
            while (await reader.ReadLineAsync() is { } text && text != ".") mail.Add(text);
            await _mails.Writer.WriteAsync(string.Join('\n', mail));
            await BeforeTaken();
            await writer.WriteLineAsync(Answers.GetValueOrDefault(".", "250 taken"));
        }
    }
}
