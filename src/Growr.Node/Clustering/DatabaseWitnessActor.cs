using Akka.Actor;
using Akka.Cluster;
using Growr.Actors.Common;

namespace Growr.Node.Clustering;

/// <summary>
/// Tells a database that is away from one that this member alone cannot reach, by asking the other members. To them
/// such a member looks healthy, so it would keep its organizations waiting for ever.
/// </summary>
internal sealed class DatabaseWitnessActor : ReceiveActor, IWithTimers
{
    public const string Name = "database";

    /// <param name="lease">Knows whether the database answers here.</param>
    /// <param name="cutOff">Called when it answers others only.</param>
    public DatabaseWitnessActor(MemberLease lease, Action cutOff)
    {
        var cluster = Cluster.Get(Context.System);
        Receive<Look>(_ =>
        {
            if (IsMissed())
                foreach (var member in cluster.State.Members.Where(one => one.HasRole(MemberRoles.Tenants)))
                    Context.ActorSelection($"{member.Address}/user/{Name}").Tell(Question);
        });
        Receive<string>(text =>
        {
            if (text == Question && lease.IsValid && lease.Unbroken > ReachedMin)
                Sender.Tell(Yes);
            else if (text == Yes && IsMissed())
                cutOff();
        });

        bool IsMissed() => lease.Away > AwayMin;
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Look), new Look(), AwayMin);

    private sealed record Look : INoSerializationVerificationNeeded;

    private const string Question = "reached?";
    private const string Yes = "reached";
    private static readonly TimeSpan AwayMin = TimeSpan.FromSeconds(1);

    // When a database comes back, members do not notice it at the same moment.
    private static readonly TimeSpan ReachedMin = TimeSpan.FromSeconds(6);
}
