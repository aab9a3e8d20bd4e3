using Growr.Actors.Rails;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Notifications;
using Growr.Features.Texts;

namespace Growr.Features.Rails;

/// <summary>Tells a borrower who waits for a prompt that none will come, and how to pay instead, until it is paid.
/// </summary>
internal sealed record RefusedPromptText(string Code, string? Paybill) : TextCause
{
    public override async Task<string?> WriteAsync(GrowrNode node, User to)
    {
        if (node.Journal.ReadAfter<ExpectedEvents.Announced>(Expected.IdOf(to.Tenant, Code), seq: 0)
                is not [{ Event: ExpectedEvents.Announced asked } stored, ..] || stored.IsOutdated(node))
            return null;
        var until = (await node.Dates.DaysOfAsync(node.FindOrganization(to.Tenant)!))(asked.Until);
        return PhoneTexts.Of(to.Locale).Message(
            Paybill is null ? "sms.mm.refused" : "sms.mm.code", node.Get<Outbox>().NameOf(to.Tenant),
            [("inst", asked.Facts.Amount), ("paybill", Paybill), ("code", Code), ("due", until)]);
    }
}
