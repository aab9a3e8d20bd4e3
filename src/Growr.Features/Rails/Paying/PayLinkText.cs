using Growr.Features.Accounts;
using Growr.Features.Notifications;
using Growr.Features.Texts;

namespace Growr.Features.Rails.Paying;

/// <summary>The address of a link, as long as it takes money.</summary>
internal sealed record PayLinkText(string Code) : TextCause
{
    public override async Task<string?> WriteAsync(GrowrNode node, User to)
    {
        var links = node.Get<PayLinks>();
        if (links.Root is not { } root || await links.FindAsync(Code) is null
            || await links.ShownAsync(Code) is not { Ways: [_, ..] } link)
            return null;
        return PhoneTexts.Of(to.Locale).Message(
            "sms.link", Sender.Of(node.FindOrganization(to.Tenant)!), [("inst", link.Amount), ("link", root + Code)]);
    }
}
