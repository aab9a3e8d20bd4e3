namespace Growr.Chaos.Tests.Cluster;

/// <summary>What happens to links. Unless it is unplugged, clients still reach the victim.</summary>
internal static class NetworkFaults
{
    public static Task CutAsync(this Scene scene) =>
        scene.ExcludeAsync(() => scene.SeparateAsync(scene.Peers()), scene.Cluster.Room.ReconnectAsync);

    public static Task UnplugAsync(this Scene scene) =>
        scene.ExcludeAsync(
            () => scene.SeparateAsync([.. scene.Peers(), scene.Cluster.Room.Hub, .. scene.Servers()]),
            scene.Cluster.Room.ReconnectAsync);

    public static Task CutDatabaseAsync(this Scene scene) =>
        scene.ExcludeAsync(() => scene.SeparateAsync(scene.Servers()), scene.Cluster.Room.ReconnectAsync);

    /// <summary>The victim hears nobody, or nobody hears it.</summary>
    public static Task CutOneWayAsync(this Scene scene) =>
        scene.ExcludeAsync(
            () => scene.Random.Next(2) == 0
                ? scene.Victim.Machine.DropFromAsync(scene.Peers())
                : scene.MuteAsync(scene.Peers()),
            scene.Cluster.Room.ReconnectAsync);

    /// <summary>Two members lose each other, and the rest reach both.</summary>
    public static async Task CutOneLinkAsync(this Scene scene)
    {
        await using var reader = scene.ReadFromVictim();
        await scene.SeparateAsync([scene.Peers()[scene.Random.Next(scene.Others.Count)]]);
        await scene.LastAsync(8, 10);
        await scene.Cluster.Room.ReconnectAsync();
        await scene.MeasureAsync();
    }

    public static async Task FlapAsync(this Scene scene)
    {
        await using var reader = scene.ReadFromVictim();
        for (var flap = 0; flap < 3; flap++)
        {
            await scene.SeparateAsync(scene.Peers());
            await scene.LastAsync(0.5, 3);
            await scene.Cluster.Room.ReconnectAsync();
            await scene.LastAsync(0.5, 1.5);
        }
        // TCP retransmits ever more slowly, so a link can stay silent for seconds. That belongs to this fault.
        await scene.LastAsync(8, 10);
        await scene.MeasureAsync();
    }

    private static Machine[] Peers(this Scene scene) => [.. scene.Others.Select(member => member.Machine)];

    private static Machine[] Servers(this Scene scene) => [.. scene.Cluster.Room.DatabaseMachines];

    private static Task SeparateAsync(this Scene scene, Machine[] from) =>
        Task.WhenAll(scene.Victim.Machine.DropFromAsync(from), scene.MuteAsync(from));

    private static Task MuteAsync(this Scene scene, Machine[] at) =>
        Task.WhenAll(at.Select(machine => machine.DropFromAsync([scene.Victim.Machine])));
}
