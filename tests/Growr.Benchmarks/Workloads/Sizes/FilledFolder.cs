using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Accounts;
using Growr.Host.Node;
using Growr.Host.UseCases;

namespace Growr.Benchmarks.Workloads.Sizes;

/// <summary>A data folder with organizations, loans, and an agent and an admin who are signed in.</summary>
internal static class FilledFolder
{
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
        var agent = await new Cooperative(node, tenant).LendAsync(loans);
        await using var accounts = await AccountServices.OpenAsync(node, Console.Error);
        await SignInAsync(UserType.OriginatorAgent, agent);
        await SignInAsync(UserType.OriginatorAdmin, await NewAdminAsync(accounts, tenant));

        async Task SignInAsync(UserType type, ActorId person) => await File.WriteAllTextAsync(
            PathOf(folder, type),
            (await accounts.Logins.BeginAsync(person, Proof.Registration, Attempt.New())).OrThrow().Refresh.Reveal());
    }

    /// <summary>What the agent or the admin comes in with, once; the admin within a quarter of an hour.</summary>
    public static string TokenOf(string folder, UserType type) => File.ReadAllText(PathOf(folder, type));

    private static string PathOf(string folder, UserType type) =>
        Path.Combine(folder, type == UserType.OriginatorAgent ? "refresh-token" : "refresh-token-of-admin");

    private static async Task<ActorId> NewAdminAsync(AccountServices accounts, TenantId tenant)
    {
        const UserType type = UserType.OriginatorAdmin;
        var email = Contact.Stored("amina@ahero.example");
        var invited = (await accounts.Invitations.InviteAsync(
            type, tenant, "Amina", email, "en", ActorId.System, tenant, new CommandId("admin"))).OrThrow();
        return (await accounts.Users.RegisterAsync(email, [type], invited.Otp!, Ids.NewRandom(), Attempt.New()))
            .OrThrow().Id;
    }
}
