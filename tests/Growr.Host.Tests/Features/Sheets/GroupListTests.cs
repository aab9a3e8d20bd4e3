using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Sheets;
using Growr.Host.Tests.Features.Accounting;

namespace Growr.Host.Tests.Features.Sheets;

[Collection(nameof(LedgerHouse))]
public sealed class GroupListTests(LedgerHouse house)
{
    [Fact]
    public async Task A_group_is_due_when_a_member_who_is_still_with_its_agent_has_an_instalment()
    {
        var lender = await house.FoundAsync();
        var (owing, free) = (await lender.BorrowerAsync(), await lender.BorrowerAsync("Amina Otieno"));
        var dueOn = (await lender.LoanAsync(await lender.LendAsync(owing))).Schedule[0].Due;
        // A group whose members all leave would follow them to their new agent.
        var staying = await lender.BorrowerAsync("Chebet Rono");
        await lender.DoAsync(new SaveGroup(new("Upendo", lender.Agent.Id, [owing.Id, staying.Id])));
        await lender.DoAsync(new SaveGroup(new("Tumaini", lender.Agent.Id, [free.Id])));

        Assert.Equal(["Upendo"], await NamesAsync(dueOn, lender.Admin));
        Assert.Equal(["Upendo"], await NamesAsync(dueOn, lender.Agent.Caller));
        Assert.Empty(await NamesAsync(dueOn.AddDays(1), lender.Admin));

        var other = await lender.RegisterAsync(await lender.InviteAsync("Wanjiru Kamau", UserType.OriginatorAgent));
        await lender.DoAsync(new AssignBorrower(owing.Id, other.Id));
        Assert.Empty(await NamesAsync(dueOn, lender.Admin));

        async Task<IEnumerable<string>> NamesAsync(DateOnly day, Caller by) =>
            (await lender.AskAsync(new ListGroups(DueOn: day), by)).Edges.Select(edge => edge.Node.Name);
    }
}
