using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Notifications;
using Growr.Features.Texts;

namespace Growr.Features.Sheets;

/// <summary>A group's request to pledge this total, until the member has answered it.</summary>
internal sealed record PledgeRequestText(Money Total) : TextCause
{
    public override async Task<string?> WriteAsync(GrowrNode node, User to)
    {
        var member = await node.Get<Pledges>().OfAsync(to.Tenant, to.Id);
        if (member?.ToSignOn(await node.TodayAsync(to.Tenant)) != Total)
            return null;
        var from = node.Get<Outbox>().NameOf(to.Tenant);
        return PhoneTexts.Of(to.Locale)
            .Message("sms.pledge.asked", from, [("max", Total)], from.DialCode is null ? null : "add.sign");
    }
}
