using System.Diagnostics;
using System.Net;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Benchmarks.Floors;
using Growr.Benchmarks.Workloads;
using Growr.Benchmarks.Workloads.Clustering;
using Growr.Benchmarks.Workloads.Sizes;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Features.Projects;
using Growr.Features.Rails.Providers;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;
using Growr.Web.Http.Forwarding;

namespace Growr.Benchmarks.Fills;

/// <summary>
/// Writes many small organizations through a node in this process. Each has a public project, an agent, and borrowers
/// who have a loan and get text messages. Every tenth also has M-Pesa.
/// </summary>
internal static class TenantWriter
{
    public const int LoansEach = 3;

    /// <summary>The admins who are signed in, in order: by default every fifth, and the last.</summary>
    public static FilledAdmin[] AdminsIn(string folder) =>
        JsonSerializer.Deserialize<FilledAdmin[]>(File.ReadAllText(AdminsFile(folder)))!;

    public static async Task WriteAsync(
        NodeSettings place, int organizations, StandIns standIns, CancellationToken stop, int signedInEvery = 5)
    {
        var began = Stopwatch.StartNew();
        var at = new IPEndPoint(IPAddress.Loopback, 0);
        var delivery = new DeliverySettings(null, new SmsSettings(standIns.Texts.Url, null) { SendsNews = true });
        await using var node = await Nodes.StartAsync(place.With(delivery) with { Http = at, AsksLoopback = true });
        await using var api = await ApiServer.StartAsync(node, at, await MemberHttp.OfAsync(node));
        if (api.MemberAddress is { } door) node.Homes!.TakeRequestsAt(door);
        var gate = api.Gate;
        var admins = new FilledAdmin?[organizations];
        var some = new ParallelOptions { MaxDegreeOfParallelism = 4, CancellationToken = stop };
        await Parallel.ForAsync(0, organizations, some, async (number, _) =>
        {
            var lender = await FoundAsync(gate, number, standIns).WaitAsync(stop);
            if (number % signedInEvery == 0 || number == organizations - 1)
            {
                var admin = await FillWriter.SignInAsync(gate, lender.Tenant, number);
                admins[number] = new FilledAdmin(admin.Refresh.Reveal(), lender.Project.Value);
            }
        });
        var signedIn = JsonSerializer.Serialize(admins.OfType<FilledAdmin>());
        await File.WriteAllTextAsync(AdminsFile(place.DataFolder), signedIn, stop);
        Site.Note($"{organizations} organizations were made in {began.Elapsed.TotalSeconds:0} s");
    }

    private static async Task<Lender> FoundAsync(Gate gate, int number, StandIns standIns)
    {
        var node = gate.Node;
        var organization = Cooperative.Named($"Cooperative {number}") with { TimeZone = Fill.Zone };
        await node.AddOrganizationAsync(organization);
        if (node.Homes is { } homes) await homes.FindAsync(organization.Id);
        (await node.Dates.OpenAsync(organization, new CommandId("open"), ActorId.System)).OrThrow();
        var lender = new Lender(gate, organization.Id);
        var agent = 1 + number * (1 + LoansEach);
        lender.Agent = await JoinAsync(lender, UserType.OriginatorAgent, agent, standIns.Texts);
        lender.Project = await lender.ProjectAsync("Dairy goats", isPublic: true);
        foreach (var person in Enumerable.Range(agent + 1, LoansEach))
        {
            var borrower = await JoinAsync(lender, UserType.Borrower, person, standIns.Texts);
            await lender.IssueAsync(borrower);
            await lender.LendAsync(borrower);
        }
        // After the loans, so that their payouts by hand do not meet those of the provider.
        if (number % 10 == 0)
        {
            // The simulator of a later run would not know that a pull number was registered.
            var settings = MomoSim.MpesaSettings.Where(setting => setting.Key != "pullNumber").ToDictionary();
            await lender.ConnectAsync(Daraja.Kind, standIns.ProviderUrl, settings);
        }
        // Without these the market would have nothing to show.
        await lender.DoAsync(new UpdateProject(lender.Project, new() { IsOpenToNewcomers = true }));
        await lender.DoAsync(new AddProjectFunding(lender.Project, ForInvestors));
        return lender;
    }

    private static async Task<Member> JoinAsync(Lender lender, UserType type, int person, TextInbox texts)
    {
        var phone = $"+25471{person:D7}";
        // The data of another size has the same numbers, and its texts are still in the inbox.
        texts.Unread(phone);
        var invited = await lender.DoAsync(
            new AddMember(new() { Type = type, Name = FilledLender.NameOf(person), Phone = phone }),
            type == UserType.Borrower ? lender.Agent.Caller : lender.Admin);
        var caller = new Caller(UserLifecycle.RoleOf(type), invited.User.Id, lender.Tenant, "test");
        return await lender.RegisterAsync((new Member(phone, caller), await texts.CodeAsync(phone)));
    }

    private static FundingSource ForInvestors => new()
    {
        Id = "investors",
        Type = FundingType.Bank,
        NetworkName = FundingNetwork.Bank,
        TokenName = "KES",
        Tranche = Tranche.Senior,
        InterestRate = RateE4.FromPercent(9),
        LeverageFactor = FactorE4.Parse("3"),
        FundingMinAmount = Lender.Kes("10000"),
        FundingMaxAmount = Lender.Kes("2000000"),
    };

    private static string AdminsFile(string folder) => Path.Combine(folder, "admins.json");
}

/// <summary>The first refresh token of an admin, and the key of the organization's project.</summary>
internal sealed record FilledAdmin(string Token, string Project);
