using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Texts;

namespace Growr.Features.Notifications;

/// <summary>The answer to a reply of STOP or START, until the person chooses otherwise.</summary>
internal sealed record ReminderChoiceText(bool AreWanted) : TextCause
{
    public override Task<string?> WriteAsync(GrowrNode node, User to)
    {
        var text = PhoneTexts.Of(to.Locale).Message(AreWanted ? "sms.started" : "sms.stopped",
            node.Get<Outbox>().NameOf(to.Tenant), node.Get<DeliverySettings>().Sms!.ReplyWords);
        return Task.FromResult(to.WantsReminders == AreWanted ? text : null);
    }
}
