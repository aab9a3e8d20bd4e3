using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Investing;
using Growr.Features.Ledgers;
using Growr.Features.Network;
using Growr.Features.Network.Following;
using Growr.Features.Network.Remote;
using Growr.Features.Network.Watching;
using Growr.Features.Network.Witnessing;
using Growr.Features.Newcomers;
using Growr.Features.Tenancy;
using Growr.Host.Cli;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Demo.Network;

/// <summary>
/// A fund finds two lenders through a mirror. It invests in one, which misses a due day, is stopped, and repays. The
/// other hides its arrears in a second set of books, and is caught. A borrower brings her record from one to the other.
/// The nodes know of each other only what travels over their connections.
/// </summary>
internal sealed class NetworkStory(
    DemoNode honest, DemoNode cheating, DemoNode fund, DemoNode mirror, Output print, CancellationToken stop)
{
    private const int TriesMax = 10;

    // The story makes every visit that it needs. Rounds in real time would give a slower machine more work.
    private static readonly NetworkSettings Usual = new("demo") { VisitEvery = TimeSpan.FromDays(1) };

    // Visitors also meet a lender that began a year before the story.
    private static readonly DateTimeOffset YearBefore = new(2025, 1, 3, 9, 0, 0, TimeSpan.Zero);

    private readonly DemoClock _clock = new(YearBefore);
    private NetworkSettings _ofLenders = Usual;
    private NetworkSettings _ofFund = Usual;
    private DemoLender _lender = null!, _cheat = null!;
    private BorrowerStory _borrower = null!;
    private Caller _investor = null!, _colleague = null!;
    private RemoteInvestor _remote = null!;

    /// <summary>True to play the <see cref="LivingOffice"/> too, which only visitors would see.</summary>
    public bool HasVisitors { get; init; }

    /// <summary>Null without <see cref="HasVisitors"/>.</summary>
    public LivingOffice? Office { get; private set; }

    /// <summary>The borrower of the story, at the honest lender.</summary>
    public Caller Borrower => _borrower.Member;

    /// <summary>As the fund's node last showed it.</summary>
    public RemoteIntentView Investment { get; private set; } = null!;

    public IReadOnlyList<DemoLender> Lenders => [_lender, _cheat];

    /// <summary>The first yield is due after a month, and the rest a month after the last instalment.</summary>
    private SeniorTerms Terms => new(
        [
            new(DueDays().First().AddDays(1), RateE4.Zero),
            .. KeptDays.Select(day => new SeniorDay(day, RateE4.Zero)),
            new(DueDays().Last().AddMonths(1), RateE4.OneHundredPercent),
        ],
        CureDays: 10, AtRiskMax: RateE4.FromPercent(10), CoverMin: RateE4.FromPercent(110));

    /// <summary>Further days on which yield is due, and paid. Only visitors see the lender's record of them.</summary>
    private IEnumerable<DateOnly> KeptDays => HasVisitors ? DueDays().Skip(1).SkipLast(1) : [];

    private static DateOnly FirstDay => DateOnly.FromDateTime(DemoCommand.FirstMorning.UtcDateTime);

    private DemoNode[] Nodes => [fund, honest, cheating, mirror];

    private string SecretCopy => cheating.Folder + "-copy";

    public async Task TellAsync()
    {
        if (!HasVisitors) _clock.GoTo(FirstDay);
        await StartMirrorAsync(Usual);
        stop.ThrowIfCancellationRequested();
        await honest.StartAsync(_clock, _ofLenders);
        var older = HasVisitors ? await PlayYearBeforeAsync() : null;
        await MeetAsync();
        await InvestAsync();
        if (older is not null) Office = await LivingOffice.OpenAsync(_lender, _remote, older, DueDays().Last());
        await RepayAsync();
        // The lenders are strangers so far, and a node forgets a stranger whose manifest has expired.
        foreach (var lender in Lenders) await lender.Node.ReadDirectoryAsync(mirror);
        var offers = await UntilAsync(BorrowerStory.Search, found => found.Count(IsOfStory) == 2, honest, cheating);
        await _borrower.MoveAsync([.. offers.Where(IsOfStory)]);
        await CatchAsync();

        bool IsOfStory(LoanOffer offer) => IsLender(offer.OrganizationDid);
    }

    /// <summary>Starts the nodes again with short rounds, so that a visitor's changes soon reach the others.</summary>
    public async Task BeginRoundsAsync()
    {
        // The fund's pages show its business date, which the story has left on the first day.
        await new EndOfDay(fund.Gate.Node, _investor.Tenant).CloseAsync(_clock.Today.AddDays(-1));
        // A node shows scores only if it trusts a witness.
        await honest.DoAsync(await honest.OperatorAsync(), new SetNodeTrust(mirror.Did, NodeTrust.Trusted));
        foreach (var node in Nodes) await node.StopAsync();
        await StartMirrorAsync(Usual with { VisitEvery = TimeSpan.FromSeconds(1) });
        honest.HasDomain = HasVisitors;
        foreach (var lender in Lenders) await lender.StartAgainAsync(_clock, _ofLenders);
        await fund.StartAsync(_clock, _ofFund);
        await WitnessAsync();
        foreach (var reader in (DemoNode[])[mirror, fund]) await reader.CheckDomainAsync(honest);
    }

    private bool IsLender(string? did) => Lenders.Any(lender => lender.Did == did);

    private async Task StartMirrorAsync(NetworkSettings network)
    {
        await mirror.StartAsync(_clock, network with { IsMirror = true, Trusted = [honest.Did, cheating.Did] });
        var joined = network with { Join = [new("127.0.0.1", mirror.Gate.Node.Endpoint.Port)] };
        _ofLenders = joined with { Witnesses = [mirror.Did] };
        _ofFund = joined with { Trusted = [mirror.Did] };
    }

    /// <summary>A lender on the honest node collects one round of loans, and the mirror witnesses each month.</summary>
    private async Task<Neighbour> PlayYearBeforeAsync()
    {
        var older = await Neighbour.OpenAsync(NeighbourPlan.Tailors, honest.Gate.Node, _clock);
        await older.LendAsync();
        Say($"{older.Plan.Name} lends for a year, and a mirror witnesses its books each month.");
        for (var month = 0; month < Neighbour.LoanMonths; month++)
        {
            stop.ThrowIfCancellationRequested();
            await older.Stage.TurnToAsync(_clock.Today.AddMonths(1));
            await older.CollectAsync();
            await older.Stage.Books.CaughtUpAsync();
            foreach (var node in (DemoNode[])[honest, mirror]) await node.RenewManifestAsync();
            await honest.Gate.Node.IdleAsync().WaitAsync(stop);
            // This first visit tells the mirror of the lender, and the second fetches what it has signed.
            await CollectCosignaturesAsync();
            await mirror.VisitAsync(honest);
            await CollectCosignaturesAsync();
        }
        await older.Stage.TurnToAsync(FirstDay);
        return older;
    }

    private async Task MeetAsync()
    {
        var goats = Story.Offer(_clock.Today) with { IsOpenToNewcomers = false };
        _lender = await DemoLender.OpenAsync(honest, _clock, DemoProfiles.Ahero, goats, capital: 50_000);
        await _lender.Stage.DoAsync(_lender.Stage.Admin, new SetSeniorTerms(_lender.Project, Terms));

        stop.ThrowIfCancellationRequested();
        await cheating.StartAsync(_clock, network: null);
        var stalls = goats with
        {
            Name = "Stock for market stalls",
            Description = "Goods to sell, for members with a stall at the market.",
            Impact = goats.Impact! with { Sector = "Trade" },
        };
        _cheat = await DemoLender.OpenAsync(cheating, _clock, DemoProfiles.Bondo, stalls, capital: 150_000);
        stop.ThrowIfCancellationRequested();
        await _cheat.LendAsync();
        stop.ThrowIfCancellationRequested();
        _borrower = new(_cheat, _lender, Say);
        await _borrower.BeginAsync();
        await cheating.StopAsync();
        Copy(new DirectoryInfo(cheating.Folder), SecretCopy);
        await _cheat.StartAgainAsync(_clock, _ofLenders);
        Say($"{honest.Name} and {cheating.Name} each publish two projects. A mirror keeps their books.");

        await fund.StartAsync(_clock, _ofFund);
        var founded = await fund.DoAsync(await fund.OperatorAsync(), new CreateOrganization(new()
        {
            Name = fund.Name,
            LegalName = "Heron Capital B.V.",
            Kind = OrganizationKind.Investor,
            Country = "NL",
            TimeZone = "UTC",
            Currency = Shillings.Of(0).Currency,
            ApprovalPolicy = ApprovalPolicy.Strict,
        }));
        _investor = await fund.InviteAsync("Ines Weber", founded.Id);
        _colleague = await fund.InviteAsync("Tom de Vries", founded.Id);
        _remote = new(this, fund, honest, [_investor, _colleague]);
        await UntilAsync(new ListNetworkProjects(),
            found => found.Edges.Count(edge => IsLender(edge.Node.OrganizationDid)) == 4, mirror, honest, cheating);
        Say($"{fund.Name} starts a node, names only the mirror, and finds their projects.");
    }

    private async Task InvestAsync()
    {
        var (office, amount) = (_lender.Stage, Shillings.Of(100_000));
        await StepAsync(new RequestRemoteInvitation(_lender.Did, _lender.Project, "We lend to dairy farmers.", amount));
        await ReachAsync(IntentStatus.Requested);
        var intent = Investment.IntentId!.Value;
        await office.DoAsync(office.Admin, new ApproveInvestor(intent));
        await ReachAsync(IntentStatus.Invited);
        await StepAsync(new AcceptRemoteInvitation(Investment.Id,
            new() { Amount = amount, SourceId = DemoLender.SeniorSource, InvestorAddress = "0110 2233 4455" }));
        await ReachAsync(IntentStatus.Confirmed);
        Say($"The fund offers {honest.Name} {amount}, is invited, and gets the contract.");

        await honest.StopAsync();
        var signing = new SignRemoteContract(Investment.Id, Investment.ContractHash!, fund.Password);
        await fund.DoAsync(_colleague, signing);
        await StepAsync(signing);
        Say("The lender is offline. Two admins sign with the fund's own key, and its node keeps the step.");
        await _lender.StartAgainAsync(_clock, _ofLenders);
        await ReachAsync(IntentStatus.Signed);
        Say("The lender is back, at another address. The signature arrives.");

        await office.DoAsync(office.Treasurer, new CountersignContract(intent, Investment.ContractHash!));
        await _lender.BookAsync(DemoLender.SeniorSource, amount, intent);
        await ReachAsync(IntentStatus.Funded);
        await _lender.LendAsync();
        Say($"The fund pays, and holds a signed receipt. {_lender.Loans} members borrow.");
    }

    private async Task RepayAsync()
    {
        await _lender.Stage.Books.CaughtUpAsync();
        await WitnessAsync();
        await CollectCosignaturesAsync();
        foreach (var (month, day) in DueDays().Index())
        {
            if (Office is not null) await Office.MeetBeforeAsync(day);
            // The first cosignature of a month counts, so it must not be left to a round in the middle of the day.
            _clock.GoTo(day);
            await WitnessAsync();
            await _lender.CollectAsync(day, _lender.Loans);
            await _cheat.CollectAsync(day, month == 0 ? _cheat.Loans : 2);
            await _borrower.RepayAsync();
            await WitnessAsync();
            await CollectCosignaturesAsync();
            await UntilAsync(new ListRemoteLoans(Investment.Id),
                loans => loans.Edges.Sum(loan => loan.Node.Repaid.MinorUnits) == _lender.Collected.MinorUnits, honest);
            Say($"Instalment {month + 1}. The fund sees each loan, without names: {_lender.Collected} is repaid.");
            if (month == 0) await MissAsync(Terms.Days[0].On);
            else if (KeptDays.Contains(day)) await PayYieldAsync();
        }
        await _lender.PayBackAsync(Investment.IntentId!.Value, FundingKind.Principal, FundingKind.Yield);
        await ReachAsync(IntentStatus.Settled);
        await ConfirmAsync();
        Say($"The fund gets back {Investment.RepaidPrincipal}, and {Investment.RepaidYield} of yield.");
        if (Office is null) return;
        await Office.Neighbours.CatchUpAsync();
        await _remote.HearOfAsync(_clock.Today);
        await WarnAsync();
        Say($"The fund also invests in two lenders that share the node of {honest.Name}. One of them is late.");
    }

    private async Task MissAsync(DateOnly dueOn)
    {
        await TurnAsync(dueOn.AddDays(1), HealthState.Curing);
        Say($"The lender has missed a due date. The fund's node warns that {Investment.Ledger.Overdue} is overdue.");
        await TurnAsync(dueOn.AddDays(Terms.CureDays + 1), HealthState.Stopped);
        Say($"The cure period of {Terms.CureDays} days is over. The lender's node approves no more loans.");
        await _lender.PayBackAsync(Investment.IntentId!.Value, FundingKind.Yield);
        await TurnAsync(_clock.Today.AddDays(1), HealthState.Good);
        await ConfirmAsync();
        Say("The lender has paid, and the fund confirms it. The stop is lifted.");

        async Task TurnAsync(DateOnly day, HealthState state)
        {
            if (Office is not null) await Office.MeetBeforeAsync(day);
            await _lender.Stage.TurnToAsync(day);
            Investment = await UntilAsync(new FindRemoteIntent(Investment.Id),
                now => now.Kept!.Health!.State == state && now.Health!.State == state, honest);
            await WarnAsync();
        }
    }

    private async Task PayYieldAsync()
    {
        await _lender.PayBackAsync(Investment.IntentId!.Value, FundingKind.Yield);
        Investment = await UntilAsync(new FindRemoteIntent(Investment.Id), now => now.Ledger.Stated.IsPositive, honest);
        await ConfirmAsync();
    }

    /// <summary>Looks for warnings, as the fund's node would within an hour.</summary>
    private Task WarnAsync() => fund.Gate.Get<WarningJob>().RunNowAsync(MembershipRules.Node);

    private async Task ConfirmAsync()
    {
        foreach (var refund in Investment.Ledger.Items.Where(item => item.State == ItemState.Stated))
            await StepAsync(new ConfirmRemoteRefund(Investment.Id, refund.Amount, refund.On, refund.FundingKey));
    }

    private async Task CatchAsync()
    {
        await fund.AskWitnessAsync(mirror, Lenders.Select(lender => lender.Did), stop);
        await cheating.StopAsync();
        Directory.Delete(cheating.Folder, recursive: true);
        Copy(new DirectoryInfo(SecretCopy), cheating.Folder);
        await _cheat.StartAgainAsync(new DemoClock(DemoCommand.FirstMorning), network: null);
        foreach (var day in DueDays())
        {
            await _cheat.CollectAsync(day, _cheat.Loans);
            await _borrower.RepayAsync();
        }
        await cheating.StopAsync();
        _clock.Advance(TimeSpan.FromHours(1));
        Say($"At {cheating.Name} most borrowers are late. It signs a second set of books, in which all have paid.");

        // Its own node notices too, and would tell the reader of the demo to restore a backup.
        cheating.IsSilent = true;
        await _cheat.StartAgainAsync(_clock, _ofLenders);
        await UntilAsync(
            new GetReputation(_cheat.Did), record => record!.Warnings.Contains(LenderWarning.Conflict), cheating);
        Say("Its own signatures prove the two histories. The fund's node marks it, and leaves it out of all sums.");
    }

    /// <summary>Does the work of a round: news goes from the lenders to the mirror, and on to the fund.</summary>
    private async Task WitnessAsync()
    {
        foreach (var node in Nodes) await node.RenewManifestAsync();
        await IdleAsync();
        foreach (var lender in Lenders) await mirror.VisitAsync(lender.Node);
        await fund.VisitAsync(mirror);
        foreach (var lender in Lenders) await fund.VisitAsync(lender.Node);
    }

    /// <summary>Only its own marketplace needs the months that the mirror has witnessed for the honest node.</summary>
    private Task CollectCosignaturesAsync() =>
        HasVisitors ? honest.Gate.Get<Keeping>().VisitNowAsync(mirror.Did, stop) : Task.CompletedTask;

    private async Task StepAsync(Command<RemoteIntentView> step) => Investment = await fund.DoAsync(_investor, step);

    private async Task ReachAsync(IntentStatus status) => Investment = await UntilAsync(
        new FindRemoteIntent(Investment.Id), now => now.Status == status && now.WaitingStep is null, honest);

    /// <summary>Asks the fund's node until it has heard something.</summary>
    public async Task<T> UntilAsync<T>(Query<T> query, Func<T, bool> isSo, params DemoNode[] visited)
    {
        // Tries are counted and not timed, so a slow machine gets as many as a fast one.
        for (var tries = 0; tries < TriesMax; tries++)
        {
            await IdleAsync();
            foreach (var node in visited) await fund.VisitAsync(node);
            if (await fund.Gate.AskAsync(_investor, query, stop) is var answer && isSo(answer)) return answer;
            await WitnessAsync();
        }
        throw new InvalidOperationException($"The story went wrong: {query} did not give what was expected.");
    }

    private async Task IdleAsync()
    {
        foreach (var node in Nodes) await node.Gate.Node.IdleAsync().WaitAsync(stop);
    }

    private static IEnumerable<DateOnly> DueDays() => Enumerable.Range(1, DemoLender.Months).Select(FirstDay.AddMonths);

    private static void Copy(DirectoryInfo from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (var file in from.GetFiles()) file.CopyTo(Path.Combine(to, file.Name));
        foreach (var folder in from.GetDirectories()) Copy(folder, Path.Combine(to, folder.Name));
    }

    private void Say(string line)
    {
        stop.ThrowIfCancellationRequested();
        print.Progress($"{_clock.Today:yyyy-MM-dd}  {line}");
    }
}
