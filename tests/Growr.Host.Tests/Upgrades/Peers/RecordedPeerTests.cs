using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Partners;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Actors.Swarm;
using Growr.Features.Funding;
using Growr.Features.Network.Gossip;
using Growr.Features.Network.Watching;
using Growr.Features.Network.Witnessing;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Node.Running;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Upgrades.Peers;

/// <summary>Other people run nodes of 1.5.0, so this release must keep to what those have said to each other.</summary>
public sealed class RecordedPeerTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public void The_recording_has_every_action_of_an_investor_of_1_5_0_and_every_method() => Assert.Equal(
        "acceptInvitation announceFunding changeDetails debts directory disputed findPublic followLoans getContract "
        + "getStatusList heads hello keep manifests organizations paid present received rejectInvitation "
        + "reportConflict requestInvitation signContract statements verifyReceipt waiveBreach withdrawIntent",
        string.Join(' ', PeerRecording.Calls.Select(call => call.Name).Distinct().Order(StringComparer.Ordinal)));

    [Fact]
    public void Each_signed_text_is_accepted_and_read_with_all_its_values()
    {
        var texts = PeerRecording.Calls.SelectMany(call => call.SignedTexts()).Distinct()
            .Where(text => !HaveOwnVectors.Contains(PeerExchange.TypeOf(text))).ToList();

        Assert.Equal(7, texts.Select(PeerExchange.TypeOf).Distinct().Count());
        Assert.All(texts, text =>
        {
            var read = Read(text);
            Assert.NotNull(read);
            if (read is not DebtConsent)
                AssertSameValues(PeerExchange.PayloadOf(text), read);
        });
    }

    [Fact]
    public void Each_answer_is_read_with_all_its_values() => Assert.All(
        PeerRecording.Calls.Where(call => call.Answer is not null && call.Name != "followLoans"), call =>
        {
            var answer = call.Answer!.Value;
            var read = answer.Deserialize(AnswerTypeOf(call.Name), PeerJson.Options)!;
            if (read is RemoteContract contract)
                Assert.Equal(answer.GetProperty("content").GetBytesFromBase64(), contract.Content);
            else
                AssertSameValues(answer, read);
        });

    [Fact, Slow]
    public async Task Nodes_on_the_recorded_data_take_each_recorded_call_as_1_5_0_did()
    {
        using TestFolder lenderData = Unpack("lender"), mirrorData = Unpack("mirror"), fundData = Unpack("fund");
        await using TestNode lender = On(lenderData), mirror = On(mirrorData), fund = On(fundData);
        var nodes = new Dictionary<string, TestNode> { ["lender"] = lender, ["mirror"] = mirror, ["fund"] = fund };
        await fund.StartAsync();
        await lender.StartAsync(TestNetwork.Usual with { Trusted = [fund.Node.Did()] });
        await mirror.StartAsync(TestNetwork.Usual with { IsMirror = true, Trusted = [lender.Node.Did()] });

        foreach (var calls in PeerRecording.Calls.GroupBy(call => (call.From, call.To)))
        {
            using var line = await nodes[calls.Key.From].Node.Peers!.DialAsync(nodes[calls.Key.To].Node.Endpoint, Stop);
            foreach (var call in calls)
            {
                var answer = await line.CallAsync(call.Method, JsonSerializer.SerializeToUtf8Bytes(call.Request), Stop);
                var refusal = (answer as CallAnswer.Refused)?.Refusal;
                Assert.True(call.Refusal is null ? answer is CallAnswer.Value : refusal?.Code == call.Refusal,
                    $"{call.Name} had {call.Refusal ?? "an answer"}, and has {answer}.");
            }
        }

        static TestFolder Unpack(string node) => ReleasedDataTests.Unpacked($"{PeerRecording.Name}/{node}");

        // These nodes dial nobody, because other tests may have the recorded ports now.
        static TestNode On(TestFolder data) => new(new DemoClock(PeerStory.End))
        {
            Changed = usual => usual with { DataFolder = data.Path, AsksLoopback = false },
        };
    }

    [Fact, Slow]
    public async Task The_same_story_sends_every_recorded_field_with_its_recorded_type()
    {
        await using var story = new PeerStory();
        if (Environment.GetEnvironmentVariable("GROWR_RECORD_PEERS") is { } folder)
            await PeerRecording.MakeAsync(story, folder);
        else
        {
            await story.BeginAsync();
            await story.FinishAsync();
        }

        var recorded = PeerRecording.Calls.SelectMany(call => call.Fields()).ToHashSet();
        var sent = story.Heard.SelectMany(call => call.Fields()).ToHashSet();
        var knownPaths = recorded.Select(field => field.Path).ToHashSet();
        string[] faults =
        [
            .. recorded.Except(sent).Select(field => $"{field.Path} is never sent as {field.Type}."),
            .. sent.Except(recorded).Where(field => knownPaths.Contains(field.Path))
                .Select(field => $"{field.Path} is newly sent as {field.Type}."),
        ];
        Assert.True(faults is [], string.Join('\n', faults));
    }

    /// <returns>Null if the text is refused.</returns>
    private static object? Read(string text)
    {
        var payload = PeerExchange.PayloadOf(text);
        return PeerExchange.TypeOf(text) switch
        {
            NodeManifest.Type => NodeManifest.TryRead(text, "test", PeerStory.End, out var node) ? node : null,
            OrganizationManifest.Type => OrganizationManifest.TryRead(text, out var lender) ? lender : null,
            Cosignature.Type => Cosignature.TryRead(text, PeerStory.End, out var cosignature) ? cosignature : null,
            Statement.Type => Statement.TryRead(text, out var statement) ? statement : null,
            InvestCall.Type when PartnerCall.TryRead(text, out var question) => question,
            InvestCall.Type => InvestCall.TryRead(text, out var step) ? step : null,
            DebtConsent.Type => DebtConsent.Read(text, payload.Text("aud")!, PeerStory.End),
            DebtStatement.Type => DebtStatement.Read(text, payload.Text("iss")!, payload.Text("aud")!, Consent()),
            var other => throw new InvalidDataException($"The recording has a text of the type {other}."),
        };

        static DebtConsent Consent()
        {
            var call = PeerRecording.Calls.First(call => call.Method == PartnerCall.Debts).Request.Text("call")!;
            return (DebtConsent)Read(PeerExchange.PayloadOf(call).GetProperty("arguments").Text("consent")!)!;
        }
    }

    private static Type AnswerTypeOf(string call) => call switch
    {
        "hello" => typeof(Greeting),
        "directory" => typeof(DirectoryPage),
        "manifests" => typeof(ManifestTexts),
        "organizations" => typeof(OrganizationPage),
        "findPublic" => typeof(FoundProjects),
        "verifyReceipt" => typeof(ReceiptCheck),
        "getStatusList" => typeof(StatusToken),
        "heads" => typeof(HeadList),
        "keep" => typeof(Kept),
        "reportConflict" => typeof(ReportConflict.Heard),
        "present" => typeof(KeeperAnswer),
        "debts" => typeof(SignedDebts),
        "getContract" => typeof(RemoteContract),
        _ => typeof(SentStatements),
    };

    private static void AssertSameValues(JsonElement recorded, object read) =>
        AssertContains("", recorded, JsonSerializer.SerializeToElement(read, PeerJson.Options));

    // A later release may know more fields.
    private static void AssertContains(string path, JsonElement recorded, JsonElement read)
    {
        if (recorded.ValueKind == JsonValueKind.Object)
            foreach (var field in recorded.EnumerateObject())
            {
                Assert.True(read.TryGetProperty(field.Name, out var value), $"{path}.{field.Name} is not read.");
                AssertContains($"{path}.{field.Name}", field.Value, value);
            }
        else if (recorded.ValueKind == JsonValueKind.Array)
            for (var index = 0; index < recorded.GetArrayLength(); index++)
                AssertContains($"{path}[{index}]", recorded[index], read[index]);
        else
            Assert.True(JsonElement.DeepEquals(recorded, read), $"{path} is {recorded}, and is read as {read}.");
    }

    // Receipts and status lists are read by people and wallets too, and their own tests pin their forms.
    private static readonly string[] HaveOwnVectors = ["growr-receipt+jwt", "statuslist+jwt"];
}
