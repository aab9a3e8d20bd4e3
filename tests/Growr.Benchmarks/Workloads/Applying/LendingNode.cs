using System.Net;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Sessions;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Benchmarks.Workloads.Applying;

/// <summary>
/// A node with its API, for another process. Who is signed in is said by the process, because passwords and codes are not what is measured:
/// it reads status lists as a line, prints an operator's token, reads an organization, and prints its people's tokens.
/// </summary>
internal static class LendingNode
{
    public static async Task ServeAsync(string? database)
    {
        var folder = Directory.CreateTempSubdirectory("growr-lending-");
        try
        {
            var at = new IPEndPoint(IPAddress.Loopback, 0);
            await using var node = await Nodes.StartAsync(new NodeSettings { DataFolder = folder.FullName, Http = at, Database = database });
            await using var api = await ApiServer.StartAsync(node, at, Console.Error);
            foreach (var list in JsonSerializer.Deserialize<string[][]>((await Console.In.ReadLineAsync())!)!) node.Verifiers.KeepStatusList(list[0], list[1]);
            Console.WriteLine(JsonSerializer.Serialize(new Dictionary<string, string>
            {
                ["endpoint"] = api.Endpoint.ToString(),
                ["operator"] = await SignInAsync(node, UserAccounts.NodeTenant, UserType.NodeOperator),
            }));
            var organization = new TenantId((await Console.In.ReadLineAsync())!);
            var borrowers = new List<string>();
            await using (var services = await LocalServices.StartAsync(node, Console.Error))
                for (var i = 0; i < ApplyWorkload.Borrowers; i++)
                    borrowers.Add(await BorrowerAsync(node, services.Gate, organization, i));
            Console.WriteLine(JsonSerializer.Serialize(new Dictionary<string, object> { ["admin"] = await SignInAsync(node, organization, UserType.OriginatorAdmin), ["borrowers"] = borrowers }));
            await Console.In.ReadToEndAsync();
        }
        finally { folder.Delete(recursive: true); }
    }

    private static async Task<string> BorrowerAsync(GrowrNode node, Gate gate, TenantId tenant, int number)
    {
        var invited = await gate.Get<Invitations>().InviteAsync(UserType.Borrower, tenant, $"Person {number}", Contact.Phone($"+2547{number:D8}")!, "en", ActorId.System, tenant, new CommandId($"borrower-{number}"));
        var person = invited.OrThrow().User.Id;
        // As registering does.
        await node.Wallets.EnsureAsync(WalletGateway.IdOf(tenant, person), new CommandId($"begin:{person}"), person);
        return await SignInAsync(node, tenant, UserType.Borrower, person);
    }

    private static async Task<string> SignInAsync(GrowrNode node, TenantId tenant, UserType type, ActorId? person = null)
    {
        var token = SessionToken.New(SessionGateway.IdOf(tenant, Ids.NewRandom()));
        await node.Sessions.BeginAsync(token, new SessionGrant(person ?? new ActorId(Ids.NewRandom()), tenant, type));
        return token.Reveal();
    }
}
