using Growr.Actors.Investing;

namespace Growr.Features.Investing;

/// <summary>What the copy of an older organization carries about its investors.</summary>
internal static class CarriedInvesting
{
    public static void Carry(Carrying carrying)
    {
        foreach (var stored in carrying.Data.Events(EntityKinds.Intents))
        {
            foreach (var (field, box) in BoxesIn(stored.Event))
                carrying.Text(stored.Entity.Key, field, box);
            if (stored.Event is IntentEvents.InvitationRequested requested)
                IntentDesk.KeyBetween(carrying.Keys, requested.Investor, requested.ProjectKey);
            if (stored.Event is IntentEvents.InvestorInvited invited)
                IntentDesk.KeyBetween(carrying.Keys, invited.Investor, invited.ProjectKey);
            if (stored.Event is IntentEvents.LineNoted { WithoutContractIn: { } project } noted)
                IntentDesk.KeyBetween(carrying.Keys, noted.Meta.By, project);
        }
        foreach (var guest in carrying.Rows<GuestRow>())
        {
            GuestAccounts.IdOf(carrying.Keys, carrying.Tenant, guest.Did);
            carrying.Text(guest.Id, "name", guest.Name);
            carrying.Text(guest.Id, "contact", guest.Contact);
            carrying.Text(guest.Id, "company", guest.Company);
        }
        foreach (var invitee in carrying.Rows<InviteeRow>())
            carrying.Text($"{invitee.TenantId}/{invitee.UserId}", Invitees.Field, invitee.Name);
        foreach (var contact in carrying.Rows<PublicContactRow>())
            carrying.Text(contact.TenantId, PublicContactRow.Field, contact.Text);
    }

    /// <summary>All accounts that investors have named for their refunds.</summary>
    public static IEnumerable<string?> Accounts(Carrying carrying) =>
        from stored in carrying.Data.Events(EntityKinds.Intents)
        from text in BoxesIn(stored.Event)
        where text.Field == "address"
        select carrying.Text(stored.Entity.Key, text.Field, text.Box);

    private static (string Field, string? Box)[] BoxesIn(IDomainEvent happened) => happened switch
    {
        IntentEvents.InvitationRequested requested => [(IntentDesk.Said, requested.Message)],
        IntentEvents.InvestorInvited invited => [(IntentDesk.Said, invited.Note)],
        IntentEvents.InvestorRejected rejected => [(IntentDesk.Said, rejected.Reason)],
        IntentEvents.InvitationRejected rejected => [(IntentDesk.Said, rejected.Reason)],
        IntentEvents.InvitationAccepted { Commitment: var terms } =>
            [("address", terms.Address), ("tax", terms.TaxData)],
        IntentEvents.AccountAsked asked => [("address", asked.Address)],
        _ => [],
    };
}
