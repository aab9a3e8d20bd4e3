using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Accounts.Delivery;

public sealed class FairOutboxTests
{
    [Fact]
    public async Task A_flood_of_invitations_takes_turns_with_those_of_a_neighbour()
    {
        await using var world = await PostedWorld.OpenAsync();
        for (var number = 10; number < 30; number++)
            await world.InviteAsync($"i{number}", $"+2547000000{number}");
        world.Clock.Now += TimeSpan.FromSeconds(1);
        var quiet = new TenantId("quiet");
        foreach (var number in (int[])[1, 2])
            await world.Invitations.InviteAsync(UserType.Borrower, quiet, "Some One",
                Contact.Phone($"+25471100000{number}")!, "en", new ActorId("other"), quiet, new($"q{number}"));

        await world.Outbox.DeliverDueAsync(Channel.Sms, default);

        Assert.Equal(22, world.Post.To.Count);
        Assert.Equal(
            [false, true, false, true],
            world.Post.To.Take(4).Select(to => to.Value.StartsWith("+254711", StringComparison.Ordinal)));
    }
}
