using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>The capital of projects, as far as a caller may handle or see it.</summary>
internal static class FundingAccess
{
    /// <summary>The account of one of the organization's projects, for its admins; null when there is none.</summary>
    public static async Task<FundingView?> FindAccountAsync(this Call call, ProjectKey project) =>
        call.Scope == Scope.OwnOrganization && call.Node.Has(call.Tenant)
            ? await call.Node.Funding.Find(call.Tenant, project)
            : null;

    /// <exception cref="RefusedError">FORBIDDEN or NOT_FOUND.</exception>
    public static async Task<FundingView> AccountAsync(this Call call, ProjectKey project)
    {
        call.Needs(Scope.OwnOrganization);
        return await call.Node.Funding.Find(call.OwnTenant, project)
            ?? throw RefusedError.NotFound(
                "This project has no funding account yet. It gets one when it is activated.");
    }

    /// <summary>The account of a project of any organization, for an investor; null when there is none.</summary>
    public static async Task<(TenantId Tenant, FundingView Account)?> FindAnyAccountAsync(
        this Call call, ProjectKey project)
    {
        call.Needs(Scope.ReadOwn);
        foreach (var organization in call.Node.Organizations.Where(one => call.Node.Keeps(one.Id)))
            if (call.Caller.DealsWith(organization.Id)
                && await call.Node.Funding.Find(organization.Id, project) is { } account)
                return (organization.Id, account);
        return null;
    }

    public static EntityId FundsOf(this Call call, ProjectKey project) => FundingGateway.IdOf(call.OwnTenant, project);

    /// <summary>The key of the entry that a command makes.</summary>
    public static FundingKey NewEntry(this Call call) => new(call.NewId("funding"));

    /// <summary>The intents for which an investor paid in.</summary>
    public static IReadOnlySet<string?> IntentsOf(this FundingView account, ActorId investor) =>
        account.Rows.Where(one => one.Row.InvestorRef == investor.Value && one.Row.IntentId is not null)
            .Select(one => one.Row.IntentId).ToHashSet();

    /// <summary>In the order of writing. A cursor is a place in the account, which stays when entries leave the list.
    /// </summary>
    public static Page<FundingRowView> EntriesOf(
        this IPaging paging, FundingView account, Func<FundingRowView, bool> isMeant) => paging.PageOf(
        account.Entries().Index().Where(one => isMeant(one.Item)), "entry/", one => $"{one.Index:D10}",
        one => one.Item);

    public static IEnumerable<FundingRowView> Entries(this FundingView account) =>
        account.Rows.Select(entry => entry with { ProjectKey = account.ProjectKey });

    /// <summary>The entry with a key, even if it is only proposed; null if there is none.</summary>
    public static FundingRowView? Find(this FundingView account, FundingKey key) => account.Rows
        .Concat((account.Proposed ?? []).Select(one =>
            new FundingRowView(one.Row, FundingRowStatus.Proposed, null, null, one.ProposedAt)))
        .FirstOrDefault(one => one.Row.Key == key) is { } entry ? entry with { ProjectKey = account.ProjectKey } : null;

    /// <summary>The intents whose capital an entry changes.</summary>
    public static IEnumerable<string?> IntentsIn(this FundingView account, FundingRow row) => row.IntentId is null
        ? InvestorEntries.PartsOf(account, row).Select(one => one.Part.IntentId)
        : [row.IntentId];

    /// <summary>The intent that money is for; null for none, and for a deal from before there were intents.</summary>
    /// <exception cref="RefusedError">NOT_FOUND: nobody here means to invest under this ID.</exception>
    public static async Task<Intent?> IntentOfAsync(this Call call, FundingView account, string? id)
    {
        if (id is null)
            return null;
        if (Ids.IsValid(id) && await call.Node.Intents.Find(call.Tenant, new IntentId(id)) is { } found
            && found.ProjectKey == account.ProjectKey)
            return found;
        return account.Rows.Any(row => row.Row.IntentId == id)
            ? null
            : throw RefusedError.NotFound("No such intent in this project.");
    }

    /// <exception cref="RefusedError">VALIDATION: the money is said to be somebody else's.</exception>
    public static void CheckInvestor(Intent? intent, string? investor, string field)
    {
        if (intent is not null && investor is not null && investor != intent.Investor.Value)
            throw RefusedError.Invalid(field, "This investment belongs to another investor.");
    }

    /// <summary>Yield is promised by the day, so no movement is dated ahead.</summary>
    /// <exception cref="RefusedError">VALIDATION.</exception>
    public static async Task CheckValueDateAsync(this Call call, DateOnly valueDate)
    {
        if (valueDate > await call.TodayAsync())
            throw RefusedError.Invalid("funding.valueDate", "The value date cannot be in the future.");
    }

    /// <summary>The bank account of capital, as its entry stores it. Money without a source came by bank.</summary>
    /// <exception cref="RefusedError">VALIDATION, NOT_FOUND.</exception>
    public static Task<int?> BankAccountAsync(this Call call, int? named, FundingView account, string? source) =>
        call.BankAccountAsync(named, account.Sources.All(one => one.Source.Id != source || one.HasStatements),
            call.FundsOf(account.ProjectKey), "funding.bankAccount");

    /// <summary>The hash of the contract that an intent's investor has signed.</summary>
    public static string? SignedHash(Intent? intent) =>
        intent?.Contract is { Investor: not null } signed ? signed.Commitment.Hash : null;

    /// <summary>What an intent's investor has signed to pay in, while that holds; null without an intent.</summary>
    public static AgreedCapital? AgreedBy(Intent? intent, Currency currency) => intent switch
    {
        null => null,
        {
            Status: IntentStatus.Signed or IntentStatus.Funded or IntentStatus.Settled,
            Contract.Commitment: var signed
        } =>
            new(signed.SourceId, signed.Amount),
        _ => new(null, Money.Zero(currency)),
    };

    /// <summary>How the loans stand, if capital that comes in depends on it.</summary>
    public static async Task<LoanSums?> SumsForAsync(
        this Call call, FundingView account, string? source, string? intent) =>
        account.IsSenior(source)
            ? (await call.Get<FundedLoans>().RiskAsync(call.Tenant, account)).Impaired()
            : await call.Get<JuniorSharing>().SumsAsync(call.Tenant, account, source, intent);

    /// <summary>How the loans stand for a refund.</summary>
    public static async Task<LoanSums> RefundSumsAsync(this Call call, FundingView account, string? source)
    {
        var loans = await call.Get<FundedLoans>().SumsAsync(call.Tenant, account);
        loans = await call.Get<JuniorSharing>().SumsAsync(call.Tenant, account, source, intent: null) ?? loans;
        return account.IsSenior(source) ? loans : await call.WithIncomeClauseAsync(account, loans);
    }

    /// <summary>An entry as it is now; lists show it, and its intents know of it.</summary>
    public static async Task<FundingRowView> ShownAsync(this Call call, ProjectKey project, FundingKey key,
        params IEnumerable<string?> intents)
    {
        var account = await call.AccountAsync(project);
        foreach (var intent in intents.Where(one => Ids.IsValid(one)))
            (await IntentMoney.TellAsync(call.Node, call.Tenant, project, new(intent!),
                await call.TodayAsync()))?.OrThrow();
        await call.Books.ShowAsync(call.FundsOf(project), account.Version);
        return account.Find(key) ?? throw new RefusedError(ProposedEntries.NothingWaits);
    }
}
