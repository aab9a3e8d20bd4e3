using System.Text.Json;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Demo;

/// <summary>
/// One <c>growr demo --json --serve --swarm</c> that the tests of a served story share, in a DHT of one <c>growr dht bootstrap</c>.
/// </summary>
public sealed class ServedStory : IAsyncLifetime
{
    private readonly OnDemand _shared;
    private GrowrProcess _dht = null!;
    private GrowrProcess _growr = null!;

    public ServedStory() => _shared = new OnDemand(StartAsync);

    /// <summary>The object it printed.</summary>
    public JsonElement Report { get { _shared.Wait(); return field; } private set; }

    public string Tcp => Report.GetProperty("tcp").GetString()!;

    /// <summary>Where the DHT begins.</summary>
    public string Bootstrap { get { _shared.Wait(); return field; } private set; } = "";

    /// <summary>What it printed next: a line for each book it announced.</summary>
    public IReadOnlyList<JsonElement> Announced { get { _shared.Wait(); return field; } private set; } = [];

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    private async Task StartAsync()
    {
        _dht = GrowrProcess.Start("dht", "bootstrap", "--listen", "127.0.0.1:0", "--json");
        Bootstrap = (await _dht.JsonAsync()).GetProperty("bootstrap").GetString()!;
        _growr = GrowrProcess.Start("demo", "--json", "--serve", "--swarm", "--bootstrap", Bootstrap);
        Report = await _growr.JsonAsync();
        var announced = new List<JsonElement>();
        // Each of the three lenders has four public books.
        while (announced.Count < 12) announced.Add((await _growr.JsonAsync()).GetProperty("announced"));
        Announced = announced;
    }

    /// <summary>The book as the report has it.</summary>
    public JsonElement Book(string name, bool isPublic) => Report.GetProperty("books").EnumerateArray().First(book =>
        book.GetProperty("name").GetString() == name && book.GetProperty("public").GetBoolean() == isPublic);

    /// <summary>Runs a command about one of its books.</summary>
    public Task<GrowrResult> ReadAsync(string command, string name, params string[] options) => InProcess.RunAsync(
        ["book", command, Book(name, isPublic: true).GetProperty("key").GetString()!, "--peer", Tcp, "--patience", "60", .. options]);

    /// <summary>Runs a command about one of its books that knows nothing but the key and where the DHT begins.</summary>
    public Task<GrowrResult> FindAsync(string command, string name, params string[] options) => InProcess.RunAsync(
        ["book", command, Book(name, isPublic: true).GetProperty("key").GetString()!, "--bootstrap", Bootstrap, .. options]);

    /// <summary>Ends it as a person would, so that it removes what it kept.</summary>
    public async ValueTask DisposeAsync()
    {
        if (!_shared.IsStarted) return;
        _shared.Wait();
        foreach (var process in (GrowrProcess[])[_growr, _dht])
        {
            await process.SignalAsync("TERM");
            await process.EndAsync();
            await process.DisposeAsync();
        }
    }
}

/// <summary>Its tests run in a row, so that it ends soon: it goes on lending as long as it runs.</summary>
[CollectionDefinition]
public sealed class OnServedStory : ICollectionFixture<ServedStory>;
