using System.Diagnostics;
using System.Net;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Status;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Credentials;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.OpenId;
using Growr.Node.Running;
using Microsoft.Data.Sqlite;

namespace Growr.Host.Tests.Upgrades;

/// <summary>An issuer of release 1.4.0 fills its first status list, and every verifier reads the next.</summary>
[Slow, Requires(Need.Build, Need.Node, Need.Deep)]
public sealed class FullStatusListTests : IAsyncDisposable
{
    private const int Earlier = 98_000, Later = 1_000;

    private readonly RecordedStory _story = new("issuer");
    private readonly TestFolder _folder = new();
    private readonly Person _holder = new("Amina");
    private readonly LeapingClock _clock;
    private readonly TestNode _issuer;
    private readonly TestNode _verifier;
    private readonly TenantId _tenant;

    public FullStatusListTests()
    {
        var port = FreePort.Find();
        _clock = new(Path.Combine(_folder.Path, "clock"), _story.At.AddMinutes(5));
        _issuer = new(_clock)
        {
            Changed = on => on with { Http = new(IPAddress.Loopback, port), PublicUrl = $"http://localhost:{port}" },
        };
        _verifier = new(_clock);
        _tenant = new(_story.Fact("organization"));
    }

    [Fact]
    public async Task An_issuer_with_98000_credentials_issues_1000_more_and_a_revocation_in_each_list_is_seen()
    {
        FillFirstList();
        await _issuer.StartAsync();
        await _issuer.Node.BooksOf(_tenant).CaughtUpAsync();
        var issued = new List<IssueOutcome.Issued>();
        for (var number = 0; number < Later; number++)
            issued.Add(await IssueAsync($"later-{number}"));
        Assert.Equal([304, 696], issued.CountBy(one => StatusOf(one.Text).Uri).Select(list => list.Value));
        foreach (var one in new[] { issued[0], issued[^1] })
            (await _issuer.Node.Issuing.SetStateAsync(new(IssuingGateway.IdOf(_tenant), new(Ids.NewRandom()),
                ActorId.System, one.Credential.Id, CredentialState.Revoked, StatusReason.Misuse))).OrThrow();
        await RenewsAndReissuesAsync();
        await _issuer.StopAsync();
        await _issuer.StartAsync();

        string[] shown = [issued[0].Text, issued[1].Text, issued[^2].Text, issued[^1].Text];
        string?[] expected = [Codes.VcRevoked, null, null, Codes.VcRevoked];
        await _verifier.StartAsync();
        Assert.Equal(expected, await VerifyAsync(await _verifier.OperatorAsync(), () => _verifier.Public, shown));
        var program = await ReleasedProgram.FindAsync(ReleasedProgram.LastOfVersion1);
        await using var released = new NodeProcess(Path.Combine(_folder.Path, "verifier"),
            arguments => GrowrProcess.StartOf(program, _clock.Variables, arguments));
        await released.StartAsync();
        Assert.Equal(expected, await VerifyAsync(await released.OperatorAsync(), () => released.Public, shown));
        Assert.Equal([1, 0, 0, 1], await shown.ToAsyncEnumerable().Select(ReadInJavaScriptAsync).ToListAsync());
        Assert.Empty(_issuer.Log.Errors);
    }

    public async ValueTask DisposeAsync()
    {
        await _issuer.DisposeAsync();
        await _verifier.DisposeAsync();
        _holder.Dispose();
        _folder.Dispose();
    }

    /// <summary>The first credential is the recorded one, and the others are copies of its event.</summary>
    private void FillFirstList()
    {
        _story.UnpackInto(_issuer.DataFolder);
        using var journal =
            new SqliteConnection($"Data Source={_issuer.DataFolder}/{NodeFolder.JournalName};Pooling=false");
        journal.Open();
        journal.Run($"""
            WITH RECURSIVE copies (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM copies WHERE n < {Earlier - 1}),
                first AS (SELECT *, CAST(message AS TEXT) AS text FROM journal WHERE persistence_id = @p1)
            INSERT INTO journal (persistence_id, sequence_number, created, deleted, manifest, tags, identifier,
                writer_uuid, message)
            SELECT persistence_id, sequence_number + n, created, deleted, manifest, tags, identifier, writer_uuid,
                CAST(json_set(text, '$.credentialId', 'c' || n, '$.meta.commandId', 'c' || n,
                    '$.subjectTag', 's' || n,
                    '$.statusIndex', (json_extract(text, '$.statusIndex') + 7919 * n) % 131072) AS BLOB)
            FROM first, copies ORDER BY n
            """, $"{IssuingGateway.IdOf(_tenant)}");
    }

    /// <summary>The issuer finds its own credentials of the second list by their addresses.</summary>
    private async Task RenewsAndReissuesAsync()
    {
        var lender = new Lender(_issuer.Gate, _tenant);
        lender.Agent = await lender.RegisterAsync(await lender.InviteAsync("Juma", UserType.OriginatorAgent));
        var member = await lender.BorrowerAsync();
        await lender.IssueAsync(member);
        var renewed = await HeldAsync();
        await lender.DoAsync(new RotateHolderKey(), member.Caller);
        var reissued = await HeldAsync();
        var list = _issuer.Node.StatusLists.ListOf(_tenant, 1)!;
        Assert.Equal(
            (CredentialStatus.Superseded, CredentialStatus.Valid), (list[renewed.Index], list[reissued.Index]));

        async Task<StatusReference> HeldAsync()
        {
            using var record = await _issuer.Node.Wallets.OpenAsync(WalletGateway.IdOf(_tenant, member.Id));
            return Assert.Single(record!.Credentials).Content.Status!;
        }
    }

    private async Task<IssueOutcome.Issued> IssueAsync(string id) =>
        Assert.IsType<IssueOutcome.Issued>(await _issuer.Node.Issuing.IssueAsync(new()
        {
            Tenant = _tenant,
            CommandId = new(id),
            By = ActorId.System,
            CredentialId = id,
            Category = "kyc",
            Person = new(id),
            Holder = _holder.Signer.Key,
            Claims = TestWallet.Kyc(),
        }));

    /// <returns>For each credential the code of check 9, or null if it passes.</returns>
    private async Task<List<string?>> VerifyAsync(ApiClient @operator, Func<ApiClient> node, string[] credentials)
    {
        var office = await Office.OpenAsync(@operator, node, _clock);
        var project = await office.ProjectAsync();
        var borrower = await BorrowerAsync(office, node, "+254733000003");
        await office.Admin.DoAsync("setTrustedIssuer", $$"""
            issuer: { did: "{{_issuer.Node.Identities.WebNameOf(_tenant)}}", categories: ["kyc"],
              since: "2020-01-01T00:00:00Z" }
            """, "{ __typename }");
        var codes = new List<string?>();
        foreach (var credential in credentials)
        {
            var request = await office.Admin.DoAsync("createPresentationRequest",
                $"projectKey: \"{project}\", borrowerId: \"{borrower}\"", "{ id nonce audience }");
            var terms = new PresentationTerms(request.Text("audience")!, request.Text("nonce")!, _clock.GetUtcNow());
            Assert.True(SdJwtPresenter.TryPresent(credential, [ClaimPath.Whole], terms, _holder.Signer, out var text));
            var result = await office.Admin.DoAsync("validateVC", $$"""
                shown: { requestId: "{{request.Text("id")}}", borrowerId: "{{borrower}}",
                  presentations: [{ credentialId: "kyc", text: "{{text}}" }],
                  loan: { amount: {{Office.Kes(6_000)}}, duration: 3, instalment: {{Office.Kes(2_100)}} } }
                """, "{ checks { check code } }");
            codes.Add(result.GetProperty("checks").EnumerateArray()
                .Single(check => check.GetProperty("check").GetInt32() == Checks.Status).Text("code"));
        }
        return codes;
    }

    /// <summary>The list is fetched from the address in the credential, and read by @sd-jwt and jose.</summary>
    private async ValueTask<int> ReadInJavaScriptAsync(string credential, CancellationToken stop)
    {
        var status = StatusOf(credential);
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var command = new
        {
            @do = "readList",
            key = _issuer.Node.Verifiers.IssuerOf(_tenant, _clock.GetUtcNow()).Key.ToJwk(),
            uri = status.Uri,
            text = await http.GetStringAsync(new UriBuilder(status.Uri) { Host = "127.0.0.1" }.Uri, stop),
            indexes = new[] { status.Index },
            now = _clock.GetUtcNow().ToUnixTimeSeconds(),
        };
        using var peer = Process.Start(
            new ProcessStartInfo("node", [Path.Combine(Sources.Root, "tests/peers/wallet.mjs")])
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            })!;
        await peer.StandardInput.WriteLineAsync(JsonSerializer.Serialize(command));
        peer.StandardInput.Close();
        var lines = (await peer.StandardOutput.ReadToEndAsync(stop)).Trim().Split('\n');
        return JsonElement.Parse(lines[^1]).GetProperty("values")[0].GetInt32();
    }

    private static async Task<string> BorrowerAsync(Office office, Func<ApiClient> node, string phone)
    {
        var invited = await office.Admin.DoAsync(
            "addMember", $"member: {{ type: BORROWER, name: \"Amina\", phone: \"{phone}\" }}", "{ otp user { id } }");
        await node().SignedInAsync(
            "registerBorrower", $"phone: \"{phone}\", otp: \"{invited.Text("otp")}\", pin: \"{ApiClient.Pin}\"");
        return invited.GetProperty("user").Text("id")!;
    }

    private static StatusReference StatusOf(string credential) =>
        ParsedCredential.Of(credential)!.Content!.Status!;
}
