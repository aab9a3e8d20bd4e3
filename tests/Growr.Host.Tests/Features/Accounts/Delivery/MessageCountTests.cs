using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Features.Core.Metering;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Features.Accounts.Delivery.PostedWorld;

namespace Growr.Host.Tests.Features.Accounts.Delivery;

/// <summary>A bill has each message once, whoever sends it and however often.</summary>
public sealed class MessageCountTests(PostgresServer server)
{
    private const int January = 202601, February = 202602;

    [Fact]
    public async Task A_message_counts_when_it_is_accepted_and_not_again_in_the_next_month()
    {
        await using var world = await OpenAsync(sendsMail: true);
        var phone = Contact.Phone("+254700000009")!;
        var text = new Letter("", new string('a', 161));
        world.Post.Fault = () => new UndeliveredException("busy", isFinal: false);
        await Assert.ThrowsAsync<UndeliveredException>(() => world.Outbox.SendNowAsync(phone, text, "a", payer: Coop));
        Assert.Equal(0, await SumAsync(world, January, UsageKind.Texts));

        world.Post.Fault = null;
        await world.Outbox.SendNowAsync(phone, text, "a", payer: Coop);
        await world.Outbox.SendNowAsync(Contact.Email("a@coop.example")!, text, "b", payer: Coop);
        world.Clock.Now = world.Clock.Now.AddDays(20);
        await world.Outbox.SendNowAsync(phone, text, "a", payer: Coop);

        Assert.Equal(2, await SumAsync(world, January, UsageKind.Texts));
        Assert.Equal(1, await SumAsync(world, January, UsageKind.Emails));
        Assert.Equal(0, await SumAsync(world, February, UsageKind.Texts));
    }

    [Theory, Requires(Need.PostgreSql)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Members_of_a_cluster_count_into_one_month_and_a_repeated_write_adds_nothing(bool isServer)
    {
        await using var world = await OpenAsync(isServer ? await server.NewDatabaseAsync() : null);
        UsageMeter[] meters = [new(world.Store, world.Clock), new(world.Store, world.Clock)];
        foreach (var (number, meter) in meters.Concat(meters).Index())
        {
            await meter.CountAsync(Coop, UsageKind.Texts, "same", 1);
            await meter.CountAsync(Coop, UsageKind.Texts, $"other {number}", 10);
            await meter.SetRequestsAsync([(Coop, January, 7)]);
            await meter.RaiseAsync(Coop, (UsageKind.Members, number == 1 ? 9 : 5));
        }

        Assert.Equal(41, await SumAsync(world, January, UsageKind.Texts));
        Assert.Equal(14, await SumAsync(world, January, UsageKind.Requests));
        Assert.Equal(9, await SumAsync(world, January, UsageKind.Members));
    }

    private static async Task<long> SumAsync(PostedWorld world, int month, UsageKind kind) =>
        (await new UsageMeter(world.Store, world.Clock).ReadAsync(month, Coop))[Coop]
        .Where(part => part.Kind == kind).Sum(part => part.Amount);
}
