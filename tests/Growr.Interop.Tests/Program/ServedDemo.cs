using System.Text.Json;
using Growr.Host.Tests.Support;

namespace Growr.Interop.Tests.Program;

/// <summary>A served demo whose four public books are announced in a hash table of one node.</summary>
public sealed class ServedDemo : IAsyncLifetime
{
    private readonly Stack<GrowrProcess> _started = [];

    public string Bootstrap { get; private set; } = "";

    /// <summary>Host and port.</summary>
    public string[] Tcp { get; private set; } = [];

    /// <summary>The public one, as the demo printed it.</summary>
    public JsonElement LoanBook { get; private set; }

    public async ValueTask InitializeAsync()
    {
        var dht = Start("dht", "bootstrap", "--listen", "127.0.0.1:0", "--json");
        Bootstrap = (await dht.JsonAsync()).GetProperty("bootstrap").GetString()!;
        var growr = Start("demo", "--json", "--serve", "--swarm", "--bootstrap", Bootstrap);
        var report = await growr.JsonAsync();
        Tcp = report.GetProperty("tcp").GetString()!.Split(':');
        LoanBook = report.GetProperty("books").EnumerateArray().First(book =>
            book.GetProperty("name").GetString() == "loans" && book.GetProperty("public").GetBoolean());
        // Each of the three lenders has four public books.
        for (var book = 0; book < 12; book++)
            Assert.True((await growr.JsonAsync()).TryGetProperty("announced", out _));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _started)
        {
            await process.SignalAsync("TERM");
            await process.EndAsync();
            await process.DisposeAsync();
        }
    }

    private GrowrProcess Start(params string[] arguments)
    {
        _started.Push(GrowrProcess.Start(arguments));
        return _started.Peek();
    }
}
