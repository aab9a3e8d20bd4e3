using Growr.Features.Accounts;
using Growr.Features.Credentials;
using Growr.Features.Erasures;
using Growr.Features.Help;
using Growr.Features.Network.Partners;
using Growr.Features.Tenancy;
using Growr.Features.Texts;

namespace Growr.Web.Ussd.Menu;

/// <summary>"My record": credentials, who has seen them, and erasing.</summary>
internal static class MyRecord
{
    public static async Task<Step> RecordAsync(this Dialogue d)
    {
        var hasPartners = (await d.AskAsync(new ListPartners())).Count > 0;
        return d.Record(hasPartners).Offering(5, hasPartners).Offering(6, hasPartners);
    }

    private static Step Record(this Dialogue d, bool hasPartners) => d.Ask("rec", [], choice => choice switch
    {
        "1" => d.CredentialsAsync(),
        "2" => d.GetCredentialAsync(),
        "3" => d.ListAsync("rec.log", "loglist", d.UsesAsync, d.RecordAsync),
        "4" => d.CopyOrDelete(),
        "5" when hasPartners => d.ShareAsync(),
        "6" when hasPartners => d.LinkAsync(),
        "0" => d.MainAsync(),
        _ => Step.NotUnderstood,
    });

    /// <summary>Offers the credentials of some types, or all.</summary>
    public static async Task<Step> GetCredentialAsync(this Dialogue d, List<string>? types = null)
    {
        var lines = (await d.AskAsync(new ListVCOffers())).Where(offer => types?.Contains(offer.Type) != false)
            .Select(offer => d.LineOf(offer.Category, d.Texts.Credential(offer.Type), offer.Price)).ToList();
        return lines.Count == 0
            ? d.Ask("rec.get.none", [], choice => choice == "0" ? d.RecordAsync() : Step.NotUnderstood)
            : await d.ListAsync("rec.get", "credlist", () => Task.FromResult(lines), d.RecordAsync);
    }

    private static Line LineOf(this Dialogue d, string category, string name, Money? price)
    {
        return new(name, () => price is not { IsPositive: true } ? AskAsync()
            : d.Ask("rec.get.price", [("cred", name), ("inst", price)], choice =>
                choice == "2" ? AskAsync() : choice == "0" ? d.GetCredentialAsync() : Step.NotUnderstood));

        async Task<Step> AskAsync()
        {
            await d.DoAsync(new RequestVC(category));
            return d.End("rec.get.ok");
        }
    }

    private static Task<Step> CredentialsAsync(this Dialogue d) => d.ListAsync("rec.list", "credlist", async () =>
    [
        .. (await OwnRecord.UnlessGoneAsync(d.AskAsync(new ListVC())) ?? [])
            .Select(held => new Line(d.Texts.Credential(held.Type), () => d.Credential(held))),
    ], d.RecordAsync);

    private static Step Credential(this Dialogue d, CredentialView held)
    {
        (string, object?)[] values =
            [("cred", d.Texts.Credential(held.Type)), ("valid", DateOnly.FromDateTime(held.ExpiresAt.UtcDateTime))];
        var isValid = held.LocalStatus is LocalStatus.Valid or LocalStatus.Unknown;
        return d.Ask(isValid ? "rec.one" : "rec.one.invalid", values, choice => choice switch
        {
            "1" => d.Pin("rec.stop", values, async pin =>
            {
                await d.AskAsync(new ProvePin(pin));
                await d.DoAsync(new DeleteVC(held.Id));
                return await d.CredentialsAsync();
            }, d.CredentialsAsync),
            "0" => d.CredentialsAsync(),
            _ => Step.NotUnderstood,
        });
    }

    private static async Task<List<Line>> UsesAsync(this Dialogue d)
    {
        var own = await d.AskAsync(new GetOrganization(d.Organization.Id));
        var partners = await d.AskAsync(new ListPartners(WithRemoved: true));
        return
        [
            .. from use in (await OwnRecord.UnlessGoneAsync(d.AskAsync(new GetCreditRecord())))?.Uses.Reverse() ?? []
               let who = use.Audience == own!.Did ? own.Name
                   : partners.FirstOrDefault(one => one.OrganizationDid == use.Audience)?.Name
                       ?? use.Audience.Split(':')[^1].TrimStart('/')
               select new Line(
                   $"{d.Texts.Of(DateOnly.FromDateTime(use.At.UtcDateTime))} {Gsm.Plain(who, PhoneTexts.ProjectMax)}"),
        ];
    }

    private static Step CopyOrDelete(this Dialogue d) => d.Ask("rec.del", [], choice => choice switch
    {
        "1" => d.CallMeAsync(HelpKind.CopyOfData),
        "2" => d.Pin("rec.del2", [], d.EraseAsync, d.RecordAsync),
        "0" => d.RecordAsync(),
        _ => Step.NotUnderstood,
    });

    private static async Task<Step> EraseAsync(this Dialogue d, string pin)
    {
        try
        {
            var receipt = await d.DoAsync(new EraseUser(Secret: Input.Pin(pin)));
            return receipt.RetainedUntil is { } day
                ? d.End("rec.del.kept", ("date", $"{day:O}"))
                : d.End("rec.del.ok");
        }
        catch (RefusedError refused) when (refused.Refusal is { Code: Codes.IllegalState, Retryable: false })
        {
            var couldBounce = refused.Refusal.Message == DebtGuard.CouldBounce.Message;
            return d.Ask(couldBounce ? "rec.del.wait" : "rec.del.loan", [], choice =>
                choice == "1" ? StayAsync() : choice == "0" ? d.End("bye") : Step.NotUnderstood);
        }

        async Task<Step> StayAsync()
        {
            await d.DoAsync(new WithdrawErasure());
            return d.MainMenu();
        }
    }
}
