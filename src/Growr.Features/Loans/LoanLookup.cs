using System.Collections.Immutable;
using Growr.Actors.Books;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Features.Accounts;
using Growr.Features.Documents;
using Growr.Features.Registers;
using Growr.Node.Documents;

namespace Growr.Features.Loans;

/// <summary>Finds loans and their borrowers, whoever asks. What a caller may see is in <see cref="LoanAccess"/>.
/// </summary>
internal sealed class LoanLookup(
    GrowrNode node, UserAccounts users, Subjects subjects, AccountKeys accountKeys, NameSearch search,
    PeopleIndex index)
{
    /// <summary>Whether a loan or application is not over.</summary>
    public static bool IsOpen(LoanView loan) =>
        loan.Status is LoanStatus.Draft or LoanStatus.Approved or LoanStatus.Disbursed or LoanStatus.Defaulted;

    /// <summary>Whether either side still owes money for a loan that is over.</summary>
    public static bool IsUnsettled(LoanView loan) => !IsOpen(loan) && (loan.OutstandingAmount.IsPositive
        || loan.CreditBalance.IsPositive || loan.CashBackDue.IsPositive || loan.RiskDeposit.IsPositive);

    /// <summary>The loans of a borrower in all projects.</summary>
    public async Task<IReadOnlyList<LoanView>> LoansOfAsync(TenantId tenant, ActorId borrower)
    {
        using var names = await node.Wallets.NamesAsync(WalletGateway.IdOf(tenant, borrower));
        return names is null ? [] : await FindAsync(tenant, await LoanKeysAsync(tenant, names));
    }

    /// <summary>The same without most repaid ones. The names are null for an erased record.</summary>
    public async Task<IReadOnlyList<LoanView>> UnrepaidAsync(TenantId tenant, PersonNames? names) =>
        names is null ? [] : await FindAsync(tenant, Unrepaid(tenant, await LoanKeysAsync(tenant, names)));

    /// <summary>Leaves out the loans that were repaid with their last event, so that they need not be woken.</summary>
    public IEnumerable<LoanKey> Unrepaid(TenantId tenant, IEnumerable<LoanKey> keys)
    {
        var ids = keys.Select(key => LendingGateway.IdOf(tenant, key)).ToList();
        return ids.Except(node.Journal.EndingWith<LoanEvents.LoanRepaid, LoanEvents.NoticeTaken>(ids))
            .Select(id => new LoanKey(id.Key));
    }

    /// <summary>What each loan of a borrower takes of a month; empty if the criteria do not check that.</summary>
    public async Task<ImmutableArray<Money>> BurdensAsync(
        TenantId tenant, ActorId borrower, EligibilityCriteria criteria)
    {
        if (criteria.Affordability is null) return [];
        using var names = await node.Wallets.NamesAsync(WalletGateway.IdOf(tenant, borrower));
        return [.. (await UnrepaidAsync(tenant, names)).Select(MonthlyBurden.Of)];
    }

    /// <summary>The same for an applicant, without the loan that a top-up settles.</summary>
    public async Task<ImmutableArray<Money>> BurdensAsync(
        TenantId tenant, Applicant borrower, EligibilityCriteria criteria, TopUpWish? topUp)
    {
        using var names = criteria.Affordability is null ? null : await borrower.NamesNowAsync();
        var loans = await UnrepaidAsync(tenant, names);
        if (topUp?.LightestOf(loans) is { } settled)
            loans = [.. loans.Where(loan => loan.Key != settled.Key)];
        return [.. loans.Select(MonthlyBurden.Of)];
    }

    private async Task<IReadOnlyList<LoanView>> FindAsync(TenantId tenant, IEnumerable<LoanKey> keys)
    {
        var today = await node.Dates.OfAsync(tenant);
        var loans = await Task.WhenAll(keys.Select(key => node.Lending.Find(tenant, key, today)));
        return [.. loans.OfType<LoanView>().OrderBy(loan => loan.Key.Value, StringComparer.Ordinal)];
    }

    /// <summary>The loans and applications of a borrower in all projects, whatever came of them.</summary>
    public async Task<IReadOnlyList<LoanKey>> LoanKeysAsync(TenantId tenant, PersonNames names)
    {
        var found = await Task.WhenAll((names.Projects() ?? ProjectKeys(tenant))
            .Select(project => node.Projects.LoansOf(tenant, project, names.In(project))));
        return [.. found.SelectMany(keys => keys)];
    }

    /// <summary>Whose a loan is; null for somebody whose record is erased.</summary>
    public Task<User?> BorrowerOfAsync(TenantId tenant, LoanView loan) => BorrowerOfAsync(tenant, loan.UserDid);

    /// <summary>Who is behind a name in a project.</summary>
    public async Task<User?> BorrowerOfAsync(TenantId tenant, string subject)
    {
        var owners = await search.OwnersAsync(tenant, [subject]);
        return owners.GetValueOrDefault(subject) is { } owner ? await users.FindAsync(owner) : null;
    }

    /// <summary>What the borrower of a loan signs.</summary>
    public async Task<SignableDocument> AgreementAsync(TenantId tenant, LoanView loan)
    {
        var (lender, project) = (node.FindOrganization(tenant)!, (await node.Projects.Find(tenant, loan.ProjectKey))!);
        return LoanAgreement.Of(lender, node.Verifiers.SignerOf(tenant).Did(), project.Offer.Name, loan);
    }

    /// <summary>A record is erased: from now on no loan leads to its person.</summary>
    public async Task ForgetNamesAsync(TenantId tenant, ActorId person)
    {
        await subjects.ForgetAsync(person);
        await index.ErasedAsync(tenant, person);
    }

    /// <summary>The loan that had a number before it was imported; null for what cannot be a number.</summary>
    public LoanKey? ImportedKeyOf(TenantId tenant, string number) =>
        ImportedKeys.NameOf(number) is { } name ? ImportedKeyFrom(tenant, name) : null;

    /// <summary>
    /// The key of an imported loan, by what it is known by. An import that was taken back passes it on.
    /// </summary>
    public LoanKey ImportedKeyFrom(TenantId tenant, string name, string? figures = null)
    {
        var key = ImportedKeys.KeyOf(accountKeys.Of(tenant), tenant, name, figures);
        return node.Has(tenant) && LoanBook.Has(node.BooksOf(tenant).Read("loans"), key, LoanStatus.Cancelled)
            ? ImportedKeyFrom(tenant, ImportedKeys.NameAfter(key))
            : key;
    }

    /// <summary>
    /// The borrower of the loan that had a number before it was imported. It works right after a restore, when the
    /// books are behind and the key of the borrower's record may be gone.
    /// </summary>
    public async Task<User?> BorrowerOfImportedAsync(TenantId tenant, string number)
    {
        var key = ImportedKeyOf(tenant, number);
        while (key is not null && await node.Lending.Find(tenant, key.Value) is { } loan)
        {
            if (loan.Status != LoanStatus.Cancelled) return await BorrowerOfAsync(tenant, loan);
            key = ImportedKeyFrom(tenant, ImportedKeys.NameAfter(key.Value));
        }
        return null;
    }

    public IEnumerable<ProjectKey> ProjectKeys(TenantId tenant) => !node.Has(tenant) ? []
        : node.BooksOf(tenant).Read("projects").Rows(BookKeys.AllProjects)
            .Select(row => new ProjectKey(row.Key[BookKeys.AllProjects.Length..])).ToList();

    public const int ImportedNumberLengthMax = 40;
}
