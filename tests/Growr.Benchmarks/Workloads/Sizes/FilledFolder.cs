using System.Globalization;
using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Accounts;
using Growr.Host.Node;
using Growr.Host.UseCases;

namespace Growr.Benchmarks.Workloads.Sizes;

/// <summary>A data folder with organizations, loans, and an agent who is signed in.</summary>
internal static class FilledFolder
{
    private const string TokenName = "refresh-token";

    /// <param name="folder">A new one.</param>
    /// <param name="loans">Of the first organization.</param>
    /// <param name="organizations">At least one.</param>
    public static async Task FillAsync(string folder, int loans, int organizations)
    {
        await using var node = await GrowrNode.StartAsync(
            new NodeSettings { DataFolder = folder, Http = new IPEndPoint(IPAddress.Loopback, 0) }
        );
        for (var i = 1; i <= organizations; i++)
            await node.AddOrganizationAsync(Cooperative.Named($"Cooperative {i}"));
        var tenant = node.Organizations[0].Id;
        await new Cooperative(node, tenant).LendAsync(loans);
        await File.WriteAllTextAsync(Path.Combine(folder, TokenName), await SignInAsync(node, tenant));
    }

    /// <summary>What the agent comes in with, once.</summary>
    public static string TokenOf(string folder) => File.ReadAllText(Path.Combine(folder, TokenName));

    private static async Task<string> SignInAsync(GrowrNode node, TenantId tenant)
    {
        await using var accounts = await AccountServices.OpenAsync(node, Console.Error);
        var phone = Contact.Phone(string.Create(CultureInfo.InvariantCulture, $"+2547{0:D8}"))!;
        var invited = (
            await accounts.Invitations.InviteAsync(
                UserType.OriginatorAgent,
                tenant,
                "Agent",
                phone,
                "en",
                ActorId.System,
                tenant,
                new CommandId("agent")
            )
        ).OrThrow();
        var agent = (
            await accounts.Users.RegisterAsync(phone, [UserType.OriginatorAgent], invited.Otp!, "482916", Attempt.New())
        ).OrThrow();
        return (await accounts.Logins.BeginAsync(agent.Id, Proof.Secret, Attempt.New())).OrThrow().Refresh.Reveal();
    }
}
