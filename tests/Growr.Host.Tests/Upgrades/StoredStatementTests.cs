using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Investing;
using Growr.Features.Network;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Crypto;

namespace Growr.Host.Tests.Upgrades;

/// <summary>What lenders on older releases have signed stays an investor's evidence.</summary>
[Slow]
public sealed class StoredStatementTests
{
    [Theory]
    [InlineData("1.2.0")]
    [InlineData("1.3.0")]
    [InlineData("1.4.0")]
    public async Task An_investor_still_reads_the_manifests_statements_and_contract_of(string release)
    {
        var story = new RecordedStory($"investor-{release}");
        var clock = new TestClock(story.At.AddMinutes(5));
        await using var fund = new TestNode(clock) { Changed = usual => usual with { AsksLoopback = false } };
        story.UnpackInto(fund.DataFolder);
        await fund.StartAsync();
        var investor = new Account(() => fund.Public, "desk@heron.example", clock);

        var lender = (await fund.Gate.Get<KnownOrganizations>().FindAsync(story.Fact("lender")))!;
        Assert.True(OrganizationManifest.TryRead(lender.Manifest.Text, out var organization));
        Assert.True(NodeManifest.TryRead(lender.Node.Manifest.Text, out var node));
        Assert.Equal(("Lakeside Growers", release), (organization.Name, node.Release));

        var intent = Assert.Single(await investor.ListAsync("remoteIntents", "id status warnings"));
        Assert.Equal(("FUNDED", "[]"), (intent.Text("status"), intent.GetProperty("warnings").GetRawText()));
        var id = $"id: \"{intent.Text("id")}\"";
        var kept = await investor.ListAsync($"remoteStatements({id})", "statement");
        Assert.All(kept, row => Assert.True(Statement.TryRead(row.Text("statement")!, out _)));
        Assert.Equal(
            Lender.Kes("5000"), Assert.Single(Statement.ReadStored(kept[^1].Text("statement")!).Entries).Amount);
        var contract = await investor.AskAsync($"remoteContract({id}) {{ signatures }}");
        Assert.Equal(2, contract.GetProperty("signatures").GetArrayLength());
    }

    [Fact]
    public void A_manifest_that_counts_the_days_since_a_move_is_taken_unchanged()
    {
        var signer = new Ed25519Signer(KeyPair.FromSeed(new byte[32]));
        var payload = JsonNode.Parse($$"""
            { "node": "{{signer.Did()}}", "id": "a1", "name": "Ahero", "country": "KE", "books": [],
              "daysSinceMove": 3 }
            """);
        var text = SignedForm.Sign(OrganizationManifest.Type, payload, signer);

        Assert.True(OrganizationManifest.TryRead(text, out var read));
        Assert.Equal(text, read.Text);
    }
}
