using System.Data;
using System.Data.Common;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;

namespace Growr.Features.Core.Repeats;

/// <summary>The receipts of the last thirty days.</summary>
internal sealed class CommandReceipts(AccountsStore store, AccountKeys keys, TimeProvider clock)
{
    public const string Table = "command_receipts";

    private static readonly string[] ProofsOfSender =
        ["Password", "Passphrase", "Pin", "Secret", "Approval", "SecondFactor"];

    private static readonly JsonSerializerOptions WithoutProofs = new(WireTypes.JsonOptions())
    {
        RespectNullableAnnotations = false,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { LeaveOutProofsAndDefaults } },
    };

    /// <summary>
    /// Whether an argument only proves who the sender is. A digest leaves it out, because it would let somebody test
    /// guesses without the slow hash and the limit of attempts.
    /// </summary>
    public static bool IsProofOfSender(string argument) =>
        ProofsOfSender.Any(proof => argument.EndsWith(proof, StringComparison.OrdinalIgnoreCase));

    /// <summary>
    /// Receipts end when their organization goes back to a backup, because a repeat of lost work must act. If the work
    /// was not lost, its entity still knows the ID.
    /// </summary>
    public string IdOf(Caller sender, UseCaseInfo command, string? clientId, GoingBack? back) => keys.Lookup(
        back is { Counts.Loads: > 0 and var loads } ? $"receipt {loads}" : "receipt",
        $"{sender.Tenant}\0{sender.User}\0{command.Name}\0{clientId}");

    public string DigestOf(string receiptId, UseCase command) =>
        keys.Lookup($"arguments of {receiptId}", JsonSerializer.Serialize<object>(command, WithoutProofs));

    public async Task<CommandReceipt?> FindAsync(string id)
    {
        var oldest = clock.GetUtcNow() - CommandMemory.Kept;
        return (await store.ReadAsync(new(Find, id, oldest.ToUnixTimeMilliseconds()), Read)).SingleOrDefault();
    }

    public static Sql Storing(CommandReceipt receipt) => new(
        Upsert, receipt.Id, receipt.Digest, receipt.At.ToUnixTimeMilliseconds(), receipt.UsesId,
        Sql.OrNull(receipt.Answer));

    /// <summary>
    /// The tables of a backup can be ahead of its events. So a receipt of the last hour may be of a command that the
    /// restore has lost, and whose repeat must act. If the command was not lost, its entity still knows the ID.
    /// </summary>
    public static void ForgetNewest(DbConnection restored) => restored.Run($"""
        DELETE FROM {Table} WHERE "UsesId" AND "At" > (SELECT max("At") FROM {Table}) - 3600000
        """);

    private static CommandReceipt Read(IDataRecord row) => new(
        row.GetString(0), row.GetString(1), DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(2)),
        row.GetBoolean(3), row.TextOrNull(4));

    // Without defaults, a digest stays the same when a later release adds an optional argument.
    private static void LeaveOutProofsAndDefaults(JsonTypeInfo type)
    {
        foreach (var property in type.Properties)
        {
            var isArgument = property.Set is not null || property.AssociatedParameter is not null;
            var counts = isArgument && !IsProofOfSender(property.Name);
            var unset = property.PropertyType.IsValueType ? Activator.CreateInstance(property.PropertyType) : null;
            if (counts)
                property.ShouldSerialize = (_, value) => !Equals(value, unset);
            else
                property.Get = null;
        }
    }

    private const string Columns = """ "Id", "Digest", "At", "UsesId", "Answer" """;

    private const string Find = $"""SELECT {Columns} FROM {Table} WHERE "Id" = @p1 AND "At" > @p2""";

    private const string Upsert = $"""
        INSERT INTO {Table} ({Columns}) VALUES (@p1, @p2, @p3, @p4, @p5)
        ON CONFLICT ("Id") DO UPDATE SET "Digest" = @p2, "At" = @p3, "UsesId" = @p4, "Answer" = @p5
        """;
}
