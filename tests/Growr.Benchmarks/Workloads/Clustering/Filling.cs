using System.Diagnostics;
using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Benchmarks.Workloads.Sizes;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Benchmarks.Workloads.Clustering;

/// <summary>Data of some size, written by a node in this process.</summary>
/// <param name="IsMember">Whether that node is a member of a cluster.</param>
/// <param name="Organizations">Each has a funded project in its books.</param>
/// <param name="Admins">So many of them have an admin who is signed in.</param>
internal sealed record Filling(bool IsMember, int Organizations, int Admins)
{
    /// <returns>The data, and the refresh tokens of the admins.</returns>
    public async Task<(NodeData Data, string[] Tokens)> MakeAsync(Site site)
    {
        var (began, data) = (Stopwatch.GetTimestamp(), await site.NewDataAsync());
        // Data of another day would begin with the end of that day.
        var name = $"{TimeProvider.System.GetUtcNow():yyyy-MM-dd}-{(IsMember ? "member" : "single")}";
        var kept = site.Kept is null ? null : Path.Combine(site.Kept, $"{name}-{Organizations}-{Admins}");
        if (Directory.Exists(kept))
            await CopyAsync(Load, data, kept);
        else
        {
            await FillAsync(data, site.Stop);
            if (kept is not null)
                await CopyAsync(Save, data, kept);
        }
        Site.Rows(data.Database, "VACUUM ANALYZE", _ => 0);
        Site.Note($"{Organizations} organizations: {Stopwatch.GetElapsedTime(began).TotalSeconds:0} s");
        return (data, await File.ReadAllLinesAsync(Path.Combine(data.Folder, TokensName)));
    }

    private async Task FillAsync(NodeData data, CancellationToken stop)
    {
        await using var node = await Nodes.StartAsync(new NodeSettings
        {
            DataFolder = data.Folder,
            Database = $"{data.Database};Options=-c synchronous_commit=off",
            Http = new IPEndPoint(IPAddress.Loopback, 0),
            Member = !IsMember ? null : new MemberSettings
            {
                Name = NodeData.Member(0),
                Address = new DnsEndPoint("127.0.0.1", FreePort.Find()),
                KeyFile = data.KeyFile,
            },
        });
        // It is the only member, so nothing is passed on to it.
        node.Homes?.TakeRequestsAt(new Uri("http://127.0.0.1:0"));
        await node.ServeAsync();
        var gate = node.Get<Gate>();
        var tokens = new string[Admins];
        var some = new ParallelOptions { MaxDegreeOfParallelism = 4, CancellationToken = stop };
        await Parallel.ForAsync(0, Organizations, some, async (number, _) =>
        {
            var organization = Cooperative.Named($"Cooperative {number}");
            await node.AddOrganizationAsync(organization);
            if (node.Homes is { } homes)
                await homes.FindAsync(organization.Id);
            await new Cooperative(node, organization.Id).OpenAsync().WaitAsync(stop);
            if (number < Admins)
                tokens[number] = (await SignInAsync(gate, organization.Id, number)).Refresh.Reveal();
        });
        await File.WriteAllLinesAsync(Path.Combine(data.Folder, TokensName), tokens, stop);
    }

    /// <summary>Makes an admin with a second factor.</summary>
    public static async Task<SignedIn> SignInAsync(Gate gate, TenantId tenant, int number)
    {
        const UserType type = UserType.OriginatorAdmin;
        var (email, command) = (Contact.Stored($"amina{number}@ahero.example"), new CommandId($"admin-{number}"));
        var invited = await gate.Get<Invitations>().InviteAsync(
            type, tenant, "Amina", email, "en", ActorId.System, tenant, command);
        var (admin, otp) = (invited.OrThrow().User.Id, invited.OrThrow().Otp!);
        (await gate.Get<UserAccounts>().RegisterAsync(email, [type], otp, AdminWork.Password, Attempt.New())).OrThrow();
        var secret = (await gate.Get<SecondFactors>().BeginAsync(admin, null, command)).OrThrow().Secret;
        (await gate.Get<SecondFactors>().ConfirmAsync(admin, AdminWork.CodeOf(secret))).OrThrow();
        return (await gate.Get<Logins>().BeginAsync(admin, Proof.SecondFactor, Attempt.New())).OrThrow();
    }

    private static async Task CopyAsync(string script, NodeData data, string kept)
    {
        var to = new NpgsqlConnectionStringBuilder(data.Database);
        var database = $"postgresql://{to.Username}@{to.Host}:{to.Port}/{to.Database}";
        await Shell.RunAsync(script, [data.Folder, kept, PostgresServer.Programs, database], CancellationToken.None);
    }

    private const string Save = """
        rm -rf "$2.new"; mkdir -p "$2.new"; cp -a "$1" "$2.new/folder"
        "$3/pg_dump" -Fc -Z0 -f "$2.new/database" "$4"; mv "$2.new" "$2"
        """;

    private const string Load = """cp -a "$2/folder/." "$1"; "$3/pg_restore" -1 -d "$4" "$2/database" """;
    private const string TokensName = "refresh-tokens";
}
