using System.Text.Json;
using Growr.Actors.Marketplace;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Upgrades;

/// <summary>
/// A release left a proposal of each workflow that 1.3.0 kept in a table, at most 15 minutes before the recording's
/// time. <c>proposals.json</c> has its answers while each was waiting, to the approval, and when it had ended.
/// </summary>
[Slow]
public sealed class ReleasedProposalsTests(PostgresServer server)
{
    public static TheoryData<string> Formats => ["format-4", "format-5", "format-6", "format-7"];

    // A leap of over 31 days would make the node doubt its clock.
    private static readonly TimeSpan BeyondEveryLifetime = TimeSpan.FromDays(30);

    [Theory, Requires(Need.Node), MemberData(nameof(Formats))]
    public async Task A_second_admin_can_approve_each_proposal_until_the_end_of_its_lifetime(string format)
    {
        var office = new RecordedOffice(format);
        using var folder = office.Unpack();
        await using var sim = await MomoSim.StartAsync();
        office.Redirect(folder, provider: sim.Url);
        await using var node = await ReplayNode.StartAsync(office, office.SettingsIn(folder));

        await node.AgeAsync(TimeSpan.FromDays(1) - TimeSpan.FromMinutes(16));
        await ApprovesAsync(node, "reversal", "rate");
        await node.AgeAsync(TimeSpan.FromDays(14) - TimeSpan.FromMinutes(16));
        await ApprovesAsync(node, "import");
        await node.AgeAsync(BeyondEveryLifetime);
        await ApprovesAsync(node, "spend", "wallet", "provisions", "provider");
    }

    [Theory, Requires(Need.PostgreSql), InlineData(4), InlineData(5), InlineData(6), InlineData(7)]
    public async Task The_proposals_in_a_database_can_be_approved_too(int format)
    {
        using var data = await RecordedData.InDatabaseAsync(format, server);
        await using var node = await ReplayNode.StartAsync(data.Office, data.Settings);

        await ApprovesAsync(node, "reversal", "rate", "import", "spend", "provisions");
        // Their approvals would dial ports of the recording.
        await AnswersAsRecordedAsync(node, "wallet", "waiting");
        await AnswersAsRecordedAsync(node, "provider", "waiting");
    }

    [Theory, MemberData(nameof(Formats))]
    public async Task A_reversal_and_a_rate_expire_after_a_day_and_an_import_after_two_weeks(string format)
    {
        var office = new RecordedOffice(format);
        using var folder = office.Unpack();
        office.Redirect(folder);
        await using var node = await ReplayNode.StartAsync(office, office.SettingsIn(folder));

        await node.AgeAsync(TimeSpan.FromDays(1));
        await HaveExpiredAsync(node, "reversal", "rate");
        await node.AgeAsync(TimeSpan.FromDays(14));
        await HaveExpiredAsync(node, "import");
    }

    [Theory, MemberData(nameof(Formats))]
    public async Task The_second_admin_of_a_fund_can_still_sign_after_a_month(string format)
    {
        var office = new RecordedOffice(format);
        using var folder = office.Unpack("fund");
        // The lender's signed manifest names a port of the recording, which the fund must not dial.
        var settings = office.SettingsIn(folder).With(new NetworkSettings("test")) with { AsksLoopback = false };
        await using var node = await ReplayNode.StartAsync(office, settings);

        await node.AgeAsync(BeyondEveryLifetime);
        await ApprovesAsync(node, "fund");
    }

    private static async Task ApprovesAsync(ReplayNode node, params string[] workflows)
    {
        foreach (var workflow in workflows)
            foreach (var step in (string[])["waiting", "approval", "ended"])
                await AnswersAsRecordedAsync(node, workflow, step);
    }

    private static async Task HaveExpiredAsync(ReplayNode node, params string[] workflows)
    {
        foreach (var workflow in workflows)
        {
            await AnswersAsRecordedAsync(node, workflow, "ended");
            // The second admin's request decides nothing, and waits as a new proposal.
            Assert.NotEmpty(await node.DifferencesAsync(Call(node, workflow, "approval")));
            Assert.NotEmpty(await node.DifferencesAsync(Call(node, workflow, "ended")));
        }
    }

    private static async Task AnswersAsRecordedAsync(ReplayNode node, string workflow, string step) => Assert.All(
        await node.DifferencesAsync(Call(node, workflow, step)),
        difference => Assert.Fail($"{workflow}.{step} {difference}"));

    private static JsonElement Call(ReplayNode node, string workflow, string step) =>
        node.Office.Proposals.GetProperty(workflow).GetProperty(step);
}
