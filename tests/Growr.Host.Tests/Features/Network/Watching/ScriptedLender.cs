using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Host.Tests.Features.Network.Watching;

/// <summary>An organization whose books contain whatever a test writes.</summary>
internal sealed class ScriptedLender(string name, string country = "KE")
{
    private Ed25519Signer _signer = new(ScriptedBook.NewKey());
    private ListedBook[] _closed = [];

    public string Did => field ??= _signer.Did();

    public ScriptedBook Projects { get; private init; } = new();

    public ScriptedBook Loans { get; set; } = new();

    private long LoanBlocks => (long)Loans.Core.Head.LengthBlocks;

    /// <summary>The same organization after a move, with new books.</summary>
    public ScriptedLender Moved() => new(name, country)
    {
        _signer = _signer,
        _closed = [.. _closed, ListedBook.Of(Did, "loans", Loans.Keys) with { ClosedAt = LoanBlocks }],
    };

    /// <summary>The same organization with another version of its loans, which begin again.</summary>
    public ScriptedLender Forked() => new(name, country)
    {
        _signer = _signer,
        Projects = Projects,
        Loans = new(Loans.Keys),
    };

    /// <summary>Writes a project's row, of about the size of a real one.</summary>
    public ScriptedLender Offers(string key, string title, Action<JsonNode>? change = null)
    {
        var row = Row(key, title);
        change?.Invoke(row);
        Projects.Put(($"p/{key}", row.ToJsonString()));
        return this;
    }

    /// <summary>A project that is open to newcomers, at 20 % on the declining balance.</summary>
    public static JsonObject Row(string key, string title) =>
        JsonNode.Parse($$"""
            {"key":"{{key}}","name":"{{title}}","status":"ACTIVATED","currency":"KES","v":1,
             "description":"Small loans for members, repaid each month from what they sell.",
             "bannerUrl":"https://pictures.example/banner.png","impact":{"sdg":[2],"sector":"Farming"},
             "loanMinAmount":"5000.00","loanMaxAmount":"50000.00","loanMinDuration":3,"loanMaxDuration":12,
             "loanTerms":{"type":"DECLINING","interestRate":"20"},"isOpenToNewcomers":true,
             "amount":"900000.00","startDate":"2020-01-01","endDate":"2099-12-31",
             "eligibilityCriteria":{"credentials":[{"id":"who","categories":["kyc"]}]},
             "funding":[{"id":"senior","status":"ACTIVE","tranche":"SENIOR","interestRate":"7",
               "fundingMinAmount":"10000.00","fundingMaxAmount":"900000.00","terms":"{{new string('x', 1_500)}}"}]}
            """)!.AsObject();

    /// <summary>Writes the figures of a month: each loan is of 10,000, and half is still owed.</summary>
    public ScriptedLender Reports(string key, DateOnly month, int loans, Action<JsonNode>? change = null)
    {
        var row = JsonNode.Parse($$"""
            {"projectKey":"{{key}}","month":"{{month:yyyy-MM}}","currency":"KES","loans":{{loans}},
             "borrowers":{{loans}},"disbursed":"{{loans * 10_000}}.00","repaid":"{{loans * 6_000}}.00",
             "outstandingPrincipal":"{{loans * 5_000}}.00","writtenOff":"0.00","par30Percent":0,
             "repaymentRatePercent":96,"onTimePercent":85,"v":1}
            """)!;
        change?.Invoke(row);
        Loans.Put(($"agg/{key}/{month:yyyy-MM}", row.ToJsonString()));
        return this;
    }

    public string ManifestAt(string node) => new OrganizationManifest
    {
        Did = Did,
        Node = node,
        Id = "lender",
        Name = name,
        Country = country,
        MovedAt = _closed is [] ? null : 1_700_000_000,
        Books = [ListedBook.Of(Did, "projects", Projects.Keys), ListedBook.Of(Did, "loans", Loans.Keys), .. _closed],
    }.Sign(_signer).Text;
}

/// <summary>A book in memory. A second one with the same keys is a second history.</summary>
internal sealed class ScriptedBook
{
    public ScriptedBook(KeyPair? keys = null)
    {
        Keys = keys ?? NewKey();
        Core = new MemoryCoreStorage().Open(Manifest.ForWriter(Keys.PublicKey).DeriveKey());
        Put(("m/book", "{}"));
    }

    public KeyPair Keys { get; }

    public ICoreStore Core { get; }

    public static KeyPair NewKey() => KeyPair.FromSeed(RandomNumberGenerator.GetBytes(KeyPair.SeedBytes));

    public void Put(params IEnumerable<(string Key, string Value)> rows)
    {
        var writer = new BeeWriter(new CoreBeeBlocks(Core));
        var batch = writer.BeginBatch();
        foreach (var (key, value) in rows) batch.Put(Encoding.UTF8.GetBytes(key), Encoding.UTF8.GetBytes(value));
        batch.Flush();
        Append(writer.PendingBlocks);
    }

    public void Append(IReadOnlyList<ReadOnlyMemory<byte>> blocks) =>
        Core.Commit(Feed.PlanAppend(Core, Manifest.ForWriter(Keys.PublicKey), Keys, blocks));
}
