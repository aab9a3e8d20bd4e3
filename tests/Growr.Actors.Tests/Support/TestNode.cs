using Akka.Actor;
using Akka.Hosting;
using Growr.Actors.Common;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Growr.Actors.Tests.Support;

/// <summary>A real node of one: cluster, sharding and a SQLite journal in a folder. Start another on the same folder to restart it.</summary>
public sealed class TestNode : IAsyncDisposable
{
    private readonly IHost _host;

    private TestNode(IHost host, Database journal) => (_host, Journal) = (host, journal);

    public ActorSystem System => _host.Services.GetRequiredService<ActorSystem>();

    public Database Journal { get; }

    public IEntityRouter Router => new EntityRouter(System);

    /// <param name="folder">Where the journal is kept.</param>
    /// <param name="types">What may be said and stored.</param>
    /// <param name="entities">The shard regions: <c>node => node.WithEntities&lt;…&gt;(kind, clock)</c>.</param>
    public static async Task<TestNode> StartAsync(TempFolder folder, WireTypes types, Action<AkkaConfigurationBuilder> entities)
    {
        var journal = SqliteDatabase.Create(folder.File("journal.db"));
        var app = Microsoft.Extensions.Hosting.Host.CreateEmptyApplicationBuilder(null);
        app.Logging.ClearProviders();
        app.Services.AddAkka(ClusterHosting.SystemName, akka => entities(akka
            .WithClusterOfOne(port: 0, types)
            .WithGrowrJournal(journal)
            .AddHocon(PluginReader.HoconOf(journal), HoconAddMode.Prepend)
            .AddHocon("akka { loglevel = WARNING, stdout-loglevel = WARNING }", HoconAddMode.Prepend)));
        var host = app.Build();
        await host.StartAsync();
        // Books read the journal's table, which is made only when the journal starts.
        await JournalWriter.StartAsync(host.Services.GetRequiredService<ActorSystem>());
        return new TestNode(host, journal);
    }

    /// <summary>Changes the tables of the journal behind its back.</summary>
    public void Change(string statement)
    {
        using var connection = Journal.Open();
        connection.Run(statement);
    }

    /// <summary>Sends and waits for the one answer.</summary>
    public async Task<T> Ask<T>(IEntityMessage message) => Answers.As<T>(await Router.Ask(message, Answers.Within), message);

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync();
        _host.Dispose();
        Journal.Dispose();
    }
}
