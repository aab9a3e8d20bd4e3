using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;

namespace Growr.Features.Accounts;

/// <summary>
/// Makes the accounts of a copy those of its new host. Contacts are unique on a node, so they are hashed with its key.
/// Investors travel as people of the organization, and arrive as the node's.
/// </summary>
internal sealed class ArrivingAccounts(MovingData data)
{
    private const int RowsPerChange = 500;

    public void Run()
    {
        var ids = data.Tables.Rows("""SELECT "Id" FROM users""", row => row.GetString(0));
        // On the same host, an account's new hash can be another's old one.
        data.Tables.Run("""UPDATE users SET "ContactHash" = "Id" """);
        if (!data.GoesBack) data.Tables.Run("""UPDATE users SET "HasOperatorRights" = false""");
        foreach (var some in ids.Chunk(RowsPerChange))
            data.Change(db => db.Users.Where(row => some.Contains(row.Id)).ToList().ForEach(row => Admit(db, row)));
    }

    /// <summary>An invited account with only the ID, name and e-mail address of an investor, for another owner.
    /// </summary>
    public static UserRow Invited(UserRow investor, TenantId owner, AccountKeys keys)
    {
        var row = new UserRow
        {
            Id = investor.Id,
            TenantId = owner.Value,
            Type = UserType.Investor,
            Status = UserStatus.Invited,
            Locale = investor.Locale,
            CreatedAt = investor.CreatedAt,
            LastLoginAt = investor.LastLoginAt ?? investor.CreatedAt,
            Name = [],
            Contact = [],
            ContactHash = investor.Id,
        };
        row.Name = keys.Seal(row, "name", keys.Open(investor, "name", investor.Name));
        row.Contact = keys.Seal(row, "contact", keys.Open(investor, "contact", investor.Contact));
        return row;
    }

    private void Admit(AccountsDb db, UserRow row)
    {
        if (row.Type == UserType.NodeOperator || !Ids.IsValid(row.Id) || row.Id == ActorId.System.Value)
            throw new InvalidDataException("It has the account of an operator, or of the node itself.");
        if (row.Type != UserType.Investor)
            Bind(row);
        else if (data.Erased.Contains(new(row.Id)) || HostHas(""" "Id" = @p2 AND "Type" = 'INVESTOR' """, row.Id))
            db.Users.Remove(row);
        else
        {
            db.Entry(row).CurrentValues.SetValues(Invited(row, UserAccounts.NodeTenant, data.Keys));
            Bind(row);
        }
    }

    private void Bind(UserRow row)
    {
        var text = data.Keys.Open(row, "contact", row.Contact);
        row.SharedHash = null;
        if (text is "" or UserAccounts.LostEmail || text == UserAccounts.LostPhone)
        {
            row.ContactHash = data.Keys.Lookup("nobody", row.Id);
            return;
        }
        var contact = Contact.Stored(text);
        var hash = UserAccounts.ContactHash(data.Keys, contact);
        // An invitation may wait for an address that one of the organization's own investors has.
        var mayWait = row is { Status: UserStatus.Invited, Type: not UserType.Investor };
        var isTaken = HostHas(""" ("ContactHash" = @p2 OR "SharedHash" = @p2) """, hash)
            || (mayWait && InvestorContacts.Contains(text));
        if (!UserAccounts.BindWith(data.Keys, row, contact, isTaken) && !mayWait)
            data.Clash($"{text} already has an account here. Change the address of one of the two accounts.");
    }

    private HashSet<string> InvestorContacts => field ??= ReadInvestorContacts();

    private HashSet<string> ReadInvestorContacts()
    {
        var contacts = new HashSet<string>();
        data.Change(db => contacts.UnionWith(db.Users.Where(row => row.Type == UserType.Investor).AsEnumerable()
            .Select(row => data.Keys.Open(row, "contact", row.Contact))));
        return contacts;
    }

    private bool HostHas(string condition, string value) => data.Host.Rows(
        $"""SELECT 1 FROM users WHERE "TenantId" <> @p1 AND {condition}""", _ => true, data.Tenant.Value, value)
        is not [];
}
