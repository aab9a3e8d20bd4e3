using System.Net.Mail;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Accounts.Naming;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Tenancy;

/// <summary>
/// Sets the names under which an organization appears. One that you leave out stays, and null removes it. A name that
/// the node or another organization has gets DUPLICATE. The organization's DID and credentials stay as they are.
/// </summary>
/// <param name="Id">The organization.</param>
/// <param name="SmsSender">Up to 11 letters, digits, spaces, hyphens, underscores, plus signs and ampersands. Register
/// it with the SMS gateway first.</param>
/// <param name="MailName">Up to 60 characters.</param>
/// <param name="HostName">Such as loans.example.org.</param>
[Needs(Act.ManageNode), OnRepeat(Repeat.OwnAnswer)]
internal sealed record SetOrganizationNames(
    TenantId Id, string? SmsSender = null, string? MailName = null, string? HostName = null)
    : Command<OrganizationNames>
{
    protected override async Task<OrganizationNames> RunAsync(Call call)
    {
        var organization = call.Node.FindOrganization(Id) ?? throw RefusedError.NotFound("No such organization.");
        var names = new OrganizationNames(CheckedSender(), CheckedMailName(), CheckedHostName(call, organization))
            .Keeping(await OrganizationNames.ReadAsync(call, Id), GivenFields);
        var store = call.Get<AccountsStore>();
        if (names is { SmsSender: null, MailName: null, HostName: null })
        {
            await store.ChangeAsync(db => db.Names.Where(row => row.TenantId == Id.Value).ExecuteDeleteAsync());
            return names;
        }
        if (SharedWithNode(call, names) is { } ofNode)
            throw Taken(ofNode);
        return await store.DoAsync(db => StoreAsync(db, names)) is { } ofOther ? throw Taken(ofOther) : names;
    }

    protected override Task<OrganizationNames> RepeatAsync(Call call) => OrganizationNames.ReadAsync(call, Id);

    private string? CheckedSender() => Given(SmsSender) is not { } sender ? null
        : NameRules.IsSmsSender(sender) ? sender
        : throw RefusedError.Invalid("smsSender",
            "Give up to 11 letters, digits, spaces and the signs - _ + &, with at least one letter and no accents.");

    private string? CheckedMailName() => Given(MailName) is not { } name ? null
        : NameRules.IsMailName(name) ? name
        : throw RefusedError.Invalid("mailName", "Give a name of up to 60 characters, without an e-mail address.");

    private string? CheckedHostName(Call call, Organization organization)
    {
        if (Given(HostName) is not { } typed)
            return null;
        if (organization.IsFund)
            throw RefusedError.Invalid("hostName", "A fund cannot have a host name, because its people are investors.");
        // Links would otherwise be made from the request's host, and pages would expect the path under every name.
        var publicUrl = call.Node.Settings.PublicUrl;
        if (publicUrl == NodeSettings.PublicUrlDefault || new Uri(publicUrl).AbsolutePath != "/")
            throw RefusedError.Invalid("hostName", "First give this node a public address without a path.");
        return NameRules.HostNameOf(typed) ?? throw RefusedError.Invalid("hostName",
            "Give only the name, such as loans.example.org, without accents.");
    }

    /// <returns>The argument that has a name of the node itself; null if none has.</returns>
    private static string? SharedWithNode(Call call, OrganizationNames names)
    {
        var delivery = call.Get<DeliverySettings>();
        var mailName = MailAddress.TryCreate(delivery.Smtp?.From, out var from) ? from.DisplayName : null;
        return IsSame(names.SmsSender, delivery.Sms?.From) || IsSame(names.SmsSender, delivery.Sms?.CodesFrom)
            ? "smsSender"
            : IsSame(names.MailName, mailName) ? "mailName"
            : names.HostName == call.Get<HostNames>().Usual ? "hostName"
            : null;
    }

    /// <summary>Of two at once, one meets a unique index. It is run again, and then finds the other's row.</summary>
    /// <returns>The argument that has a name of another organization; null if the names are stored.</returns>
    private async Task<string?> StoreAsync(AccountsDb db, OrganizationNames names)
    {
        var smsKey = NameRules.KeyOf(names.SmsSender);
        var mailKey = NameRules.KeyOf(names.MailName);
        var others = db.Names.Where(row => row.TenantId != Id.Value);
        if (smsKey is not null && await others.AnyAsync(row => row.SmsKey == smsKey))
            return "smsSender";
        if (mailKey is not null && await others.AnyAsync(row => row.MailKey == mailKey))
            return "mailName";
        if (names.HostName is { } host)
        {
            if (await others.AnyAsync(row => row.HostName == host))
                return "hostName";
            if (await db.UsedHostNames.FindAsync(host) is null)
                db.UsedHostNames.Add(new HostNameRow { Name = host });
        }
        var own = await db.Names.FindAsync(Id.Value) ?? db.Names.Add(new NamesRow { TenantId = Id.Value }).Entity;
        own.SmsSender = names.SmsSender;
        own.SmsKey = smsKey;
        own.MailName = names.MailName;
        own.MailKey = mailKey;
        own.HostName = names.HostName;
        return null;
    }

    private static string? Given(string? typed) => string.IsNullOrWhiteSpace(typed) ? null : typed.Trim();

    private static bool IsSame(string? wanted, string? ofNode) =>
        wanted is not null && NameRules.KeyOf(wanted) == NameRules.KeyOf(ofNode);

    private static RefusedError Taken(string argument) => new(
        new Refusal(Codes.Duplicate, "This node or another organization already uses this name. Choose another one.")
        {
            Field = argument,
        });
}
