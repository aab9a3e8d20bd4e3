using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Origination;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers;
using Growr.Features.Rails.Watching;
using Growr.Features.Sheets;
using Growr.Host.Demo;
using Growr.Node.Running;

namespace Growr.Host.Tests.Support;

/// <summary>
/// A cooperative that lends, driven through the gate. Its people have no sessions, so the clock can run for months.
/// </summary>
internal sealed class Lender(Gate gate, TenantId tenant)
{
    public const string Pin = "4829";

    private static int _numbers = 470;

    private int _phones;

    public Gate Gate => gate;
    public TenantId Tenant => tenant;
    public Caller Admin { get; } = new(Role.OriginatorAdmin, new("first"), tenant, "test");
    public Caller SecondAdmin { get; init; } = new(Role.OriginatorAdmin, new("second"), tenant, "test");

    /// <summary>Under SOLE, what the second admin adds to each approval.</summary>
    public SoleApproval? Approval { get; init; }

    public Caller Operator { get; } = new(Role.NodeOperator, new("operator"), MembershipRules.Node, "test");
    public Member Agent { get; set; } = null!;
    public ProjectKey Project { get; set; }

    /// <summary>The next code that a phone gets, on a node that sends them.</summary>
    public Func<string, Task<string>>? CodeOf { get; private init; }

    public static Money Kes(string amount) => Money.Parse(amount, Currency.Parse("KES"));

    /// <summary>A number that no other test has, for one more organization on a shared node.</summary>
    public static int NextNumber() => Interlocked.Increment(ref _numbers);

    public static async Task<Lender> FoundAsync(
        Gate gate, Func<string, Task<string>>? codeOf = null, int number = 0, bool hasProject = true)
    {
        var node = gate.Node;
        var organization = DemoCommand.Cooperative(new(Ids.NewOrdered()), number);
        if (node.Settings.Find<OlderOrganizations>() is null)
            await node.AddOrganizationAsync(organization);
        else
            await OlderOrganizations.AddAsync(node, organization);
        // The server does this before each request, and these calls go past it.
        if (node.Homes is { } homes) await homes.FindAsync(organization.Id);
        return await OpenAsync(gate, organization, number, codeOf, hasProject);
    }

    /// <summary>The same for an organization that is listed, and has its home at this gate.</summary>
    public static async Task<Lender> OpenAsync(
        Gate gate, Organization organization, int number, Func<string, Task<string>>? codeOf = null,
        bool hasProject = true)
    {
        (await gate.Node.Dates.OpenAsync(organization, new("open"), ActorId.System)).OrThrow();
        var lender = new Lender(gate, organization.Id) { CodeOf = codeOf, _phones = number * 1_000 };
        lender.Agent = await lender.RegisterAsync(await lender.InviteAsync("Juma Omondi", UserType.OriginatorAgent));
        if (hasProject)
            lender.Project = await lender.ProjectAsync("Dairy goats");
        return lender;
    }

    public Task<T> DoAsync<T>(Command<T> command, Caller? by = null)
    {
        if (by == SecondAdmin && Approval is not null && command is ApprovingCommand<T> approving)
            command = approving with { Approval = Approval };
        return gate.DoAsync(by ?? Admin, Ids.NewRandom(), Meant(command));
    }

    /// <summary>Tests choose their amounts on purpose. One about an unusual amount goes to the gate itself.</summary>
    public static Command<T> Meant<T>(Command<T> command) => (Command<T>)((UseCase)command switch
    {
        AddRepayment entry => entry with { IsUnusual = true },
        RequestPaymentCode request => request with { IsUnusual = true },
        WithdrawCash withdrawal => withdrawal with { IsUnusual = true },
        ProposeManualEntry entry => entry with { IsUnusual = true },
        var other => other,
    });

    public Task<T> AskAsync<T>(Query<T> query, Caller? by = null) => gate.AskAsync(by ?? Admin, query);

    public async Task<LoanView> LoanAsync(LoanKey key) => (await AskAsync(new GetLoan(key)))!;

    /// <summary>The approval of a sheet as it is now.</summary>
    public async Task<ApproveSheet> ApprovalAsync(string sheet) =>
        new(sheet, (int)(await AskAsync(new GetSheet(sheet)))!.Version);

    public Task<List<Posting>> JournalAsync() =>
        gate.Get<Ledger>().ReadAsync(gate.Node.FindOrganization(tenant)!, default, DateOnly.MaxValue, default)
            .ToListAsync().AsTask();

    /// <summary>What an account of the journal holds; credits are below zero.</summary>
    public async Task<Money> BalanceAsync(LedgerAccount account) => (await JournalAsync())
        .SelectMany(posting => posting.Lines).Where(line => line.Account == account)
        .Aggregate(Kes("0"), (sum, line) => sum + line.Amount);

    public async Task<ProjectKey> ProjectAsync(
        string name, Func<LoanTerms, LoanTerms>? terms = null, string criteria = Criteria, bool isPublic = false,
        string largest = "50000", RequiredSecurity? security = null, ApprovalMode approval = ApprovalMode.Auto)
    {
        var today = (await gate.Node.Dates.OfAsync(tenant))!.Value;
        var key = (await DoAsync(new CreateProject(new()
        {
            Name = name,
            IsPublic = isPublic,
            Security = security,
            StartDate = today,
            EndDate = today.AddYears(9),
            Amount = Kes("500000000"),
            EligibilityCriteria = criteria,
            LoanMinDuration = 3,
            LoanMaxDuration = 12,
            LoanMinAmount = Kes("1000"),
            LoanMaxAmount = Kes(largest),
            OpenLoansPerBorrowerMax = 2,
            ApprovalMode = approval,
            LoanTerms = (terms ?? (usual => usual))(new()
            {
                Type = LoanType.Declining,
                InterestRate = RateE4.FromPercent(18),
                CashBackRate = RateE4.FromPercent(1),
            }),
        }))).Key;
        await DoAsync(new AddProjectFunding(key, new()
        {
            Id = "own",
            Type = FundingType.Bank,
            NetworkName = FundingNetwork.Bank,
            TokenName = "KES",
            Tranche = Tranche.Junior,
            FundingMinAmount = Kes("100"),
            FundingMaxAmount = Kes("500000000"),
        }));
        await DoAsync(new ActivateProject(key));
        await DoAsync(
            new Fund(key, new() { SourceId = "own", Amount = Kes("100000000"), Proof = name, ValueDate = today }));
        return key;
    }

    public Task<RailView> ConnectAsync(ProviderKind kind, Uri url, IReadOnlyDictionary<string, string> settings) =>
        ConnectAsync(new(kind.Name, $"{url}", [.. settings.Select(one => new RailSetting(one.Key, one.Value))]));

    /// <summary>Both admins send it.</summary>
    public async Task<ProjectShown> PostAsync(ChangeProjectTerms terms)
    {
        await DoAsync(terms);
        return await DoAsync(terms, SecondAdmin);
    }

    /// <summary>The second admin confirms an account that is new.</summary>
    public async Task<RailView> ConnectAsync(ConnectRail connect)
    {
        var rail = await DoAsync(connect);
        return rail is { Proposal: { } proposal, ConfirmationUrl: null }
            ? await DoAsync(new ConfirmRail(connect.Provider, proposal.Id), SecondAdmin)
            : rail;
    }

    /// <summary>The second admin confirms it if it waits.</summary>
    public async Task<PaymentView> PostAsync(AddRepayment repayment)
    {
        var payment = await DoAsync(repayment);
        return payment.Status == PaymentStatus.Pending
            ? await DoAsync(new ConfirmRepayment(payment.Key, Proof: repayment.Proof), SecondAdmin)
            : payment;
    }

    /// <summary>The second admin confirms it if it waits.</summary>
    public Task<FundingRowView> PostAsync(Refund refund) => PostAsync(refund.ProjectKey, refund);

    /// <summary>The second admin confirms it.</summary>
    public Task<FundingRowView> PostAsync(RevertFunding reversal) => PostAsync(reversal.ProjectKey, reversal);

    public async Task<FundingRowView> PostAsync(ProjectKey project, Command<FundingRowView> entry)
    {
        var posted = await DoAsync(entry);
        return posted.Status == FundingRowStatus.Proposed
            ? await DoAsync(new ConfirmFunding(project, posted.Row.Key), SecondAdmin)
            : posted;
    }

    public async Task<(Member Member, string Code)> InviteAsync(
        string name, UserType type = UserType.Borrower, Caller? by = null)
    {
        var phone = $"+25471{Interlocked.Increment(ref _phones):D7}";
        var invited = await DoAsync(
            new AddMember(new() { Type = type, Name = name, Phone = phone }),
            by ?? (type == UserType.Borrower ? Agent.Caller : Admin with { User = new("founder") }));
        var caller = new Caller(UserLifecycle.RoleOf(type), invited.User.Id, tenant, "test");
        return (new(phone, caller), invited.Otp ?? await CodeOf!(phone));
    }

    /// <summary>An admin with an account, who has registered, and whom nobody has confirmed.</summary>
    public async Task<Caller> AdminAsync(Caller by)
    {
        var email = $"{Ids.NewRandom()}@ahero.example";
        var invited = await DoAsync(new AddMember(
            new() { Type = UserType.OriginatorAdmin, OrganizationId = tenant, Name = "Grace", Email = email }), by);
        await DoAsync(new RegisterInvited(email, invited.Otp!, "nine goats under the tree"), Caller.Public);
        return Admin with { User = invited.User.Id };
    }

    /// <summary>Somebody who has registered, and has the credential that projects ask for.</summary>
    public async Task<Member> BorrowerAsync(string name = "Halima Njeri", string standing = "GOOD")
    {
        var member = await RegisterAsync(await InviteAsync(name));
        await IssueAsync(member, standing);
        return member;
    }

    public Task IssueAsync(Member member, string standing = "GOOD") => DoAsync(new IssueVC(new()
    {
        Category = "community-membership",
        BorrowerId = member.Id,
        Claims = new()
        {
            ["organization_did"] = "did:web:coop.example.org",
            ["role"] = "MEMBER",
            ["member_since"] = "2021-05-20",
            ["standing"] = standing,
        },
    }));

    /// <summary>A signed loan of 6,000 over three months, whose payout by mobile money waits for a second admin.
    /// </summary>
    public async Task<PaymentView> WaitingPayoutAsync(
        Member member, ProjectKey? project = null, Caller? by = null, bool isTopUp = false, int? purpose = null)
    {
        var loan = await ApplyAsync(member, project ?? Project, isTopUp: isTopUp, purpose: purpose);
        var agreement = await AskAsync(new GetLoanAgreement(loan.Key), member.Caller);
        await DoAsync(new SignLoan(loan.Key, agreement!.Hash, Pin), member.Caller);
        return await DoAsync(new AddDisbursement(loan.Key), by);
    }

    public async Task<LoanView> ApplyAsync(
        Member member, ProjectKey project, string amount = "6000", int duration = 3, bool isTopUp = false,
        int? purpose = null)
    {
        var request = await DoAsync(new CreatePresentationRequest(project), member.Caller);
        return await DoAsync(new ApplyForLoan(new()
        {
            ProjectKey = project,
            Amount = Kes(amount),
            Duration = duration,
            RequestId = new(request.Id),
            Presentations = (await DoAsync(new CreateVCPresentation(request.Id), member.Caller)).Presentations,
            PayoutTo = gate.Node.FindOrganization(tenant)!.IsSandbox
                ? new(PaymentRail.Bank, "0110223344")
                : new(PaymentRail.MobileMoney, member.Phone),
            IsTopUp = isTopUp,
            Purpose = purpose,
        }), member.Caller);
    }

    /// <summary>The same loan, with no payout under way.</summary>
    public async Task<LoanKey> SignedAsync()
    {
        var payout = await WaitingPayoutAsync(await BorrowerAsync());
        return (await DoAsync(new FailPayment(payout.Key, "Not yet"))).Facts.LoanKey;
    }

    /// <summary>The same, paid out by hand.</summary>
    public async Task<LoanKey> LendAsync(Member member, ProjectKey? project = null, int? purpose = null)
    {
        var payout = await WaitingPayoutAsync(member, project, purpose: purpose);
        await DoAsync(new ConfirmDisbursement(payout.Key, Proof: $"t{Ids.NewRandom()[..8]}"), SecondAdmin);
        return payout.Facts.LoanKey;
    }

    public async Task<Member> RegisterAsync((Member Member, string Code) invited)
    {
        await DoAsync(new RegisterInvited(invited.Member.Phone, invited.Code, Pin), Caller.Public);
        return invited.Member;
    }

    public const string Criteria = """
        { "version": 1, "credentials": [{"id": "mem", "categories": ["community-membership"], "minIssuerLevel": "SELF"}],
          "rule": {"==": [{"var": "mem.standing"}, "GOOD"]} }
        """;
}

/// <summary>A borrower or an agent.</summary>
internal sealed record Member(string Phone, Caller Caller)
{
    public ActorId Id => Caller.User;
}

/// <summary>With this setting, lenders share the node's keys, as those from before release 1.4.0 do.</summary>
internal sealed record OlderOrganizations
{
    public static Task AddAsync(GrowrNode node, Organization organization)
    {
        node.Folder.Organizations.Add(organization);
        return node.OpenBooksAsync(organization.Id);
    }
}
