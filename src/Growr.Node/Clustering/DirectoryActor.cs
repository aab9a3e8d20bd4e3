using Akka.Actor;
using Akka.Cluster;
using Akka.DistributedData;
using Akka.Event;
using Growr.Actors.Common;
using Growr.Hypercore.Crypto;

namespace Growr.Node.Clustering;

/// <summary>
/// Publishes this member's entry in distributed data, and reads those of the others. Each member has a set under
/// <c>node/NAME</c>: in a register, a forged entry with a late timestamp would win for ever. The member removes from
/// its set whatever is not its newest entry.
/// </summary>
internal sealed class DirectoryActor : ReceiveActor, IWithTimers
{
    private readonly Cluster _cluster = Cluster.Get(Context.System);
    private readonly IActorRef _replicator = DistributedData.Get(Context.System).Replicator;
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly HashSet<string> _followed = [];
    private string? _published;
    private bool _isIntact;
    private bool _hadHomes = true;

    public DirectoryActor(MemberDirectory directory, MemberEntry own, KeyPair identity, KeyPair node)
    {
        Receive<Tick>(_ =>
        {
            if (!_isIntact || directory.IsDue(own.Name))
            {
                var (text, self) = (directory.Renewed(own).Sign(identity, node), _cluster.SelfUniqueAddress);
                (_published, _isIntact) = (text, true);
                directory.Offer(text);
                _replicator.Tell(
                    Dsl.Update(KeyOf(own.Name), ORSet<string>.Empty, WriteLocal.Instance, Replaced)
                );

                ORSet<string> Replaced(ORSet<string> set) => set.Clear(self).Add(self, text).ResetDelta();
            }
            _replicator.Tell(Dsl.GetKeyIds);
            ReportMissingHomes();
        });
        Receive<GetKeysIdsResult>(found =>
        {
            foreach (var id in found.Keys)
                if (id.StartsWith(Prefix, StringComparison.Ordinal) && _followed.Add(id))
                    _replicator.Tell(Dsl.Subscribe(new ORSetKey<string>(id), Self));
        });
        Receive<Changed>(changed =>
        {
            if (changed.Data is not ORSet<string> set)
                return;
            foreach (var text in set)
                directory.Offer(text);
            if (changed.Key.Id == KeyOf(own.Name).Id)
                _isIntact = set.Count == 1 && set.Contains(_published!);
        });
        Receive<IUpdateFailure>(failure => _log.Error("This member's entry was not published: {0}", failure));
        Receive<UpdateSuccess>(_ => { });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static ORSetKey<string> KeyOf(string member) => new(Prefix + member);

    protected override void PreStart() =>
        Timers.StartPeriodicTimer(nameof(Tick), new Tick(), TimeSpan.Zero, BetweenTicks);

    private void ReportMissingHomes()
    {
        var hasHomes =
            _cluster.SelfRoles.Contains(MemberRoles.Tenants)
            || _cluster.State.Members.Any(member => member.HasRole(MemberRoles.Tenants));
        if (_hadHomes && !hasHomes && _cluster.SelfMember.Status == MemberStatus.Up)
            _log.Error(ClusterStatus.NoHomes);
        _hadHomes = hasHomes;
    }

    private sealed record Tick : INoSerializationVerificationNeeded;

    private const string Prefix = "node/";
    private static readonly TimeSpan BetweenTicks = TimeSpan.FromSeconds(1);
}
