using System.Diagnostics;
using System.Net;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Elsewhere;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;
using Growr.Features.Network;
using Growr.Features.Network.Witnessing;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Network.Witnessing;

/// <summary>A borrower takes a credential from one node to another, which can get its status only from peers.</summary>
[Slow]
public sealed class RevocationTests : IAsyncDisposable
{
    private static readonly NetworkSettings Open =
        TestNetwork.Usual with { Watch = WatchedNodes.All, VisitEvery = TimeSpan.FromMilliseconds(200) };

    private readonly LendingHouse _issuer, _lender;
    private readonly TestNode _mirror;
    private DnsEndPoint? _issuersAddress;

    public RevocationTests()
    {
        _lender = new() { Changed = usual => usual.In(Open with { Join = [_mirror!.Address] }) };
        _mirror = new(_lender.Clock);
        _issuer = new()
        {
            Changed = usual => (usual with { Clock = _lender.Clock, SharesFullBooks = true })
                .In(Open with { Join = [_mirror.Address], Witnesses = [_mirror.Did], Address = _issuersAddress }),
        };
    }

    private string IssuerDid => _issuer.Node.Verifiers.SignerOf(new TenantId(_issuer.Organization)).Did();

    [Fact]
    public async Task A_revocation_by_an_issuer_without_a_URL_stops_a_payout_on_another_node()
    {
        // This witness is no mirror, so only the issuer's own node has the list.
        await _mirror.StartAsync(Open);
        var (credential, loan) = await ApprovedElsewhereAsync();
        await RevokeAsync(credential);
        Assert.Equal(Codes.VcRevoked, await PayOutAsync(loan));

        await Wait.UntilAsync(async () => await WitnessAsync() is { SignedAt: null, Refusal: Codes.IllegalState });
        await Wait.UntilAsync(() => WitnessedNetwork.Gauge(_issuer.Gate, "witnesses.overdue") == 1);
    }

    [Fact]
    public async Task An_issuer_that_cannot_be_dialled_hands_books_and_revocations_to_its_witness()
    {
        await using var deaf = await LonePeer.StartAsync(new(IPAddress.Loopback, 0));
        _issuersAddress = new("127.0.0.1", deaf.Endpoint!.Port);
        await _mirror.StartAsync(Open with { IsMirror = true });
        await Wait.UntilAsync(
            async () => await WitnessAsync() is { SignedAt: not null, IsOverdue: false, Refusal: null });
        var (credential, loan) = await ApprovedElsewhereAsync();

        await RevokeAsync(credential);
        var list = await _issuer.Gate.Get<OwnStatusLists>().SignAsync(new(_issuer.Organization), IssuerDid, uri: null);
        await Wait.UntilAsync(
            async () => await _mirror.Gate.Get<WitnessedLists>().FindAsync(IssuerDid, uri: null) == list);
        Assert.Equal(Codes.VcRevoked, await PayOutAsync(loan));

        var books = _issuer.Node.BooksOf(new TenantId(_issuer.Organization)).Handles.ToLookup(one => one.Kind.IsPublic);
        var full = books[false].First(book => book.Kind.Name == "funding");
        using var copy = await _mirror.Node.Copies.OpenAsync(full.Key);
        await Wait.UntilAsync(() => copy!.Core.ContiguousLengthBlocks == full.Core.Head.LengthBlocks);
        var signed = await _mirror.Gate.Get<Cosigning>().LastAsync(IssuerDid);
        Assert.Empty(signed!.Books.Select(book => book.Key).Except(books[true].Select(book => book.Key)));

        // Idle books are signed on each new day, but two calls are 12 rounds apart.
        var began = Stopwatch.GetTimestamp();
        for (var days = 0; days < 3; days++)
        {
            _lender.Clock.Advance(TimeSpan.FromDays(1));
            await Wait.UntilAsync(async () => (await WitnessAsync()).SignedAt == _lender.Clock.GetUtcNow());
        }
        Assert.True(Stopwatch.GetElapsedTime(began) >= 2 * 12 * Open.VisitEvery);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in (IAsyncDisposable[])[_issuer, _lender, _mirror]) await node.DisposeAsync();
    }

    private async Task<(string Credential, string Loan)> ApprovedElsewhereAsync()
    {
        var member = await _issuer.MemberAsync("BORROWER", "+254733000001");
        var credential = await _issuer.IssueAsync("kyc", (await member.FieldAsync("me { id }")).Text("id")!, Claims);
        var file = await DoAsync(member, "exportWallet", Passphrase, fields: "");
        var borrower = await _lender.MemberAsync("BORROWER", "+254733000001");
        await DoAsync(borrower, "importWallet", $"file: {file.GetRawText()}, {Passphrase}");
        await DoAsync(_lender.Admin, "setTrustedIssuer", $$"""issuer: { did: "{{IssuerDid}}", categories: ["kyc"] }""");
        var project = await _lender.ProjectAsync("Newcomers", criteria: Criteria);
        await Wait.UntilAsync(
            async () => await _lender.Gate.Get<KnownOrganizations>().FindAsync(IssuerDid) is not null);
        _lender.Clock.Advance(HandedList.FreshFor);
        var application = await _lender.KeptApplicationAsync(borrower, project);
        var applied = await borrower.DataAsync(LendingHouse.Apply, new { id = "apply", application });
        var loan = LendingHouse.TextOf(applied, "applyForLoan", "key");
        await _lender.SignedAsync(borrower, loan);
        return (credential, loan);
    }

    private async Task RevokeAsync(string credential)
    {
        _lender.Clock.Advance(HandedList.FreshFor);
        await DoAsync(_issuer.Admin, "revokeVC", $"id: \"{credential}\", reason: MISUSE");
    }

    private Task<string> PayOutAsync(string loan) =>
        _lender.Admin.CodeAsync($$"""mutation { addDisbursement(commandId: "pay", loanKey: "{{loan}}") { key } }""");

    private async Task<OwnWitness> WitnessAsync() =>
        (await _issuer.Gate.Get<Witnesses>().StatusAsync()).Witnesses.Single();

    private static async Task<JsonElement> DoAsync(
        ApiClient by, string name, string arguments, string fields = "{ __typename }") =>
        (await by.DataAsync($"mutation {{ {name}(commandId: \"{name}\", {arguments}) {fields} }}")).GetProperty(name);

    private const string Passphrase = $"passphrase: \"{ApiClient.Password}\"";

    private const string Criteria = """
        { "version": 1, "credentials": [{ "id": "kyc", "categories": ["kyc"] }],
          "rule": { "==": [{ "var": "kyc.aml_clear" }, true] } }
        """;

    private static readonly JsonElement Claims = JsonElement.Parse("""
        { "given_name": "Anna", "family_name": "Demo", "birthdate": "1990-04-02", "kyc_level": "STANDARD",
          "aml_clear": true, "checked_at": "2025-09-01" }
        """);
}
