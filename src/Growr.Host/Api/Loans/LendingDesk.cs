using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Host.Accounts;
using Growr.Host.Api.Payments;
using Growr.Host.Api.Projects;
using Growr.Host.Api.Registers;
using Growr.Host.Documents;
using Growr.Host.Node;

namespace Growr.Host.Api.Loans;

/// <summary>What every field about loans and their money needs: what the caller may see, the organization's day, and books that have caught up.</summary>
internal sealed class LendingDesk(GrowrNode node, AccountServices accounts, ApiMetrics metrics, OfficeRegisters registers)
{
    public ApiMetrics Metrics => metrics;
    public GrowrNode Node => node;
    public AccountServices Accounts => accounts;
    public OfficeRegisters Registers => registers;
    public CodeBox WaitingCodes { get; } = new();
    public Reversals Reversals { get; } = new();

    /// <summary>Of applications.</summary>
    public Turns Turns { get; } = new();
    public DateTimeOffset Now => node.Settings.Clock.GetUtcNow();

    /// <summary>The caller's own organization.</summary>
    /// <exception cref="RefusedError">NOT_FOUND: the caller belongs to none.</exception>
    public TenantId Tenant(ApiCall call) => node.Has(call.Caller.Tenant) ? call.Caller.Tenant : throw ApiCall.NotFound("No such organization.");

    /// <inheritdoc cref="Tenant"/>
    public Organization Lender(ApiCall call) => node.Organizations.First(one => one.Id == Tenant(call));

    /// <summary>What the borrower of a loan signs.</summary>
    public async Task<SignableDocument> AgreementAsync(ApiCall call, LoanView loan)
    {
        var lender = Lender(call);
        var project = (await node.Projects.Find(lender.Id, loan.ProjectKey))!;
        return LoanAgreement.Of(lender, node.Verifiers.SignerOf(lender.Id).Did(), project.Offer.Name, loan);
    }

    /// <summary>Keeps an agreement that is being signed, with the signatures of both: the lender's, and the borrower's, made with the key that the agreement names, and by her own wallet if she has one.</summary>
    public async Task SignAsync(ApiCall call, LoanView loan, SignableDocument agreement, string? own)
    {
        using var names = await NamesAsync(call) ?? throw ApiCall.NotFound("No such loan.");
        using var borrower = names.KeysIn(loan.ProjectKey);
        node.Documents.Keep(Tenant(call), agreement,
            () => [DetachedJws.Sign(agreement.Content, Now, node.Verifiers.SignerOf(Tenant(call))), DetachedJws.Sign(agreement.Content, Now, new Ed25519Signer(borrower))]);
        // The paper may be there from a try before of which the loan has not heard.
        if (own is not null && loan.Signature is null) node.Documents.Add(Tenant(call), agreement.Hash, own);
    }

    /// <summary>Checks that the caller's own wallet has signed an agreement.</summary>
    /// <exception cref="RefusedError">VALIDATION: somebody else, or something else.</exception>
    public async Task CheckSignatureAsync(ApiCall call, byte[] agreement, string signature)
    {
        var record = await node.Wallets.Find(WalletGateway.IdOf(call.Caller.Tenant, call.Caller.User));
        if (!DetachedJws.TryParse(signature, out var signed) || record?.IsOwnWallet(signed.Did) != true || !signed.IsSignedByItsKey(agreement))
            throw ApiCall.Invalid("signature",
                "This is not a signature of the agreement by the key of your own wallet.");
    }

    /// <summary>The names the caller has as a borrower, which the caller closes; null for who has no credit record.</summary>
    public Task<PersonNames?> NamesAsync(ApiCall call) => node.Wallets.NamesAsync(WalletGateway.IdOf(call.Caller.Tenant, call.Caller.User));

    /// <exception cref="RefusedError">ILLEGAL_STATE: no day was opened yet.</exception>
    public async Task<DateOnly> TodayAsync(TenantId tenant) =>
        await node.Dates.TodayAsync(tenant) ?? throw new RefusedError(new Refusal(Codes.IllegalState, "The organization's first business day was not opened yet."));

    /// <summary>A project of the caller's organization that he may see; null when there is none.</summary>
    public async Task<ProjectView?> FindProjectAsync(ApiCall call, ProjectKey key)
    {
        if (!node.Has(call.Caller.Tenant)) return null;
        metrics.Read(EntityKinds.Projects);
        return await node.Projects.Find(call.Caller.Tenant, key) is { } found ? ProjectSight.Of(Rights.Of(call.Caller.Role, Act.ReadProjects), found) : null;
    }

    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public async Task<ProjectView> ProjectAsync(ApiCall call, ProjectKey key) => await FindProjectAsync(call, key) ?? throw ApiCall.NotFound("No such project.");

    /// <summary>A project the caller may borrow from.</summary>
    public async Task<ProjectView> OpenProjectAsync(ApiCall call, ProjectKey key)
    {
        if (await FindProjectAsync(call, key) is { Status: ProjectStatus.Activated } open) return open;
        // That loans were given once is no secret from who could have had one.
        if (await node.Projects.Find(Tenant(call), key) is { Status: ProjectStatus.Deactivated or ProjectStatus.Closed })
            throw new RefusedError(new Refusal(Codes.ProjectClosedForLoans, "This project no longer gives loans."));
        throw ApiCall.NotFound("No such project.");
    }

    /// <summary>A project the caller may borrow from; any of the organization's for who has applied for this loan before and sends it again.</summary>
    public async Task<ProjectView> ProjectForAsync(ApiCall call, ProjectKey key, LoanKey loan)
    {
        if (await FindProjectAsync(call, key) is { Status: ProjectStatus.Activated } open) return open;
        return await node.Lending.FindApplication(LendingGateway.IdOf(Tenant(call), loan)) is { Application.ProjectKey: var earlier } && earlier == key
            ? (await node.Projects.Find(Tenant(call), key))!
            : await OpenProjectAsync(call, key);
    }

    /// <summary>
    /// Who does something with a loan, as journal and books name him: a borrower is there by her name in the loan's project, so that they do not tell which loans are one person's. The audit log knows her.
    /// </summary>
    public static ActorId ActorOf(ApiCall call, string subject) => call.Caller.Role == Role.Borrower ? new ActorId(subject) : call.Caller.User;

    /// <summary>A loan that the caller's right reaches; null when there is none.</summary>
    public async Task<LoanView?> FindAsync(ApiCall call, LoanKey key) => await FindAnyAsync(call, key) is { } loan && await ReachesAsync(call, loan) ? loan : null;

    /// <summary>A loan of the caller's organization, for who looks himself whether the caller's right reaches it; null when there is none.</summary>
    public async Task<LoanView?> FindAnyAsync(ApiCall call, LoanKey key)
    {
        if (!node.Has(call.Caller.Tenant)) return null;
        metrics.Read(EntityKinds.Loans);
        return await node.Lending.Find(call.Caller.Tenant, key, await node.Dates.OfAsync(call.Caller.Tenant));
    }

    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public async Task<LoanView> LoanAsync(ApiCall call, LoanKey key) => await FindAsync(call, key) ?? throw ApiCall.NotFound("No such loan.");

    /// <summary>The caller's own loans, as a borrower.</summary>
    public async Task<IReadOnlyList<LoanView>> OwnLoansAsync(ApiCall call)
    {
        using var names = await NamesAsync(call);
        return await LoansAsync(call.Caller.Tenant, names);
    }

    /// <summary>Whether a loan or application of a borrower is not over, so that she cannot be forgotten yet.</summary>
    public static bool IsOpen(LoanView loan) => loan.Status is LoanStatus.Draft or LoanStatus.Approved or LoanStatus.Disbursed or LoanStatus.Defaulted;

    private async Task<IReadOnlyList<LoanView>> LoansAsync(TenantId tenant, PersonNames? names)
    {
        if (names is null) return [];
        var today = await node.Dates.OfAsync(tenant);
        var loans = await Task.WhenAll((await LoanKeysAsync(tenant, names)).Select(key => node.Lending.Find(tenant, key, today)));
        return [.. loans.OfType<LoanView>().OrderBy(loan => loan.Key.Value, StringComparer.Ordinal)];
    }

    /// <summary>The loans and applications of a borrower in all projects, whatever came of them.</summary>
    public async Task<IReadOnlyList<LoanKey>> LoanKeysAsync(TenantId tenant, PersonNames names) =>
        [.. (await Task.WhenAll((names.Projects() ?? ProjectKeys(tenant)).Select(project => node.Projects.LoansOf(tenant, project, names.In(project))))).SelectMany(keys => keys)];

    /// <summary>All names the caller has as a borrower, each with its project.</summary>
    public async Task<IReadOnlyDictionary<string, ProjectKey>> OwnSubjectsAsync(ApiCall call)
    {
        using var names = await NamesAsync(call);
        return names is null ? new Dictionary<string, ProjectKey>() : ProjectKeys(call.Caller.Tenant).ToDictionary(names.In);
    }

    /// <summary>Carries a command about a loan out; whoever lists next sees what came of it.</summary>
    public async Task<LoanView> DoAsync(ApiCall call, LoanKey key, Func<EntityId, ILoanCommand> command)
    {
        var id = LendingGateway.IdOf(Tenant(call), key);
        (await node.Lending.Send(command(id))).OrThrow();
        return await ShownAsync(call, key);
    }

    /// <summary>The loan as it is now; whoever lists next sees it.</summary>
    public async Task<LoanView> ShownAsync(ApiCall call, LoanKey key)
    {
        var loan = (await node.Lending.Find(call.Caller.Tenant, key, await node.Dates.OfAsync(call.Caller.Tenant)))!;
        node.BooksOf(call.Caller.Tenant).Promise(LendingGateway.IdOf(call.Caller.Tenant, key), loan.Version);
        return loan;
    }

    public TenantBooks Books(ApiCall call) => node.BooksOf(Tenant(call));

    /// <summary>Whose a loan is; null for somebody who has erased her record.</summary>
    public async Task<User?> BorrowerOfAsync(TenantId tenant, LoanView loan) =>
        (await new NameSearch(node, accounts, metrics, tenant).OwnersAsync([loan.UserDid])).GetValueOrDefault(loan.UserDid) is { } owner ? await accounts.Users.FindAsync(owner) : null;

    /// <summary>A record is erased: from now on no loan leads to its person.</summary>
    public async Task ForgetNamesAsync(TenantId tenant, ActorId person)
    {
        await accounts.Subjects.ForgetAsync(person);
        registers.Forget(tenant);
    }

    /// <summary>An agent handles loans of assigned borrowers alone, whatever for.</summary>
    private async Task<bool> ReachesAsync(ApiCall call, LoanView loan) => Rights.Of(call.Caller.Role, Act.ReadLoans) == Scope.AssignedBorrowers
        ? (await BorrowerOfAsync(call.Caller.Tenant, loan))?.AgentId == call.Caller.User
        : await ReachesOtherwiseAsync(call, loan);

    private async Task<bool> ReachesOtherwiseAsync(ApiCall call, LoanView loan) => call.Scope switch
    {
        Scope.OwnOrganization or Scope.OwnOrganizationTwoPersons or Scope.OnBehalfWithCode or Scope.Any => true,
        Scope.Self or Scope.Confirming => await IsOwnAsync(call, loan),
        _ => false,
    };

    private async Task<bool> IsOwnAsync(ApiCall call, LoanView loan)
    {
        using var names = await NamesAsync(call);
        return names?.In(loan.ProjectKey) == loan.UserDid;
    }

    private IEnumerable<ProjectKey> ProjectKeys(TenantId tenant) => node.Has(tenant)
        ? node.BooksOf(tenant).Read("projects").Rows(BookKeys.AllProjects).Select(row => new ProjectKey(row.Key[BookKeys.AllProjects.Length..])).ToList()
        : [];
}
