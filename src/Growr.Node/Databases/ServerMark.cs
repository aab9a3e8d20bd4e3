using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Node.Running;

namespace Growr.Node.Databases;

/// <summary>What a data folder remembers of its database, so that a restart does not return to older data.</summary>
/// <param name="History">That of the server that was used last.</param>
internal sealed record ServerMark(ServerHistory History)
{
    /// <summary>The files in a data folder, for the two databases that a node can have.</summary>
    public const string OfData = "database.server", OfKeys = "keys-database.server";

    /// <summary>Set once the database has gone back under the running process, until the loss is accepted.</summary>
    public LostReceipts? Loss { get; init; }

    /// <summary>A database that was restored from a backup is another one, and has safeguards of its own.</summary>
    public LostReceipts? LossOn(ServerFacts server) =>
        server.History.Installation == History.Installation && server.DatabaseNumber == Loss?.DatabaseNumber
            ? Loss
            : null;

    /// <summary>Keeps this process from servers that are earlier than those that a folder has used.</summary>
    /// <exception cref="UserError">A mark is damaged.</exception>
    public static void Recall(string folder, string? database, string? keysDatabase = null)
    {
        if (database is null) return;
        PostgresPrimary.Of(database).Remember(Read(Path.Combine(folder, OfData))?.History);
        if (keysDatabase is not null && keysDatabase != database)
            PostgresPrimary.Of(keysDatabase).Remember(Read(Path.Combine(folder, OfKeys))?.History);
    }

    /// <exception cref="UserError">It is damaged.</exception>
    public static ServerMark? Read(string path)
    {
        if (!File.Exists(path)) return null;
        try { return JsonSerializer.Deserialize<ServerMark>(File.ReadAllBytes(path), Json) ?? throw Damaged(); }
        catch (JsonException) { throw Damaged(); }

        UserError Damaged() => new($"{path} is damaged. Check that the database is the right one, and run "
            + $"{DatabaseAdvice.AcceptCommand}.");
    }

    /// <exception cref="IOException">The disk refuses.</exception>
    public void Write(string path)
    {
        var draft = $"{path}.next";
        using (var file = File.Create(draft))
        {
            JsonSerializer.Serialize(file, this, Json);
            file.Flush(flushToDisk: true);
        }
        File.Move(draft, path, overwrite: true);
        FolderFlush.Flush(Path.GetDirectoryName(path)!);
    }

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };
}

/// <summary>What a database lacked.</summary>
/// <param name="DatabaseNumber">See <see cref="ServerFacts.DatabaseNumber"/>.</param>
/// <param name="Confirmed">See <see cref="Receipts.Confirmed"/>.</param>
internal sealed record LostReceipts(long DatabaseNumber, Dictionary<string, long> Confirmed);
