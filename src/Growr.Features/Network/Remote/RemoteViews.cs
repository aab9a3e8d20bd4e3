using System.Text.Json;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Marketplace.Remote;
using Growr.Features.Network.Following;
using Growr.Features.Network.Watching;
using Growr.Features.Rails.Paying;
using Growr.Features.Rails.Providers.Lightning;
using Growr.Features.Rails.Watching;
using Growr.Features.Rates;

namespace Growr.Features.Network.Remote;

/// <summary>Shows an investment to its investor, with the warnings that it has earned.</summary>
internal sealed class RemoteViews(
    RemoteIntents intents, RemotePapers papers, MetLenders lenders, LenderCalls calls, FollowedBooks books,
    LightningSettings lightning, Explorers explorers, PriceCache prices, TimeProvider clock, RemoteLines lines,
    OwnNetwork network, Lenders watched, FundProposals proposals, PostedRates posted, SentDetails sent)
{
    public const string PoorRate = "POOR_RATE", UncheckedRate = "UNCHECKED_RATE";

    public async Task<RemoteIntentView> OfAsync(RemoteDeal deal)
    {
        var (state, lender) = (deal.State, deal.Lender);
        var text = await papers.TextAsync(deal, state.Kept?.Digest);
        var kept = text is null ? null : Statement.ReadStored(text);
        var place = await PlaceAsync(deal, kept?.Current());
        var latest = state.IsBehind ? await papers.StatementAsync(deal, state.Latest) : kept;
        var facts = await lines.FactsAsync(deal, kept, latest);
        var ledger = Ledger.Of(facts);
        var unsent = latest is null ? [] : await sent.WarningsAsync(deal, latest);
        var warnings = (await WarningsAsync(deal, kept, place)).Union(unsent)
            .Union(ledger.Warnings.Select(one => one.Code))
            .Union(ledger.IsOut || state.Binds ? await PublicWarningsAsync(deal) : []).ToList();
        var mayPay = state.Step is null && kept?.Current() is not { Status: IntentStatus.Signed, Countersigned: false }
            && !warnings.Exists(code => code is "CONFLICT" or "OTHER_HOST" or "BLOCKED" or "BEHIND" or "OTHER_TERMS");
        return new(
            deal.Id, lender.Did, lender.Manifest.Name, deal.NodeDid, lender.Node.Domain, deal.ProjectKey,
            kept?.ProjectName ?? deal.Row.Project, calls.KeyOf(deal.Investor, lender.Did).Did())
        {
            WaitingStep = state.Step?.Action,
            Refusal = state.Refusal is { } box ? intents.Open<Refusal>(deal.Id, box) : null,
            Proposal = await proposals.FindAsync(deal),
            InvestorAddress = intents.AcceptedAccount(deal)
                ?? (kept?.Current().InvestorAddress is { } stated ? TypedText.OneLine(stated) : null),
            ContractHash = deal.ContractHash,
            Statement = text,
            Warnings = [.. warnings],
            PayTo = mayPay && place.To is { } to ? new(to.NetworkName, to.TokenName, to.Bank, to.Address) : null,
            Progress = ProgressOf(kept, warnings.Contains(PoorRate) ? place with { Quote = null } : place, mayPay),
            PublicProfile = lender.Manifest.Profile,
            HostChangedAt = lender.Hosts.ChangedAt,
            HeardAt = deal.Row.HeardAt,
            Currency = Currency.Parse(deal.Row.Currency),
            Kept = kept,
            Latest = latest,
            Ledger = ledger,
            Terms = state.PromiseOf(state.Latest?.Intent.Id)?.Terms ?? ledger.Health?.Terms,
            YearlyRate = state.PromiseOf(state.Latest?.Intent.Id)?.Rate,
            Health = RemoteHoldings.HealthOf(facts, ledger, kept),
        };
    }

    private async Task<CheckedPlace> PlaceAsync(RemoteDeal deal, StatedIntent? intent)
    {
        var contract = new ContractText((await papers.ContractAsync(deal, intent?.ContractHash))?.Content ?? []);
        if (intent is not { Status: IntentStatus.Signed or IntentStatus.Funded, PayTo: { } to })
            return new(contract.IsWatched);
        return !contract.Names(to) ? new(IsInContract: false, IsForeign: true) : new(contract.IsWatched, To: to,
            Quote: intent.Quote is { } quote ? QuoteCheck.Read(quote, to, lightning.Network ?? "main") : null);
    }

    private FundingProgress? ProgressOf(Statement? kept, CheckedPlace place, bool mayPay)
    {
        if (place.To is not { } to || kept!.Current().Payments is not { } payments)
            return null;
        var left = mayPay && kept!.Unpaid() is { IsPositive: true } unpaid ? unpaid : Money.Zero(kept!.Currency);
        var holds = place.Quote is { } quote && quote.Amount <= left && clock.GetUtcNow() < quote.PayTo.Until;
        return new(left, holds ? place.Quote : null, [.. payments.Take(Paging.SizeDefault).Select(Shown)]);

        // Only a verified receipt shows that a payment counts.
        SeenPayment Shown(StatedPayment one)
        {
            var entry = kept!.Entries.FirstOrDefault(entry =>
                entry is { Status: FundingRowStatus.Confirmed, Receipt: not null }
                && Reference.Canonical(entry.Proof ?? "") == Reference.Canonical(one.Proof));
            var state = entry is not null ? SeenState.Counted : one.State == SeenState.Counted ? SeenState.Seen
                : one.State;
            return new(one.Token, state, one.Confirmations, one.ConfirmationsNeeded)
            {
                Amount = entry?.Amount,
                FundingKey = entry?.Key,
                Proof = one.Proof,
                ProofUrl = explorers.UrlOf($"{to.NetworkName}".ToUpperInvariant(), one.Proof),
            };
        }
    }

    private async Task<IEnumerable<string>> WarningsAsync(RemoteDeal deal, Statement? kept, CheckedPlace place)
    {
        var isPoor = await HasPoorRateAsync(place.Quote);
        (string Code, bool Applies)[] all =
        [
            ("CONFLICT", deal.Lender.IsInConflict),
            ("OTHER_HOST", deal.Lender.Hosts.IsDisputed),
            ("BLOCKED", deal.Lender.Node.Trust == NodeTrust.Blocked),
            ("BEHIND", deal.State.IsBehind),
            ("PAY_TO_CHANGED", deal.State.HasChangedPayTo && !place.IsInContract),
            ("OTHER_TERMS", deal.State.HasOtherTerms || place.IsForeign
                || (kept is not null && (kept.ExceedsContract() || await ClaimsSignatureAsync(deal, kept)
                    || await MisstatesDaysAsync(deal, kept)))),
            ("BAD_ANSWER", (await lenders.FindAsync(deal.OrganizationDid, deal.Investor))!.HasBadAnswer
                || (place is { To: not null, Quote: null } && kept!.Current().Quote is not null)),
            ("MANY_PROJECTS", deal.Status is IntentStatus.Requested or IntentStatus.Invited
                && await intents.HasManyAsync(deal)),
            (PoorRate, isPoor == true),
            (UncheckedRate, isPoor is null),
            ("WORSE_RATE", place.IsInContract && await posted.AreWorseAsync(deal, kept!)),
        ];
        return all.Where(one => one.Applies).Select(one => one.Code).Concat(
            deal.State.Kept is { IsFunded: true } ? await books.WarningsAsync(deal.Lender.Did, deal.ProjectKey) : []);
    }

    private async Task<IEnumerable<string>> PublicWarningsAsync(RemoteDeal deal) =>
        from lender in network.IsOn ? await watched.AllAsync(deal.OrganizationDid) : []
        from warning in lender.Facts.Warnings(clock.GetUtcNow())
        select JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{warning}");

    /// <returns>Null if there is a rate to check, and no price to check it with.</returns>
    private async Task<bool?> HasPoorRateAsync(PayQuote? quote)
    {
        if (quote?.PayTo is not { Rate: { } rate } to || !(clock.GetUtcNow() < to.Until))
            return false;
        var own = await prices.RatesAsync(to.Token, quote.Amount.Currency);
        return RateRules.IsPoor(ExchangeRate.PriceOf(rate), own, clock.GetUtcNow());
    }

    /// <summary>
    /// Whether the lender calls a contract signed that the investor has not signed. A restored node may have forgotten
    /// the step, and then finds the signature on the contract.
    /// </summary>
    private async Task<bool> ClaimsSignatureAsync(RemoteDeal deal, Statement kept) =>
        kept.Current() is var intent && intent.IsSigned()
        && !new[] { deal.State.Step, deal.State.Agreed }.Any(step =>
            step?.Action == RemoteAction.SignContract && step.Before!.ContractHash == intent.ContractHash)
        && (await papers.ContractAsync(deal, intent.ContractHash))?.SignatureOf(kept.Investor) is null;

    /// <summary>Whether the contract has due days and the statement has none, or the other way round.</summary>
    private async Task<bool> MisstatesDaysAsync(RemoteDeal deal, Statement kept) =>
        kept.Current() is { Status: IntentStatus.Confirmed or IntentStatus.Signed or IntentStatus.Funded } intent
        && await papers.ContractAsync(deal, intent.ContractHash) is { } contract
        && new ContractText(contract.Content).HasDueDays != (kept.Promise() is not null);

    /// <summary>The stated place to pay, compared with the signed contract.</summary>
    /// <param name="IsInContract">True if the contract has a place of its own, and no other is stated.</param>
    /// <param name="IsForeign">True if a place is stated that the contract does not name.</param>
    /// <param name="To">The place, if it can be shown.</param>
    /// <param name="Quote">The stated quote, if it has passed its check.</param>
    private sealed record CheckedPlace(
        bool IsInContract, bool IsForeign = false, StatedPayTo? To = null, PayQuote? Quote = null);
}
