using System.Text.Json;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Rails.Providers.Lightning;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Node.Running;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Custody;
using Growr.Node.Running;
using Microsoft.Data.Sqlite;

namespace Growr.Host.Tests.Upgrades;

/// <summary>The files that <c>Golden/record.mjs</c> has made with one release.</summary>
/// <param name="format">The name of their folder.</param>
/// <param name="recording">"office" for the office in files, or "postgres" for the one in a database.</param>
internal sealed class RecordedOffice(string format, string recording = "office")
{
    public const string Passphrase = "four random words here";

    public bool IsOfVersion1 => string.CompareOrdinal(format, "format-7") < 0;

    public JsonElement Facts => Json($"{recording}.json");

    public DateTimeOffset At => Facts.GetProperty("at").GetDateTimeOffset();

    /// <summary>The keys and heads of the books that the release has signed.</summary>
    public IEnumerable<JsonElement> Books => Json($"{recording}-books.json").EnumerateArray();

    public JsonElement Proposals => Json(recording == "office" ? "proposals.json" : $"{recording}-proposals.json");

    /// <summary>The recorded requests, each with its answer.</summary>
    public IEnumerable<JsonElement> Calls =>
        File.ReadLines(PathOf($"{recording}-answers.jsonl")).Select(line => JsonElement.Parse(line));

    public string PathOf(string file) => Path.Combine(Sources.Root, "tests/Growr.Host.Tests/Golden", format, file);

    public JsonElement Json(string file) => JsonElement.Parse(File.ReadAllText(PathOf(file)));

    public string Fact(string name) => Facts.GetProperty(name).GetString()!;

    public TestFolder Unpack(string? node = null) => ReleasedDataTests.Unpacked($"{format}/{node ?? recording}");

    public NodeSettings SettingsIn(TestFolder folder) =>
        (KilledTests.SettingsIn(folder) with { Clock = new TestClock(At) }).With(new LightningSettings("regtest"));

    public Task<ApiClient> SignInAsync(Uri endpoint, string name, DateTimeOffset now)
    {
        var secret = Totp.Secret($"{Facts.GetProperty("secrets").GetProperty(name)}");
        return new ApiClient(endpoint).SignedInAsync("loginByEmail", $"""
            email: "{name}@ahero.example", password: "{ApiClient.Password}",
            secondFactor: "{Totp.Code(secret, Totp.StepAt(now))}"
            """);
    }

    /// <summary>
    /// Replaces the ports of the recording, which are stored encrypted, by those of this test. Nobody listens on the
    /// ports of wallets, or of an address that is left out.
    /// </summary>
    public void Redirect(TestFolder folder, Uri? receiver = null, Uri? provider = null)
    {
        var nobody = new Uri($"http://127.0.0.1:{FreePort.Find()}/");
        provider ??= nobody;
        var moves = new Dictionary<string, string>
        {
            [Fact("away")] = $"{receiver ?? nobody}",
            [Fact("provider")] = $"{provider}",
        };
        if (Facts.TryGetProperty("wallets", out var wallets))
            moves[Uri.EscapeDataString(new Uri($"{wallets}").Authority)] = Uri.EscapeDataString(nobody.Authority);

        using var secret = KeyStore.Open(folder.Path, mayCreate: false);
        var organization = Assert.Single(new OrganizationFile(folder.Path).Read());
        var ring = new KeyRing(secret, Path.Combine(folder.Path, NodeFolder.CustodyName, KeyRing.Name));
        var ofNode = new AccountKeys(secret, ring, KeyOwners.None with { Find = _ => organization });
        var keys = ofNode.Of(organization.Id);
        using var tables = new SqliteConnection($"Data Source={folder.Path}/accounts.db;Pooling=False");
        tables.CreateFunction("moved", (string place, string field, string? box) =>
            box is null ? null : keys.SealAlike(place, field, Moved(keys.OpenAlike(place, field, box))));
        tables.CreateFunction("moved_by_node", (string place, string field, string box) =>
            ofNode.SealAlike(place, field, Moved(ofNode.OpenAlike(place, field, box))));
        tables.Open();
        using var update = new SqliteCommand($"""
            UPDATE webhooks SET SealedUrl = moved_by_node(Id, 'webhook-url', SealedUrl);
            UPDATE rails SET Setup = moved('rail|' || TenantId, Provider, Setup);
            UPDATE wallets SET Setup = moved('wallet|' || TenantId, Provider, Setup);
            UPDATE wallet_proposals
            SET Setup = moved(iif(Provider = 'LIGHTNING', 'wallet|', 'rail proposal|') || TenantId, Provider, Setup);
            ATTACH '{folder.Path}/journal.db' AS events;
            UPDATE journal
            SET message = CAST(replace(message, '{AccountAt(Fact("provider"))}', '{AccountAt($"{provider}")}') AS BLOB)
            WHERE manifest = 'payouts.ordered'
            """, tables);
        update.ExecuteNonQuery();

        string Moved(string setup) =>
            moves.Aggregate(setup, (text, move) => text.Replace(move.Key, move.Value, StringComparison.Ordinal));

        // A payout is bound to the provider's address and short code.
        string AccountAt(string url) => keys.Lookup("rail account", url + "\0" + "600999")[..16];
    }
}
