using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Payments;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Support;
using Growr.Web.Http;

namespace Growr.Host.Tests.Upgrades;

/// <summary>An office that a release left in the middle of its work goes on.</summary>
public sealed class ReleasedOfficeTests
{
    public static TheoryData<string> Formats => ["format-3", "format-7"];

    [Theory, InlineData("format-7")]
    public async Task Queries_exports_repeated_commands_and_approvals_get_the_recorded_answers(string format)
    {
        var office = new RecordedOffice(format);
        using var folder = office.Unpack();
        Assert.All(await ReplayAsync(office, folder), difference => Assert.Fail(difference));
    }

    [Theory, Slow, MemberData(nameof(Formats))]
    public async Task Its_backup_is_restored_and_gives_the_same_answers(string format)
    {
        var office = new RecordedOffice(format);
        using TestFolder folder = new(), keys = new();
        string[] secret = office.Facts.TryGetProperty("recoveryKey", out var key)
            ? ["--recovery-key-file", keys.Write("key", $"{key}")]
            : ["--passphrase-file", keys.Write("passphrase", RecordedOffice.Passphrase)];
        var restored =
            await InProcess.RunAsync(["restore", office.PathOf("office.backup"), "--data", folder.Path, .. secret]);
        Assert.Equal(0, restored.ExitCode);
        // A restore forgets exchange rates and the inbox's proposals, because they may have been corrected since.
        Assert.All(await ReplayAsync(office, folder),
            difference => Assert.Matches(@"had \.data\.(ratesToConfirm|proposals)\b", difference));
    }

    [Theory, Requires(Need.Node), MemberData(nameof(Formats))]
    public async Task What_waited_in_its_queues_is_delivered_and_its_payout_is_paid_once(string format)
    {
        var office = new RecordedOffice(format);
        using var folder = office.Unpack();
        await using var hooks = await WebhookInbox.OpenAsync();
        await using var texts = await TextInbox.OpenAsync();
        await using var mail = new MailInbox();
        await using var sim = await MomoSim.StartAsync();
        office.Redirect(folder, hooks.Url, sim.Url);
        var settings = office.SettingsIn(folder)
            .With(new DeliverySettings(mail.Settings, new(texts.Url, null) { SendsNews = true }));
        await using var node = await OwnNode.StartAsync(settings);
        await using var api = await ApiServer.StartAsync(node, settings.Http!);

        var repayment = office.Fact("repayment");
        var heard = (await hooks.UntilAsync(one => one.Body.Contains(repayment, StringComparison.Ordinal)))[^1];
        var signature = HMACSHA256.HashData(Convert.FromBase64String(office.Fact("webhookSecret")["whsec_".Length..]),
            Encoding.UTF8.GetBytes($"{heard.Id}.{heard.Timestamp}.{heard.Body}"));
        Assert.Equal($"v1,{Convert.ToBase64String(signature)}", heard.Signature);
        await Wait.ForAsync(
            () => texts.NextAsync("+254711000004"), text => text.Contains("1,234", StringComparison.Ordinal));
        await Wait.ForAsync(mail.NextAsync, text => text.Contains("To: chege@", StringComparison.Ordinal));
        var lender = new Lender(api.Gate, new(office.Fact("organization")));
        await Wait.ForAsync(() => lender.AskAsync(new GetPayment(new(office.Fact("payout")))),
            one => one!.Status == PaymentStatus.Confirmed);
        var paid = Assert.Single((await sim.StateAsync()).GetProperty("payouts").EnumerateArray());
        Assert.Equal((6_000, 1), (paid.GetProperty("amount").GetInt32(), paid.GetProperty("requests").GetInt32()));
    }

    [Theory, Slow, InlineData("format-3"), InlineData("format-4"), InlineData("format-5"), InlineData("format-6")]
    public Task An_earlier_office_gets_its_recorded_answers(string format) =>
        Queries_exports_repeated_commands_and_approvals_get_the_recorded_answers(format);

    [Theory, Requires(Need.Node, Need.Deep), InlineData("format-4"), InlineData("format-5"), InlineData("format-6")]
    public async Task An_earlier_office_is_restored_and_empties_its_queues(string format)
    {
        await Its_backup_is_restored_and_gives_the_same_answers(format);
        await What_waited_in_its_queues_is_delivered_and_its_payout_is_paid_once(format);
    }

    [Fact, Slow]
    public async Task A_members_photo_is_still_served()
    {
        using var data = RecordedData.InFiles(6);
        await using var node = await ReplayNode.StartAsync(data.Office, data.Settings);
        var admin = await node.SessionAsync("amina");
        var secured = data.Office.Facts.GetProperty("secured");
        var path = $"/files/{secured.GetProperty("member")}/{secured.GetProperty("photo")}?reason=IDENTITY_CHECK";

        using var photo = await admin.SendAsync(null, method: HttpMethod.Get, to: new(admin.Endpoint, path));

        var bytes = await photo.Content.ReadAsByteArrayAsync(TestContext.Current.CancellationToken);
        Assert.Equal("0dcd9d1338cc92c3ca09b5f4db2384e011d72f272a1e2f49bbfa4a2e60e008f7",
            Convert.ToHexStringLower(SHA256.HashData(bytes)));
    }

    [Theory, Slow, InlineData("format-5"), InlineData("format-6"), InlineData("format-7")]
    public async Task Its_copy_becomes_a_new_node_that_gives_the_same_answers(string format)
    {
        var office = new RecordedOffice(format);
        using TestFolder folder = new(), keys = new();
        var restored = await InProcess.RunAsync("restore", office.PathOf("office.copy"), "--data", folder.Path,
            "--passphrase-file", keys.Write("passphrase", RecordedOffice.Passphrase));
        Assert.True(restored.ExitCode == 0, string.Join('\n', restored.Errors));

        // The copy names ports of the recording, which the node must not dial.
        var settings = office.SettingsIn(folder) with { PublicUrl = office.Fact("url"), AsksLoopback = false };
        await using var node = await ReplayNode.StartAsync(office, settings);
        var differences = new List<string>();
        // The operator stays behind, and the investor is invited again.
        foreach (var call in office.Calls.Where(call => $"{call.GetProperty("by")}" is not ("olive" or "imani")))
            differences.AddRange(await node.DifferencesAsync(call));
        // A move drops proposed rates and the inbox's proposals.
        Assert.All(differences, difference => Assert.Matches(
            @"^\w+ \.data\.(ratesToConfirm|proposals)\b", difference));
    }

    /// <returns>How the answers differ from the recorded ones.</returns>
    private static async Task<List<string>> ReplayAsync(RecordedOffice office, TestFolder folder)
    {
        office.Redirect(folder);
        await using var node =
            await ReplayNode.StartAsync(office, office.SettingsIn(folder) with { PublicUrl = office.Fact("url") });
        var differences = new List<string>();
        foreach (var (index, call) in office.Calls.Index())
            foreach (var difference in await node.DifferencesAsync(call))
                differences.Add($"Line {index + 1} {difference}");
        return differences;
    }
}
