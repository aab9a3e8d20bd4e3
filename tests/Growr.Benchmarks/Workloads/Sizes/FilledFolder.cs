using System.Net;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Node.Running;

namespace Growr.Benchmarks.Workloads.Sizes;

/// <summary>A data folder with organizations, loans, and an agent who is signed in.</summary>
internal static class FilledFolder
{
    private const string TokenName = "refresh-token";
    private const string CodeName = "admins-code";

    /// <param name="folder">A new one.</param>
    /// <param name="loans">Of the first organization.</param>
    /// <param name="organizations">At least one.</param>
    public static async Task FillAsync(string folder, int loans, int organizations)
    {
        await using var node = await Nodes.StartAsync(
            new NodeSettings { DataFolder = folder, Http = new IPEndPoint(IPAddress.Loopback, 0) }
        );
        for (var i = 1; i <= organizations; i++)
            await node.AddOrganizationAsync(
                Cooperative.Named($"Cooperative {i}") with { ApprovalPolicy = ApprovalPolicy.Sole });
        var tenant = node.Organizations[0].Id;
        var cooperative = new Cooperative(node, tenant);
        var agent = await cooperative.LendAsync(loans);
        await File.WriteAllTextAsync(Path.Combine(folder, CodeName), cooperative.AdminsCode);
        await node.ServeAsync();
        var gate = node.Get<Gate>();
        var session = (await gate.Get<Logins>().BeginAsync(agent, Proof.Secret, Attempt.New())).OrThrow();
        await File.WriteAllTextAsync(Path.Combine(folder, TokenName), session.Refresh.Reveal());
    }

    /// <summary>What the agent comes in with, once.</summary>
    public static string TokenOf(string folder) => File.ReadAllText(Path.Combine(folder, TokenName));

    /// <summary>Of the invitation of an admin, who has not registered yet.</summary>
    public static string AdminsCodeOf(string folder) => File.ReadAllText(Path.Combine(folder, CodeName));
}
