using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Features.Core.Store;
using Growr.Features.Network.Partners;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;
using static Growr.Host.Tests.Features.Network.Partners.Partnering;

namespace Growr.Host.Tests.Features.Network.Partners;

/// <summary>Two lenders of a node that is in no network.</summary>
public sealed class PartnerPagesTests
{
    [Fact, Slow]
    public async Task A_record_is_shared_on_pages_and_the_consent_and_the_answers_expire()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var walk = new FormWalk();
        var (home, away) = await PlayAsync(walk, node);
        Assert.Empty(walk.Faults);
        var record = await (await home.BrowserAsync(node.Api.Endpoint)).GetAsync("my/record");
        record.Says($"{away.At.Name} has asked what you owe us");

        await node.PassAsync(days: 33);
        await new EndOfDay(node.Node, away.At.Tenant).CloseAsync(node.Clock.Today.AddDays(-1));
        Assert.Equal(Codes.ConsentRequired, (await RefusalAsync(away.PrepareAsync())).Code);
        await home.ShareAsync(away.At);
        Assert.Equal(Codes.NotEligible, (await RefusalAsync(away.ApplyAsync())).Code);
        Assert.Equal([2, 0], (await away.AskAsync(new ListDebtAnswers())).Select(one => one.DaysLate));

        await node.Node.AdvanceAsync(TimeSpan.FromDays(91));
        Assert.Empty(await away.AskAsync(new ListDebtAnswers()));
        Assert.Equal(["keeper", "linked"], await node.Api.Gate.Get<AccountsStore>()
            .DoAsync(db => db.RecordNotes.Select(row => row.Kind).Order().ToListAsync()));
    }

    [Theory]
    [InlineData("a.example", "did:web:a.example:orgs:one", true)]
    [InlineData(null, "did:web:a.example:orgs:one", false)]
    [InlineData("a.example", "did:web:bank.example:orgs:one", false)]
    [InlineData("a.example", "did:web:a.example:orgs:two", false)]
    public void A_web_name_is_trusted_only_under_the_checked_domain(string? domain, string web, bool isTrusted)
    {
        var lender = new OrganizationManifest
        {
            Did = "",
            Node = "",
            Id = "one",
            Name = "One",
            Country = "KE",
            Books = [],
            Web = web,
        };

        Assert.Equal(isTrusted ? web : null, SetPartner.ProvenWeb(lender, domain));
    }

    /// <summary>Leads to every form about partners.</summary>
    internal static async Task<(Membership Home, Membership Away)> PlayAsync(FormWalk walk, PortalNode node)
    {
        var (keeper, second) = (await FoundAsync(node.Api.Gate), await FoundAsync(node.Api.Gate));
        var scene = new Scene(walk, node, second);
        await scene.SendAsync(await second.AdminAsync(second.Operator), "office/settings/partners", "set",
            $"organizationDid={keeper.Did}", $"categories-{Income}=yes");
        await keeper.DoAsync(new SetPartner(second.Did));
        var (home, away) = await keeper.MemberOfBothAsync(second);
        await home.BorrowAsync(monthly: 3_000);
        var shared = await (await home.BrowserAsync(node.Api.Endpoint)).PostAsync(
            "my/record", "share", $"organizationDid={second.Did}", $"categories-{Income}=yes", $"pin={Lender.Pin}");
        await scene.SendAsync(away.Member.Caller, "my/record", "link", $"code={shared.Code}");
        var (browser, offer) = (await scene.BrowserAsync(away.Member.Caller), $"my/offers/{second.Project}");
        var declined = await browser.PostAsync($"{offer}?amount=9000&duration=3", "apply", "consent=yes");
        declined.Says("our partners are asked");
        declined.Says($"{keeper.Name} reports that you owe KES 9,000.00");
        await scene.SeeAsync("my/record", away.Member.Caller);
        return (home, away);
    }
}
