using System.Collections.Immutable;
using Growr.Actors.Identity.Record;
using Growr.Features.Credentials;
using Growr.Features.Network.Partners;
using Growr.Features.Texts;

namespace Growr.Web.Ussd.Menu;

/// <summary>"Show to another lender" and "My record is at".</summary>
internal static class Sharing
{
    public static async Task<Step> ShareAsync(this Dialogue d) =>
        await d.InWalletAsync() ?? await d.PartnersAsync("share", d.WhatAsync);

    /// <summary>Ends the dialogue if the record has moved to a wallet, which USSD cannot reach.</summary>
    public static async Task<Step?> InWalletAsync(this Dialogue d) =>
        await OwnRecord.UnlessGoneAsync(d.AskAsync(new GetCreditRecord())) is { Custodian: Custodian.Self }
            ? d.End("wallet.only")
            : null;

    public static Task<Step> LinkAsync(this Dialogue d) => d.PartnersAsync("link", partner => d.CodeOf(partner));

    /// <summary>Names the largest debt that a partner has reported for the application just declined.</summary>
    public static async Task<Step?> DeclinedWithDebtAsync(this Dialogue d, string? requestId, bool isTooHigh) =>
        (await d.AskAsync(new ListDebtAnswers())).Where(one => one.RequestId == requestId)
        .SelectMany(one => one.Owed.Concat(one.Monthly).Take(1), (one, amount) => new { one.Name, amount })
        .MaxBy(one => one.amount.MinorUnits) is { } debt
            ? d.End(isTooHigh ? "apply.no.high" : "apply.no.debt", ("partner", Short(debt.Name)), ("amt", debt.amount))
            : null;

    private static Task<Step> PartnersAsync(this Dialogue d, string id, Func<Partner, Task<Step>> next) =>
        d.ListAsync(id, "list5", async () =>
            [.. (await d.AskAsync(new ListPartners())).Select(one => new Line(Short(one.Name), () => next(one)))],
            d.RecordAsync);

    private static async Task<Step> WhatAsync(this Dialogue d, Partner partner)
    {
        var all = ShareRecord.Choices(await d.AskAsync(new ListVC()));
        return d.Ask("share.what", [("partner", Short(partner.Name))], choice => choice switch
        {
            "1" => d.Agree(partner, [CreditHistories.Category]),
            "2" => d.Agree(partner, all),
            "0" => d.ShareAsync(),
            _ => Step.NotUnderstood,
        });
    }

    private static Step Agree(this Dialogue d, Partner partner, ImmutableArray<string> categories) =>
        d.Pin("share.pin", [], async pin =>
        {
            var shared = await d.DoAsync(new ShareRecord(partner.OrganizationDid, categories, pin));
            return d.End("share.ok", ("partner", Short(partner.Name)), ("otp", shared.Code));
        }, d.RecordAsync);

    private static Step CodeOf(this Dialogue d, Partner partner, string id = "link.code") =>
        d.Code(id, [("partner", Short(partner.Name))], async code =>
        {
            try
            {
                await d.DoAsync(new LinkRecord(partner.OrganizationDid, code));
                return d.End("link.ok", ("partner", Short(partner.Name)));
            }
            catch (RefusedError refused) when (refused.Refusal is { Code: Codes.ConsentRequired, Field: not null })
            {
                return d.CodeOf(partner, "link.bad");
            }
        }, d.RecordAsync);

    private static string Short(string name) => Gsm.Plain(name, PhoneTexts.ProjectMax);
}
