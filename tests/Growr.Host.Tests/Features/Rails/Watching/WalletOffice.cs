using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Origination;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Rails;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Rails.Watching;

/// <summary>An organization for tests of any watched rail. Many can share a node.</summary>
internal sealed record WalletOffice(Lender Lender, Currency Currency)
{
    public const string Password = "nine goats under the tree";

    private static int _founded;

    public ProjectKey Project { get; init; }

    public bool AddsChecksums { get; init; } = true;

    public Gate Gate => Lender.Gate;

    public TenantId Tenant => Lender.Tenant;

    /// <summary>With a public project that has 50,000,000 of its own.</summary>
    public static async Task<WalletOffice> FoundAsync(Gate gate, string currency = "SAT") =>
        await new WalletOffice(await Lender.FoundAsync(gate, number: Interlocked.Increment(ref _founded)), null!)
            .WithProjectAsync(currency);

    /// <summary>A cheaper one, whose only project is private and in SAT.</summary>
    public static async Task<WalletOffice> FoundSmallAsync(Gate gate)
    {
        var lender = await Lender.FoundAsync(gate, number: Interlocked.Increment(ref _founded), hasProject: false);
        return await new WalletOffice(lender, null!).WithProjectAsync(isPublic: false);
    }

    /// <summary>Whole units of the project's currency.</summary>
    public Money Of(long units) => new(units * Currency.MinorUnitsPerUnit, Currency);

    /// <summary>The same organization with another project.</summary>
    public async Task<WalletOffice> WithProjectAsync(
        string currency = "SAT", long funds = 50_000_000, bool isPublic = true, int openLoans = 1)
    {
        var (office, today) = (this with { Currency = Currency.Parse(currency) }, await TodayAsync());
        var project = await DoAsync(new CreateProject(new()
        {
            Name = $"Solar pumps {Ids.NewRandom()[..4]}",
            IsPublic = isPublic,
            StartDate = today,
            EndDate = today.AddYears(9),
            Amount = office.Of(500_000_000),
            EligibilityCriteria = Lender.Criteria,
            LoanMinDuration = 3,
            LoanMaxDuration = 12,
            LoanMinAmount = office.Of(100),
            LoanMaxAmount = office.Of(20_000_000),
            OpenLoansPerBorrowerMax = openLoans,
            ApprovalMode = ApprovalMode.Auto,
            LoanTerms = new() { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(18) },
        }));
        office = office with { Project = project.Key };
        var own = await office.SourceAsync(FundingNetwork.Bank, currency);
        await DoAsync(new ActivateProject(project.Key));
        await DoAsync(new Fund(project.Key,
            new() { SourceId = own, Amount = office.Of(funds), Proof = $"BK{own[^6..]}", ValueDate = today }));
        return office;
    }

    public Task<T> DoAsync<T>(Command<T> command, Caller? by = null) => Lender.DoAsync(command, by);

    public Task<FundingRowView> PostAsync(Refund refund) => Lender.PostAsync(refund);

    public Task<FundingRowView> PostAsync(RevertFunding reversal) => Lender.PostAsync(reversal);

    public Task<T> AskAsync<T>(Query<T> query, Caller? by = null) => Lender.AskAsync(query, by);

    public Task<DateOnly> TodayAsync() => Gate.Get<RailReports>().TodayAsync(Tenant);

    /// <summary>Both admins connect a wallet. The second one takes its first addresses from the rail.</summary>
    public async Task<RailView> ConnectAsync(
        string provider, Dictionary<string, string> settings, bool? usedBefore = null)
    {
        var proposed = await DoAsync(new ConnectRail(
            provider, null, [.. settings.Select(one => new RailSetting(one.Key, one.Value))], UsedBefore: usedBefore));
        var kind = Gate.Get<Wallets>().Named(provider)!;
        return await DoAsync(new ConfirmRail(
            provider, proposed.Wallet!.Proposal!.Id, await FirstAsync(Branch.Capital), await FirstAsync(Branch.Loans)),
            Lender.SecondAdmin);

        async Task<string?> FirstAsync(Branch branch) =>
            kind.HasInvoices ? null : await kind.Open(new(Tenant, kind, 1, settings)).AddressAsync(branch, 0, default);
    }

    public async Task<RailView> RailAsync(string provider) =>
        (await AskAsync(new ListRails())).Single(one => one.Provider == provider);

    /// <summary>Reads the rails now, and books what has come.</summary>
    public Task PollAsync(string? provider = null) =>
        Gate.Get<WalletWatcher>().PollAsync(Tenant, provider).WaitAsync(TimeSpan.FromSeconds(90));

    /// <summary>All watched money of the organization after a poll, newest first.</summary>
    public async Task<List<ArrivedMoney>> PaymentsAsync()
    {
        await PollAsync();
        return [.. (await AskAsync(new GetPayments { First = 100 })).Edges.Select(edge => edge.Node)];
    }

    public async Task<FundingView> AccountAsync() => (await Gate.Node.Funding.Find(Tenant, Project))!;

    /// <summary>A junior source; without an address it needs a wallet.</summary>
    public async Task<string> SourceAsync(FundingNetwork network, string token = "BTC", string? address = null)
    {
        var id = $"{network}-{Ids.NewRandom()[..6]}";
        await DoAsync(new AddProjectFunding(Project, new()
        {
            Id = id,
            Type = network == FundingNetwork.Bank ? FundingType.Bank : FundingType.Onchain,
            NetworkName = network,
            TokenName = token,
            Tranche = Tranche.Junior,
            FundingMinAmount = Of(10),
            FundingMaxAmount = Of(500_000_000),
            FundingAddress = Shown(address),
        }));
        return id;
    }

    /// <summary>A new investor with a contract that both have signed.</summary>
    public async Task<(IntentId Id, Caller Investor)> IntentAsync(
        string source, long amount, string repaidTo, int? textVersion = null)
    {
        var (id, hash, investor) = await SignedByInvestorAsync(source, amount, repaidTo, textVersion);
        await DoAsync(new CountersignContract(id, hash), Lender.SecondAdmin);
        return (id, investor);
    }

    public async Task<(IntentId Id, string Hash, Caller Investor)> SignedByInvestorAsync(
        string source, long amount, string repaidTo, int? textVersion = null)
    {
        var email = $"{Ids.NewRandom()}@funds.example";
        var invited = await DoAsync(new InviteInvestor(Project, Email: email, Name: "Ines Weber"));
        await DoAsync(new RegisterInvited(email, invited.Otp!, Password), Caller.Public);
        var investor = new Caller(Role.Investor, invited.Intent.InvestorId, MembershipRules.Node, "test");
        var contract = await DoAsync(new AcceptInvitation(
            invited.Intent.Id, new() { Amount = Of(amount), SourceId = source, InvestorAddress = Shown(repaidTo)! }),
            investor);
        if (textVersion is not null)
            await RelabelAsync(invited.Intent.Id, textVersion);
        await DoAsync(new SignContract(invited.Intent.Id, contract.Hash, Password), investor);
        return (invited.Intent.Id, contract.Hash, investor);
    }

    /// <summary>A signed loan, by default of a new borrower, with no payout under way.</summary>
    public async Task<(LoanKey Key, Member Borrower)> SignedAsync(
        long amount = 600_000, PayoutTo? to = null, Member? borrower = null, bool isTopUp = false)
    {
        var member = borrower ?? await Lender.BorrowerAsync();
        var request = await DoAsync(new CreatePresentationRequest(Project), member.Caller);
        var loan = await DoAsync(new ApplyForLoan(new()
        {
            ProjectKey = Project,
            Amount = Of(amount),
            Duration = 3,
            RequestId = new(request.Id),
            Presentations = (await DoAsync(new CreateVCPresentation(request.Id), member.Caller)).Presentations,
            PayoutTo = to is null ? new(PaymentRail.MobileMoney, member.Phone) : to with { Target = Shown(to.Target) },
            IsTopUp = isTopUp,
        }), member.Caller);
        var agreement = await AskAsync(new GetLoanAgreement(loan.Key), member.Caller);
        await DoAsync(new SignLoan(loan.Key, agreement!.Hash, Lender.Pin), member.Caller);
        return (loan.Key, member);
    }

    /// <summary>The same, paid out by hand.</summary>
    public async Task<(LoanKey Key, Member Borrower)> LoanAsync(long amount = 600_000, Member? borrower = null)
    {
        var loan = await SignedAsync(amount, borrower: borrower);
        var payout = await DoAsync(new AddDisbursement(loan.Key));
        await DoAsync(new ConfirmDisbursement(payout.Key, Proof: $"t{Ids.NewRandom()[..8]}"), Lender.SecondAdmin);
        return loan;
    }

    public async Task<PayToView> PayToAsync(string provider, LoanKey loan, long amount, string? token = null) =>
        (await DoAsync(new AnnouncePayment(loan, Of(amount), Provider: provider, Token: token))).PayTo!;

    /// <summary>The sum of a loan's repayments that count.</summary>
    public async Task<Money> RepaidAsync(LoanKey loan) => (await Lender.LoanAsync(loan)).Payments
        .Where(one => !one.IsReversed).Aggregate(Of(0), (sum, one) => sum + one.Amount);

    // Rails report a Rootstock address in lower case, and wallets show it with its checksum.
    private string? Shown(string? address) => AddsChecksums && address is ['0', 'x', ..] and { Length: 42 }
        ? RootstockAddress.WithChecksum(address, chain: null)
        : address;

    // The contract counts as one with the text of an older release.
    private async Task RelabelAsync(IntentId id, int? textVersion)
    {
        var intent = (await Gate.Node.Intents.Find(Tenant, id))!;
        var terms = intent.Contract!.Commitment with { TextVersion = textVersion };
        var source = (await AccountAsync()).Sources.Single(one => one.Source.Id == terms.SourceId).Source;
        Assert.IsType<Replies.Done>(await Gate.Node.Intents.Send(new IntentCommands.AcceptInvitation(
            IntentGateway.IdOf(Tenant, id), new("relabel"), intent.Investor, id, terms, source)));
    }
}
