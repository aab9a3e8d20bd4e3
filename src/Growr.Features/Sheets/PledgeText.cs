using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Loans;
using Growr.Features.Notifications;
using Growr.Features.Texts;

namespace Growr.Features.Sheets;

/// <summary>Confirms the pledge on this paper, until it is ended or replaced.</summary>
internal sealed record PledgeText(string PaperHash) : TextCause
{
    public override async Task<string?> WriteAsync(GrowrNode node, User to)
    {
        // The message is stored before its pledge, under the same lock.
        using var turn = await node.Get<ApplicantLocks>().AcquireAsync([to.Id.Value]);
        var member = await node.Get<Pledges>().OfAsync(to.Tenant, to.Id);
        if (member?.Signed is not { } signed || signed.PaperHash != PaperHash)
            return null;
        return PhoneTexts.Of(to.Locale).Message(
            "sms.pledge", node.Get<Outbox>().NameOf(to.Tenant), [("max", signed.Total), ("due", signed.Until())]);
    }
}
