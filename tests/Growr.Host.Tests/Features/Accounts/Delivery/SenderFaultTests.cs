using Growr.Actors.Common;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Metering;
using Growr.Host.Tests.Support;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Accounts.Delivery;

public sealed class SenderFaultTests
{
    [Fact]
    public async Task A_text_whose_sender_cannot_be_read_is_not_marked_as_unconfirmed()
    {
        await using var gateway = await SmsGatewaySim.StartAsync();
        await using var world = await PostedWorld.OpenAsync();
        var texts = new TextMessages(world.Outbox, world.Store, new UsageMeter(world.Store, world.Clock),
            new DeliverySettings(null, gateway.Settings(SmsGatewaySim.Twilio)), world.Clock);
        var user = (await world.InviteAsync("invite")).User;
        var letter = new Letter("", "Your code is 123456.");

        await world.Store.WriteAsync(new Sql("ALTER TABLE organization_names RENAME TO away"));
        await Assert.ThrowsAnyAsync<Exception>(() => texts.TellAsync(user, letter, "code"));
        Assert.Equal(0, await world.Store.DoAsync(db => db.SentMessages.CountAsync()));

        await world.Store.WriteAsync(new Sql("ALTER TABLE away RENAME TO organization_names"));
        await texts.TellAsync(user, letter, "code");
        Assert.Equal(letter, Assert.Single(world.Post.Sent));
    }
}
