using System.Text.Json;
using Akka.Actor;
using Akka.Cluster;
using Growr.Actors.Common;

namespace Growr.Node.Tenancy;

/// <summary>
/// Tells other members of a cluster what an organization asks of this one. It takes the organization's ID and answers
/// with JSON, both as plain text, which members of any release can read. It keeps nothing.
/// </summary>
internal sealed class TrafficActor : ReceiveActor
{
    public TrafficActor(Quotas quotas) =>
        Receive<string>(tenant => Sender.Tell(JsonSerializer.Serialize(quotas.TrafficOf(new TenantId(tenant)))));

    public static Props Props(Quotas quotas) => Akka.Actor.Props.Create(() => new TrafficActor(quotas));

    /// <summary>The sum over all members that can be reached.</summary>
    /// <exception cref="AskTimeoutException">One of them does not answer.</exception>
    public static async Task<Traffic> AskAllAsync(ActorSystem system, TenantId tenant)
    {
        var cluster = Cluster.Get(system).State;
        var answers = await Task.WhenAll(
            from member in cluster.Members.Except(cluster.Unreachable)
            where member.Status == MemberStatus.Up
            select system.ActorSelection($"{member.Address}/user/{Name}").Ask<string>(tenant.Value, AnswerTime));
        return answers.Aggregate(
            new Traffic(0, 0, 0, 0), (sum, answer) => sum.Plus(JsonSerializer.Deserialize<Traffic>(answer)!));
    }

    public const string Name = "traffic";
    private static readonly TimeSpan AnswerTime = TimeSpan.FromSeconds(10);
}
