using System.Net.Http.Json;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Network;
using Growr.Features.Network.Witnessing;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Features.Network.Witnessing;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>The forms that need a provider, a gateway or another node.</summary>
internal static class OutsideScenes
{
    public static async Task MobileMoneyAsync(FormWalk walk)
    {
        await using var house = await PhoneHouse.StartAsync();
        var (lender, scene) = (house.Lender, await new Scene(walk, house.Portal, house.Lender).OpenAsync());
        var member = await lender.BorrowerAsync();
        var loan = await scene.LendAsync(member);
        await house.Sim.ModeAsync(new { prompt = "silent" });
        await scene.SendAsync(member.Caller, $"my/pay/{loan}", "mobile", "amount=650", "prompt=yes");
        await house.UntilAsync(
            async () => await lender.AskAsync(new ListPromptsWithoutReceipt()), one => one.Edges is [_], seconds: 5);

        // The provider knows nothing of this payment.
        using var http = new HttpClient();
        using var _ = await http.PostAsJsonAsync(house.Rail.ConfirmationUrl, new Dictionary<string, string>
        {
            ["TransID"] = "QK12ODD",
            ["TransAmount"] = "10001",
            ["BusinessShortCode"] = "600999",
        });
        var money = await house.ArrivalAsync("QK12ODD", ArrivalStatus.Unmatched);
        await scene.SeeAsync($"office/money/mobile?for={money.Key}&search=Halima");
        await PayoutsAsync(house, scene);

        // As a restore leaves it.
        await house.Gate.Get<AccountsStore>().DoAsync(db =>
            RestoreHolds.Of("MPESA").MoveAsync(db, lender.Tenant, null, DateTimeOffset.UnixEpoch.AddSeconds(1)));
        await scene.SeeAsync("office/money/held");

        await lender.ChooseAsync(ApprovalPolicy.Strict);
        await lender.DoAsync(new ConnectRail(MtnMomo.Kind.Name, $"{house.Sim.Url}",
            [.. MomoSim.MomoSettings.Select(one => new RailSetting(one.Key, one.Value))]));
        await scene.SeeAsync("office/money/providers");

        house.Inbox.IsAway = true;
        await lender.DoAsync(new AddMember(new() { Type = UserType.Borrower, Name = "Pendo", Phone = "0722000113" }));
        await scene.SeeAsync("node/jobs", await scene.OperatorAsync());
    }

    public static async Task NetworkAsync(FormWalk walk)
    {
        await using var house = new LendingHouse { Changed = usual => usual.In(TestNetwork.Usual) };
        await using var fund = await new TestNode(house.Clock).StartAsync(TestNetwork.Trusting(house.Node));
        var office = await Office.OpenAsync(house.Operator, () => house.Public, house.Clock);
        var deal = await office.OfferAsync(
            await Office.InvestorAsync(await fund.OperatorAsync(), () => fund.Public, house.Clock));
        var investor = PageClient.Of(await deal.Investor.ClientAsync());
        var admin = PageClient.Of(await office.Admin.ClientAsync());
        await walk.AtAsync(investor, $"invest/remote/ask/{deal.Lender}/{deal.Project}");
        await deal.GoAsync(Move.Request, Move.Accept);
        await walk.AtAsync(investor, $"invest/remote/{deal.Id}");
        await deal.GoAsync(Move.Sign, Move.Fund);
        await investor.DoAsync($"invest/remote/{deal.Id}", "paid", "amount=70", "on=2026-01-05", "reference=FT 1");
        await walk.AtAsync(investor, $"invest/remote/{deal.Id}");
        await deal.GoAsync(Move.RepayPart, Move.RepayRest);
        await DisagreeAsync(walk, deal, investor, admin);
        await walk.FromAsync(investor, "invest");
        await walk.AtAsync(admin, $"office/projects/{deal.Project}/investors");
        await walk.AtAsync(admin, $"office/projects/{await office.ProjectAsync(isPublic: false)}/investors");
        await walk.FromAsync(PageClient.Of(await fund.OperatorAsync()), "node");
        await fund.Gate.Get<Conflicts>().TakeAsync(
            (await fund.Gate.Get<KnownOrganizations>().FindAsync(deal.Lender))!,
            DroppedBook.ProofAgainst(house.Node, new(office.Id)));
        await walk.AtAsync(PageClient.Of(await fund.OperatorAsync()), "node/network");
        var sandbox = await house.OrganizationAsync("Trial", isSandbox: true);
        await walk.AtAsync(PageClient.Of(sandbox.Admin), "office/month");
        await NewcomersAsync(walk, house);
    }

    private static async Task DisagreeAsync(FormWalk walk, Investment deal, PageClient investor, PageClient admin)
    {
        var (own, office) = ($"invest/remote/{deal.Id}", $"office/projects/{deal.Project}/investors");
        var payment = (await deal.Investor.ListAsync("cashFlows(network: true)", "key"))[0].GetProperty("key");
        await investor.DoAsync(own, $"dispute:{payment}", "reason=Another day");
        await walk.AtAsync(investor, own);
        await Wait.UntilAsync(async () => (await admin.GetAsync(office)).Text.Contains("Another day"));
    }

    private static async Task NewcomersAsync(FormWalk walk, LendingHouse house)
    {
        var (guest, office) = (PageClient.Of(house.Public), await NewOffice.OpenAsync(house, "Welcoming"));
        var project = NewOffice.KeyOf(await office.ProjectAsync("open=yes", "isPublic=yes", "isOpenToNewcomers=yes"));
        await office.DoAsync($"office/projects/{project}/capital", "source",
            "id=Bank", "interestRate=9", "fundingMinAmount=1000", "account=0110 2233 4455");
        foreach (var page in (string[])["", "borrow", "projects", $"borrow/{project}", $"impact/projects/{project}"])
            await walk.AtAsync(guest, page);
        Assert.Contains(
            "href=\"projects\" aria-current=\"page\"", (await guest.GetAsync($"impact/projects/{project}")).Html);
        await guest.DoAsync($"borrow/{project}", "join", "name=Amina", "phone=0733000001");
        await guest.DoAsync($"impact/projects/{project}", "ask", "name=Lake Fund", "email=desk@lake.example");
        await walk.AtAsync(office.Pages, "office/newcomers");
    }

    private static async Task PayoutsAsync(PhoneHouse house, Scene scene)
    {
        var lender = house.Lender;
        var silent = await lender.WaitingPayoutAsync(await lender.BorrowerAsync());
        await house.Sim.ModeAsync(new { mute = true });
        await scene.SendAsync(scene.Admin, $"office/loans/{silent.Facts.LoanKey}", "send");
        await house.PayoutAsync(silent.Key, one => one.Status == PayoutStatus.Accepted);
        await house.Portal.PassAsync(days: 2);
        await house.PayoutAsync(silent.Key, one => one.Doubt is not null);
        await scene.SeeAsync("office/money/mobile");
        await house.Sim.ModeAsync(new { mute = false, result = 1 });
        await house.PayOutAsync(await lender.SignedAsync());
        await lender.SendByPhoneAsync(new(RailOutcome.Failed), new(RailOutcome.Done));
        foreach (var place in (string[])["office", "office/money/mobile", "office/money/providers"])
            await scene.SeeAsync(place);
    }
}
