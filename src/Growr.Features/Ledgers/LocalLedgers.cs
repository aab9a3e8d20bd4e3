using System.Text.Json;
using Growr.Actors.Books;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Funding;
using Growr.Features.Investing;

namespace Growr.Features.Ledgers;

/// <summary>The ledgers at the lenders of this node: those of investors with an account here, and of guests.</summary>
internal sealed class LocalLedgers(
    GrowrNode node, IntentDesk desk, AccountKeys keys, FundedLoans loans, SharingHistory history, Outbox outbox)
{
    public async Task<InvestorLedger> OfAsync(TenantId tenant, ActorId investor, ProjectKey project)
    {
        var place = desk.Between(investor, tenant, project);
        var view = await node.Intents.Find(place);
        var (facts, lender) = (await FactsAsync(tenant, investor, project), node.FindOrganization(tenant)!);
        var name = PrivacyFilter.Clean((await node.Projects.Find(tenant, project))!.Offer.Name);
        var signed = view?.Intents.LastOrDefault(one => one.Contract?.Investor is not null);
        return new(project, name, lender.Name, Ledger.Of(facts))
        {
            IntentId = signed?.Id,
            LedgerId = signed?.Id ?? ProjectInvestor.WithoutContract(place),
            WithoutContract = signed is null
                ? new(investor, facts.Entries.LastOrDefault(entry => entry.SourceId is not null)?.SourceId)
                : null,
            InvestmentId = place.Key,
            IsSandbox = lender.IsSandbox,
        };
    }

    /// <summary>Checks and stores a line of the caller. A guest's own node has checked what it means.</summary>
    /// <param name="call">The investor's.</param>
    /// <param name="intentId">Any intent of theirs in the project, or the ID of its ledger.</param>
    /// <param name="signed">What a guest has sent; null for an investor with an account.</param>
    /// <param name="typed">Makes the line of an investor with an account.</param>
    public async Task<InvestorLedger> WriteAsync(
        Call call, IntentId intentId, StoredNote? signed, Func<LedgerFacts, LedgerLine> typed)
    {
        call.Needs(Scope.Own);
        var (place, project, hasIntent) = await PlaceAsync(call, intentId);
        var facts = await FactsAsync(place.Tenant, call.User, project);
        if (!hasIntent)
        {
            facts = facts with { SignedOn = facts.SignedOn ?? facts.Entries.Min(entry => (DateOnly?)entry.ValueDate) };
        }
        // A guest's node allows its tomorrow, and its clock can be ahead of ours.
        if (signed?.Line.FaultIn(facts.Currency, DateOnly.FromDateTime(node.Now.UtcDateTime).AddDays(2)) is { } fault)
            throw new RefusedError(fault);
        if ((signed?.Line ?? TypedLines.Checked(facts, typed(facts))) is { } line)
        {
            var box = desk.Sealed(place, JsonSerializer.Serialize(signed ?? new(line), PeerJson.WithoutNulls), Field);
            var note = new IntentCommands.NoteLine(
                place, call.Command, call.User, intentId, new(line.Id, line.Replaces, box))
            {
                WithoutContractIn = hasIntent ? null : project,
            };
            // The letter comes first, so that a crash repeats it and does not lose it.
            if (Disputes(facts with { Lines = [.. facts.Lines, line] }).Except(Disputes(facts)).Any()
                && await WouldTakeAsync(note))
                await outbox.TellAsync(Notice.EntryDisputed, null, place.Tenant, call.Command);
            await desk.SendAsync(note);
        }
        return await OfAsync(place.Tenant, call.User, project);

        static IEnumerable<LedgerWarning> Disputes(LedgerFacts facts) =>
            Ledger.Of(facts).Warnings.Where(one => one.Code == LedgerWarnings.Disputed);
    }

    /// <summary>What an investor has written about the intents in one place, oldest first.</summary>
    public List<StoredNote> NotesOf(EntityId place, IntentsView? view) =>
    [
        .. (view?.Lines ?? []).Select(line => JsonSerializer.Deserialize<StoredNote>(
            keys.Of(place.Tenant).OpenAlike(place.Key, Field, line.Box), PeerJson.Options)!),
    ];

    public static void Carry(Carrying carrying)
    {
        foreach (var (place, noted) in carrying.Data.Events<IntentEvents.LineNoted>())
            carrying.Text(place.Key, Field, noted.Line.Box);
    }

    /// <returns>Null before the investor's first entry.</returns>
    public async Task<Earned?> EarnedAsync(Call call, ProjectKey project, DateOnly day)
    {
        if (await call.FindAnyAccountAsync(project) is not var (tenant, account)
            || !EntriesOf(account, call.User).Exists(entry => entry.ValueDate <= day))
            return null;
        var (then, sums) = day < await node.TodayAsync(tenant)
            ? await history.AtEndOfAsync(tenant, account, day)
            : (account, await loans.SumsAsync(tenant, account));
        var share = new InvestorShare(
            then, CostDebt.PlanOf(then, RepaymentPlan.LastDay(then, sums.On), sums), call.User);
        return Earned.Of(EntriesOf(then, call.User), share.Of(line => line.Expected), share.Of(line => line.Lost));
    }

    /// <summary>
    /// The entries, and those that an earlier release has stated although they were refused. Without these, a fund's
    /// node of release 1.5.0 would find that the lender states less than before.
    /// </summary>
    public static List<StatedEntry> StatedTo(FundingView account, ActorId investor)
    {
        var refused = (account.Refused ?? []).Select(entry => entry.Row.Key).ToHashSet();
        return EntriesOf(account with { Rows = account.Rows.AddRange(account.Refused ?? []) }, investor).ConvertAll(
            entry => entry.Status == FundingRowStatus.Reverted
                ? entry with { WasRefused = refused.Contains(entry.Key) }
                : entry);
    }

    /// <summary>Money in another currency never counts, and would make a statement unreadable.</summary>
    public static List<StatedEntry> EntriesOf(FundingView account, ActorId investor) =>
    [
        .. from entry in InvestorEntries.Of(account, investor.Value)
           let row = entry.Row
           where row.Reverts is null && row.Amount.Currency == account.Currency
           select new StatedEntry(row.Key, row.PaymentType, row.Kind, entry.Status, row.Amount, row.ValueDate)
           {
               IntentId = Ids.IsValid(row.IntentId) ? new IntentId(row.IntentId!) : null,
               SourceId = Ids.IsValid(row.FundingId) ? row.FundingId : null,
               EarnsFrom = row.AssignedOn,
               Proof = row.Proof,
               WithheldTax = row.WithheldTax,
               Receipt = entry.Receipt,
           },
    ];

    /// <exception cref="RefusedError">NOT_FOUND: it is neither the caller's intent, nor their ledger with entries.
    /// </exception>
    private async Task<(EntityId Place, ProjectKey Project, bool HasIntent)> PlaceAsync(Call call, IntentId id)
    {
        if (!call.Caller.IsGuest && id == ProjectInvestor.WithoutContract(IntentGateway.IdOf(call.Tenant, id)))
            foreach (var (lender, project, _) in await Positions.EntriesAsync(call))
                if (node.Has(lender.Id) && desk.Between(call.User, lender.Id, project) is var own
                    && ProjectInvestor.WithoutContract(own) == id)
                    return (own, project, false);
        var (place, intent) = await desk.IntentAsync(call, id);
        return (place, intent.ProjectKey, true);
    }

    // A guest sends a refused line again every hour, which must not send a letter each time.
    private async Task<bool> WouldTakeAsync(IntentCommands.NoteLine note) =>
        (await node.Intents.Find(note.EntityId) ?? new([], 0)) is var view
        && new ProjectInvestor(note.EntityId, view.Intents, view.Version) { Lines = view.Lines ?? [] }
            .Decide(note, EventMeta.OfStep(note.EntityId, 0, node.Now)) is not Decision<IIntentEvent>.Refused;

    private async Task<LedgerFacts> FactsAsync(TenantId tenant, ActorId investor, ProjectKey project)
    {
        var place = desk.Between(investor, tenant, project);
        var (view, account) = (await node.Intents.Find(place), await node.Funding.Find(tenant, project));
        var intents = view?.Intents ?? [];
        var isFunded = intents.Any(one => one.Status == IntentStatus.Funded);
        var health = isFunded ? await ProjectHealth.OfAsync(node, tenant, account!) : null;
        return new(
            account?.Currency ?? (await node.Projects.Find(tenant, project))!.Offer.Amount.Currency,
            NotesOf(place, view).ConvertAll(note => note.Line), account is null ? [] : StatedTo(account, investor),
            await node.TodayAsync(tenant))
        {
            SignedOn = intents.SelectMany(one => one.Contracts).Min(one => one.Investor?.At) is { } first
                ? DateOnly.FromDateTime(first.UtcDateTime)
                : null,
            IsFunded = isFunded,
            Promises =
            [
                .. from intent in intents
                   where intent.Contract?.Commitment.Terms is not null
                   let signed = intent.Contract!.Commitment
                   from source in account?.Sources.Where(one => one.Source.Id == signed.SourceId) ?? []
                   select (intent.Id, new SeniorPromise(signed.Terms!, source.Source.InterestRate)),
            ],
            LimitsBounces = intents.Select(intent => intent.Contract?.Commitment)
                .LastOrDefault(signed => signed?.Terms is not null)?.HasRevisedTerms() == true,
            Terms = health?.Terms,
            Health = health?.Terms is null ? null : health.Stated(),
            AtRiskPercent = health?.AtRiskPercent,
            WaivedUntil = account?.Senior?.Waivers.Where(waiver => intents.Any(one => one.Id.Value == waiver.IntentId))
                .Max(waiver => (DateOnly?)waiver.Until),
        };
    }

    private const string Field = "line";
}

/// <summary>A line as the lender keeps it, with the call that a guest has signed.</summary>
internal sealed record StoredNote(LedgerLine Line, string? Call = null)
{
    public override string ToString() => $"note {Line.Id}";
}
