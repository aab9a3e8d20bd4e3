namespace Growr.Chaos.Tests.Cluster;

/// <summary>One fault while it happens: whom it hits, and the steps that faults have in common.</summary>
internal sealed record Scene(ClusterUnderTest Cluster, Workload Load, Random Random, Action<string> Print)
{
    /// <summary>Of the organization whose home is hit.</summary>
    public required Pulse Pulse { get; set; }

    public required Member Victim { get; set; }

    /// <summary>For how long a former primary stays silent, read-only or writable.</summary>
    public required TimeSpan Aftermath { get; init; }

    /// <summary>Null unless the primary has changed.</summary>
    public Failover? Failover { get; set; }

    public List<Member> Others => [.. Cluster.Members.Where(member => member != Victim)];

    /// <summary>What the fault caused; null until it is measured.</summary>
    public TimeSpan? Silence { get; private set; }

    /// <summary>Waits until all organizations work again. Later silence counts as that of the recovery.</summary>
    public async Task MeasureAsync()
    {
        await Load.ServedAsync();
        Silence ??= Load.TakeSilence();
    }

    /// <summary>Lets a fault last for a time that the seed chooses.</summary>
    public Task LastAsync(double leastSeconds, double mostSeconds) =>
        Task.Delay(TimeSpan.FromSeconds(leastSeconds + ((mostSeconds - leastSeconds) * Random.NextDouble())));

    /// <summary>Every office sends a payout, each at its own pace. This ends while some are on their way.</summary>
    public Task SendPayoutsAsync()
    {
        Load.ReleasePayouts();
        return LastAsync(0.45, 1.1);
    }

    public StaleReader ReadFromVictim() => new(Load, Pulse, Victim);

    /// <summary>Hits the member at an address instead.</summary>
    public async Task AimAtAsync(string address)
    {
        Victim = Cluster.Members.Single(member => member.Machine.Address == address);
        foreach (var pulse in Load.Pulses)
            if (await Cluster.HomeOfAsync(pulse.Office.Id) == Victim)
                Pulse = pulse;
    }

    /// <summary>Keeps the victim away until the others do its work, and until it has noticed that.</summary>
    public async Task ExcludeAsync(Func<Task> begin, Func<Task> end)
    {
        var ends = Victim.OwnEnds.Count;
        await using var reader = ReadFromVictim();
        await begin();
        await Wait.UntilAsync(
            $"{Pulse.Office.Id} has left {Victim.Name}",
            async () => await Cluster.HomeOfAsync(Pulse.Office.Id) != Victim);
        await MeasureAsync();
        await Load.ServedAsync();   // the reader asks for what only the new home knows
        await end();
        await Wait.UntilAsync($"{Victim.Name} ends, as it was replaced", () => Victim.OwnEnds.Count > ends);
    }

    /// <summary>Starts whoever is down, and waits until all members and organizations work.</summary>
    public async Task RecoverAsync()
    {
        await Wait.UntilAsync("all members are ready, and homes have stopped moving", async () =>
        {
            await Cluster.StartAsync();
            // The halves of a split cluster would both be ready, and take homes from each other.
            var takeovers = await Cluster.TakeoversAsync();
            await Load.ServedAsync();
            var ready = await Task.WhenAll(Cluster.Members.Select(Load.Balancer.IsReadyAsync));
            return !ready.Contains(false) && await Cluster.TakeoversAsync() == takeovers;
        });
    }
}
