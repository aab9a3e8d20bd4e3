using System.Collections.Immutable;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Identity.Status;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Credentials;

/// <summary>
/// How a borrower's loans and guarantees went, as two credentials of her organization in her record. Each is written
/// when the record is looked into or shown, if it has changed: nothing has to find out whose a loan was, and nobody
/// shows a history from before a default.
/// </summary>
internal sealed class CreditHistories(
    GrowrNode node, AccountKeys keys, AttemptLimits attempts, LoanLookup lookup, Guarantors guarantors)
{
    public const string Category = "credit-history", OfGuarantees = CredentialCategory.GuaranteeHistory;

    /// <summary>
    /// Shows what a request asks for out of a record, the best that is known to count, after its history was brought up
    /// to date where the request asks for that.
    /// </summary>
    public async Task<PresentOutcome> PresentAsync(PresentOrder order)
    {
        await UpdateForAsync(order.EntityId, order.Criteria);
        if (node.Identities.OrganizationOf(order.Audience) != order.EntityId.Tenant)
            await RenamedCredentials.ReissueAsync(node, order.EntityId);
        var verifiers = node.Verifiers.For(order.EntityId.Tenant);
        var now = node.Now;
        var environment = verifiers.Of(order.EntityId.Tenant).Environment;
        return await node.Wallets.PresentAsync(order with
        {
            Counts = (wanted, held) => order.Counts?.Invoke(wanted, held) != false
                && verifiers.StatusOf(held, now) is null or CredentialStatus.Valid
                && (order.Project is not { } project || environment.Trusts(wanted, held, project, now)),
        });
    }

    /// <summary>Ends a history that is not true any more before somebody is asked for one.</summary>
    public async Task UpdateForAsync(EntityId record, EligibilityCriteria criteria)
    {
        var asked = criteria.Credentials.SelectMany(one => one.Types).ToList();
        if (asked.Contains(CredentialCategory.VctOf(Category)))
            await UpdateLoansAsync(record, Exact);
        if (asked.Contains(CredentialCategory.VctOf(OfGuarantees)))
            await UpdateGuaranteesAsync(record, isAsked: true);
    }

    /// <summary>The same where nobody is shown anything: what cannot be issued now is the next time.</summary>
    /// <param name="record">Whose.</param>
    /// <param name="isLook">For who only looks the days of arrears that grow are not told anew, as each history takes a
    /// place in the status list for good.</param>
    /// <returns>Whether the record is up to date.</returns>
    public async Task<bool> TryUpdateAsync(EntityId record, bool isLook)
    {
        try { await UpdateAsync(record, isLook ? Told : Exact); }
        catch (RefusedError) { return false; }
        return true;
    }

    /// <summary>
    /// Ends every history of a record that is to go. Its person may have kept a copy, and nothing would lead from her
    /// next record to the loans of this one.
    /// </summary>
    /// <exception cref="RefusedError">They stand yet, so nothing may be erased; the same again goes on.</exception>
    public async Task EndAsync(EntityId record, CommandId command, ActorId by)
    {
        var person = new ActorId(record.Key);
        (await node.Issuing.EndAllAsync(record.Tenant, new($"{command}:histories"), by, person, Category,
            new JsonObject { ["source"] = Source })).OrThrow();
        (await node.Issuing.EndAllAsync(record.Tenant, new($"{command}:guarantees"), by, person, OfGuarantees, []))
            .OrThrow();
    }

    /// <summary>
    /// Issues the history once more if it says something else by now. Nothing happens for who has ended no loan, or
    /// keeps the record in a wallet and has never defaulted.
    /// </summary>
    /// <exception cref="RefusedError">It says what was before. RATE_LIMITED: who deletes hers time and again waits for
    /// the next, and shows none until then.</exception>
    public Task UpdateAsync(EntityId record) => UpdateAsync(record, Exact);

    /// <summary>
    /// Today's history for a record in the borrower's own wallet, which replaces all earlier ones. Its ID comes from
    /// its content, so it takes a new place in the status list only when the loans have changed.
    /// </summary>
    /// <returns>Null until a loan has ended, and if the office has revoked this history.</returns>
    public async Task<string?> CollectAsync(EntityId record, VerificationKey wallet)
    {
        var loans = await LoansAsync(record);
        if (!loans.Any(HasEnded)) return null;
        return await CollectAsync(
            record, Category, ClaimsOf(loans, node.FindOrganization(record.Tenant)!.Currency), wallet);
    }

    /// <summary>The same for guarantees. Null for a member without any, unless a project here asks for it.</summary>
    public async Task<string?> CollectGuaranteesAsync(EntityId record, VerificationKey wallet)
    {
        var isAsked = node.BooksOf(record.Tenant).Read("projects").Rows(BookKeys.AllProjects)
            .Any(row => $"{row.Value["eligibilityCriteria"]}".Contains(OfGuarantees, StringComparison.Ordinal));
        return await GuaranteesAsync(record, isAsked) is { } claims
            ? await CollectAsync(record, OfGuarantees, claims, wallet)
            : null;
    }

    private async Task<string?> CollectAsync(
        EntityId record, string category, JsonObject claims, VerificationKey wallet)
    {
        // The same content is needed again after it has expired, or when a reversal has made it true again.
        for (var edition = 0; ; edition++)
        {
            var order = OrderOf(record, category, $"{wallet.Thumbprint()}\0{edition}", claims, wallet);
            switch (await node.Issuing.IssueAsync(order))
            {
                case IssueOutcome.Refused { Refusal: { Code: not Codes.Duplicate } why }:
                    throw new RefusedError(why);
                case IssueOutcome.Issued { Credential.State: CredentialState.Revoked }:
                    return null;
                case IssueOutcome.Issued { Credential.State: not CredentialState.Superseded } issued
                    when node.Now < issued.Credential.ExpiresAt:
                    (await node.Issuing.EndFormerAsync(order)).OrThrow();
                    return issued.Text;
            }
        }
    }

    private async Task<List<LoanOutcome>> LoansAsync(EntityId record)
    {
        using var names = await node.Wallets.NamesAsync(record);
        if (names is null || !node.Has(record.Tenant)) return [];
        return [.. (await Task.WhenAll((await lookup.LoanKeysAsync(record.Tenant, names))
            .Select(key => node.Lending.OutcomeOf(record.Tenant, key)))).OfType<LoanOutcome>()];
    }

    // Criteria that ask for it must be able to read that a member has never guaranteed.
    private async Task<JsonObject?> GuaranteesAsync(EntityId record, bool isAsked)
    {
        var given = (await guarantors.GivenAsync(record.Tenant, new(record.Key))).FindAll(one => one.IsOnRecord);
        if (given is [] && !isAsked)
            return null;
        var today = await node.TodayAsync(record.Tenant);
        return new()
        {
            ["guarantees_given"] = given.Count,
            ["guarantees_honoured"] =
                given.Count(one => one.Guarantee.Figures is { Paid.IsPositive: true, Due.IsZero: true }),
            [Unpaid] = given.Count(one => one.IsUnpaidOn(today)),
        };
    }

    private async Task UpdateAsync(EntityId record, ImmutableArray<string> told)
    {
        await UpdateLoansAsync(record, told);
        await UpdateGuaranteesAsync(record, isAsked: false);
    }

    private async Task UpdateGuaranteesAsync(EntityId record, bool isAsked)
    {
        if (await GuaranteesAsync(record, isAsked) is not { } claims)
            return;
        if ((int)claims[Unpaid]! > 0
            && await node.Wallets.Find(record) is { Custodian: Custodian.Self, IsErased: false } moved)
            await CollectAsync(record, OfGuarantees, claims, WalletGateway.HolderOf(moved));
        await KeepAsync(record, OfGuarantees, claims, claims.Select(claim => claim.Key));
    }

    private async Task UpdateLoansAsync(EntityId record, ImmutableArray<string> told)
    {
        var loans = await LoansAsync(record);
        // A wallet would otherwise go on showing the history from before a default.
        if (told == Exact && loans.Any(loan => loan.HasDefaulted)
            && await node.Wallets.Find(record) is { Custodian: Custodian.Self, IsErased: false } moved)
            await CollectAsync(record, WalletGateway.HolderOf(moved));
        if (loans.Any(HasEnded))
            await KeepAsync(record, Category, ClaimsOf(loans, node.FindOrganization(record.Tenant)!.Currency), told);
    }

    private async Task KeepAsync(EntityId record, string category, JsonObject claims, IEnumerable<string> told)
    {
        using var opened = await node.Wallets.OpenAsync(record);
        if (opened is null) return;
        var now = node.Settings.Clock.GetUtcNow();
        var ofKind = opened.Credentials.Where(held => held.Category == category).ToList();
        var isOwn = await node.ReissuableAsync(record.Tenant, ofKind);
        var known = ofKind.LastOrDefault(held => isOwn(held) && held.Content.ExpiresAt > now
            && JsonNode.DeepEquals(held.Content.CategoryClaims()["source"], claims["source"]));
        if (known is not null
            && told.All(name => known.Content.CategoryClaims()[name]?.ToJsonString() == claims[name]!.ToJsonString()))
            return;
        // Made from the record as it is and what it will say, so that two who look at once get one.
        if (await node.Wallets.Find(record) is not { } kept) return;
        var order = OrderOf(record, category, $"{kept.Version}", claims, VerificationKey.Of(opened.Holder.PublicKey));
        var door = keys.Lookup(category == Category ? "history door" : "guarantees door", record.Key);
        (await attempts.CountAsync<IssuedCredential>(door, LockPolicy.Reissue, async () =>
            await RecordIssuance.IssueAsync(node, record, order))).OrThrow();
    }

    /// <summary>A wallet collects the same history again, and must not get one that was revoked under a new ID.
    /// </summary>
    public static void Carry(Carrying carrying)
    {
        foreach (var (_, issued) in carrying.Data.Events<IssuerEvents.CredentialIssued>())
            if (issued.Meta.CommandId.Value.StartsWith(CommandStart, StringComparison.Ordinal))
                carrying.Keys.Carried(issued.Meta.CommandId.Value, () => issued.CredentialId);
    }

    private const string CommandStart = "history:";

    private IssueOrder OrderOf(
        EntityId record, string category, string edition, JsonObject claims, VerificationKey holder)
    {
        var made = Convert.ToHexStringLower(SHA256.HashData(
            Encoding.UTF8.GetBytes($"{record.Key}\0{edition}\0{Jws.Compact(claims)}")).AsSpan(0, 16));
        var command = new CommandId($"{CommandStart}{made}");
        var own = keys.Of(record.Tenant);
        return new()
        {
            Tenant = record.Tenant,
            CommandId = command,
            By = ActorId.System,
            CredentialId = own.Carried(command.Value, () => own.MadeBy(category, new(record.Key), new(made))),
            Category = category,
            Claims = claims,
            Person = new ActorId(record.Key),
            Holder = holder,
        };
    }

    /// <summary>The claims that loans make together.</summary>
    internal static JsonObject ClaimsOf(IReadOnlyCollection<LoanOutcome> loans, Currency currency)
    {
        var repaid = loans.Where(loan => loan.Status == LoanStatus.Repaid).ToList();
        var claims = new JsonObject
        {
            ["loans_total"] = loans.Count,
            ["loans_repaid_on_time"] = repaid.Count(loan => loan.IsOnTime),
            ["loans_repaid_late"] = repaid.Count(loan => !loan.IsOnTime),
            ["loans_defaulted"] = loans.Count(loan => loan.HasDefaulted),
            ["loans_active"] = loans.Count(loan => loan.Status is LoanStatus.Disbursed or LoanStatus.Defaulted),
            ["currency"] = currency.Code,
            ["principal_repaid_total"] = loans.Where(loan => loan.PrincipalRepaid.Currency == currency)
                .Aggregate(Money.Zero(currency), (sum, loan) => sum + loan.PrincipalRepaid).ToDecimalString(),
            ["max_days_past_due"] = loans.Max(loan => loan.DaysPastDueMax),
            ["source"] = Source,
        };
        if (repaid.Max(loan => loan.RepaidOn) is { } last)
            claims["last_repaid_at"] = last.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        return claims;
    }

    private static bool HasEnded(LoanOutcome loan) =>
        loan.HasDefaulted || loan.Status is LoanStatus.Repaid or LoanStatus.WrittenOff;

    private const string Source = "GROWR", Unpaid = "guarantees_unpaid";

    // What a new history is written for; the rest changes with every day.
    private static readonly ImmutableArray<string> Told =
        ["loans_repaid_on_time", "loans_repaid_late", "loans_defaulted", "loans_active"];
    private static readonly ImmutableArray<string> Exact = [.. Told, "max_days_past_due"];
}
