using Growr.Actors.Common;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;

namespace Growr.Benchmarks.Everything;

/// <summary>Gives a filled lender branches, bank accounts, groups, guarantors, collateral and a closed month.</summary>
internal static class Furnishing
{
    private const int Branches = 4, GroupSize = 20;

    public static async Task AddAsync(TimedLender timed)
    {
        var (admin, lender) = (timed.Office.Admin, timed.Lender);
        const string approval = $$"""approval: { password: "{{AdminWork.Password}}", reason: "Checked" }""";
        for (var number = 1; number <= Branches; number++)
        {
            await admin.ChangeAsync($$"""saveBranch(commandId: $id, name: "Branch {{number}}") { id }""");
            await admin.ChangeAsync($$"""savePurpose(commandId: $id, name: "Purpose {{number}}") { id }""");
            await admin.ChangeAsync($"""saveBankAccount(commandId: $id, name: "Bank {number}", {approval})""");
        }
        var members = Enumerable.Range(0, lender.Loans).ToList();
        foreach (var agent in members.GroupBy(lender.AgentOf))
            foreach (var some in agent.Chunk(GroupSize))
                await AddGroupAsync(admin, lender, agent.Key, [.. some.Select(one => lender.UserOf(one).Value)]);
        // Of the members with an imported loan, half have a guarantor and the others some collateral.
        await admin.PostAsync("/imports/guarantors?dryRun=false&allOrNothing=true",
        [
            "Phone,Guarantor,Amount",
            .. from one in members where one % 3 == 1 select $"{lender.PhoneOf(one)},{lender.PhoneOf(one - 1)},2000",
        ]);
        await admin.PostAsync("/imports/collateral?dryRun=false&allOrNothing=true",
        [
            "Phone,Identifier,Value",
            .. from one in members where one % 3 == 2 select $"{lender.PhoneOf(one)},{Ids.NewRandom()},9000",
        ]);
        var closing = await admin.ChangeAsync(
            $$"""proposeMonthClosing(commandId: $id, month: "{{TimedLender.LastMonth.AddMonths(-1):O}}") { id }""");
        await admin.ChangeAsync(
            $$"""confirmMonthClosing(commandId: $id, id: "{{closing.GetProperty("id")}}", {{approval}}) { id }""");
    }

    private static async Task AddGroupAsync(Client admin, FilledLender lender, int agent, string[] memberIds)
    {
        await admin.AskAsync(Assign, new { id = Ids.NewRandom(), branch = agent % Branches, memberIds });
        var group = new { name = $"Group {memberIds[0][..8]}", agentId = lender.UserOf(agent).Value, memberIds };
        await admin.AskAsync(Save, new { id = Ids.NewRandom(), group });
    }

    private const string Assign = """
        mutation($id: ID!, $branch: Int!, $memberIds: [ID!]!) {
          assignBranch(commandId: $id, branch: $branch, userIds: $memberIds) }
        """;

    private const string Save =
        "mutation($id: ID!, $group: GroupFieldsInput!) { saveGroup(commandId: $id, group: $group) { id } }";
}
