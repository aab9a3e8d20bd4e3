using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Payments;

namespace Growr.Features.Reports;

/// <summary>
/// Finds what the reversals of an organization have left to do. Money that a provider or a wallet has reported is left
/// out, because its reversal puts it on the list of unmatched money. A mistake may have no right entry at all, so its
/// task ends when the month of its reversal is closed.
/// </summary>
internal sealed class Reversals(
    Call call, ListReader lists, List<CashEntry> book, List<FundingView> accounts, Func<DateTimeOffset, DateOnly> dayOf,
    DateOnly firstOpenOn)
{
    private readonly List<EnteredMoney> _capital = [.. accounts.SelectMany(EntriesOf)];

    public async Task<List<OpenCorrection>> OpenAsync()
    {
        var reversed = lists.Payments(new() { Status = PaymentStatus.Reversed }).Where(IsEnteredByHand);
        var byCause = call.WithLast<PaymentEvents.ReversalBegun>(reversed).ToLookup(one => one.Event.EnteredWrongly);
        var open = new List<OpenCorrection>(CapitalToEnter().Concat(CashEntriesToEnter()));
        // A part that was a mistake is in the rest of its transfer, which has a task of its own.
        foreach (var payment in PaymentsToEnter([.. byCause[true].Where(one => IsRecent(one.Event.Meta.At))]))
            if (payment.Direction != PaymentDirection.Repayment)
                open.Add(StepOf(payment, CorrectionStep.EnterReturn));
            else if (await TransferOfAsync(payment) is null)
                open.Add(StepOf(payment, CorrectionStep.EnterRepayment));
        var bounced = byCause[false].Select(one => one.Payment)
            .Where(payment => payment is { Direction: PaymentDirection.Repayment, Proof: not null }).ToList();
        return [.. open, .. await PartsToReverseAsync(bounced), .. HeldToReverse(bounced), .. CapitalToReverse()];
    }

    private bool IsRecent(DateTimeOffset reversedAt) => dayOf(reversedAt) >= firstOpenOn;

    private bool IsEnteredByHand(PaymentEntry payment) => payment.Direction != PaymentDirection.Disbursement
        && payment.Method is not (ConfirmationMethod.Sheet or ConfirmationMethod.TopUp or ConfirmationMethod.Moved)
        && Arrival.Behind(call.IdOf(payment.Key)) is null;

    private IEnumerable<PaymentEntry> PaymentsToEnter(List<PaymentWith<PaymentEvents.ReversalBegun>> wrong)
    {
        var payments = wrong.ToDictionary(one => one.Payment.Key.Value, one => one.Payment);
        var named = Entered([.. payments.Values, .. WithProofs(payments.Values.Select(payment => payment.Proof))]);
        // The page enters money that went back without its day.
        List<Mistake> mistakes =
        [
            .. from one in wrong
               join entry in named on one.Payment.Key.Value equals entry.Key
               select new Mistake(entry, one.Offset, entry.IsIncoming ? dayOf(one.Event.Meta.At) : DateOnly.MaxValue),
        ];
        // Most are entered again with their reference, and only the others are worth a search.
        var alike = Entered(
            Mistake.Uncorrected(mistakes, named).SelectMany(one => PaymentsLike(payments[one.Entry.Key])));
        return from mistake in Mistake.Uncorrected(mistakes, [.. named.Union(alike)])
               where !IsInCashBook(mistake.Entry) && !IsCapital(mistake.Entry)
               select payments[mistake.Entry.Key];
    }

    private List<EnteredMoney> Entered(IEnumerable<PaymentEntry> payments)
    {
        var live = payments.Where(payment => payment.Status is not (PaymentStatus.Failed or PaymentStatus.Expired));
        return call.WithLast<PaymentEvents.PaymentAdded>(live.DistinctBy(payment => payment.Key)).ConvertAll(EntryOf);
    }

    private IEnumerable<PaymentEntry> PaymentsLike(PaymentEntry wrong)
    {
        RowQuery[] queries =
        [
            new RowQuery().Where("loan", "=", wrong.LoanKey.Value),
            new RowQuery().Where("value_on", "=", wrong.On).Where("amount", "=", Place.Of(wrong.Amount)),
        ];
        return queries.SelectMany(query => lists.Rows(Tables.Payments, query.Where("direction", "=", wrong.Direction)));
    }

    private IEnumerable<OpenCorrection> CapitalToEnter()
    {
        var mistakes = accounts.SelectMany(MistakesOf).ToList();
        var open = Mistake.Uncorrected(mistakes.Select(one => one.Mistake), _capital);
        return from one in mistakes
               let entry = one.Mistake.Entry
               where open.Contains(one.Mistake) && !IsInCashBook(entry) && !IsPayment(entry)
               select one.Step;
    }

    // The proposal of a reversal stays in its account, and alone says why it was made.
    private IEnumerable<(Mistake Mistake, OpenCorrection Step)> MistakesOf(FundingView account) =>
        from proposal in account.Proposed ?? []
        where proposal.Note.EnteredWrongly
        join reversal in account.Rows.Index() on proposal.Row.Key equals reversal.Item.Row.Key
        join wrong in account.Rows.Index() on reversal.Item.Row.Reverts equals wrong.Item.Row.Key
        let row = wrong.Item.Row
        where IsRecent(reversal.Item.RecordedAt) && Arrival.Behind(call.Tenant, row.Key) is null
        select (
            new Mistake(EntryOf(account, row, PlaceOf(wrong)), PlaceOf(reversal), dayOf(reversal.Item.RecordedAt)),
            StepOf(account, row, CorrectionStep.EnterCapital));

    private IEnumerable<OpenCorrection> CapitalToReverse() =>
        from account in accounts
        from proposal in account.Proposed ?? []
        where proposal is { Row.Reverts: not null, Note.EnteredWrongly: false }
        from reversal in account.Rows.Index().Where(one => one.Item.Row.Key == proposal.Row.Key)
        from bounced in account.Rows.Where(one => one.Row.Key == reversal.Item.Row.Reverts)
        from part in account.Rows.Take(reversal.Index)
        where part is { Status: FundingRowStatus.Confirmed, Row.Reverts: null } && IsOneTransfer(part.Row, bounced.Row)
        select StepOf(account, part.Row, CorrectionStep.ReverseCapital);

    private static bool IsOneTransfer(FundingRow one, FundingRow other) =>
        one is { Proof: { } proof } && other.Proof is not null && Reference.IsSame(proof, other.Proof)
        && (one.FundingId, one.IntentId, one.ValueDate) == (other.FundingId, other.IntentId, other.ValueDate);

    // The right entry is often proposed together with the reversal, so it counts from that very moment on.
    private IEnumerable<OpenCorrection> CashEntriesToEnter()
    {
        var mistakes =
            from entry in book
            let at = entry.Proposal?.MistakeAt
            where entry.Status == CashEntryStatus.Reversed && at is not null && IsRecent(at.Value)
            select new Mistake(EntryOf(entry), at.Value.UtcTicks - 1, dayOf(at.Value));
        var entered = book.Where(entry => entry.Status != CashEntryStatus.Rejected).Select(EntryOf);
        return from mistake in Mistake.Uncorrected(mistakes, [.. entered])
               let wrong = mistake.Entry
               where !IsPayment(wrong) && !IsCapital(wrong)
               select new OpenCorrection(CorrectionStep.EnterCashEntry, wrong.Key, wrong.Amount, wrong.On, wrong.Proof);
    }

    private async Task<List<OpenCorrection>> PartsToReverseAsync(List<PaymentEntry> bounced)
    {
        var (keys, open) = (bounced.Select(payment => payment.Key).ToHashSet(), new List<OpenCorrection>());
        var days = bounced.Select(payment => (payment.Sought, payment.On)).ToHashSet();
        foreach (var part in WithProofs(bounced.Select(payment => payment.Proof)))
            if (part.Status == PaymentStatus.Confirmed && days.Contains((part.Sought, part.On))
                && await TransferOfAsync(part) is { IsReported: false, Parts: var parts }
                && parts.Any(one => one.PaymentKey == part.Key) && parts.Any(one => keys.Contains(one.PaymentKey)))
                open.Add(StepOf(part, CorrectionStep.ReversePart));
        return open;
    }

    private IEnumerable<OpenCorrection> HeldToReverse(List<PaymentEntry> bounced) =>
        from held in HeldMoney.In(book)
        let facts = held.Entry.Facts
        where facts.IsOfTransfer && bounced.Exists(part =>
            part.Rail == facts.Account && part.On == facts.On && Reference.IsSame(part.Proof!, facts.Reference))
        select new OpenCorrection(CorrectionStep.ReverseHeld, held.Entry.Key, held.Rest, facts.On, facts.Reference);

    private bool IsInCashBook(EnteredMoney wrong) => book.Exists(entry =>
        entry.Status is CashEntryStatus.Posted or CashEntryStatus.Proposed
        && wrong.IsSameMoney(entry.Facts.Reference, entry.Facts.Amount));

    private bool IsCapital(EnteredMoney wrong) =>
        _capital.Exists(entry => !entry.IsReversed && wrong.IsSameMoney(entry.Proof, entry.Amount));

    private bool IsPayment(EnteredMoney wrong) => WithProofs([wrong.Proof]).Any(payment =>
        payment.Status is PaymentStatus.Confirmed or PaymentStatus.Pending
        && wrong.IsSameMoney(payment.Proof, payment.Amount));

    private IEnumerable<PaymentEntry> WithProofs(IEnumerable<string?> proofs) =>
        proofs.OfType<string>().Select(Reference.Canonical).Distinct().Chunk(2_000)
            .SelectMany(some => lists.Rows(Tables.Payments, new RowQuery().Among("sought_proof", some)));

    private async Task<JointTransfer?> TransferOfAsync(PaymentEntry payment) => payment.Proof is { } proof
        ? await call.Node.ProofHolders.TransferAsync(ProofIds.Of(call.Tenant, $"{payment.Rail}", proof), payment.On)
        : null;

    private static OpenCorrection StepOf(PaymentEntry payment, CorrectionStep step) =>
        new(step, payment.Key.Value, payment.Amount, payment.On, payment.Proof) { LoanKey = payment.LoanKey };

    private static OpenCorrection StepOf(FundingView account, FundingRow row, CorrectionStep step) =>
        new(step, row.Key.Value, row.Amount, row.ValueDate, row.Proof)
        {
            ProjectKey = account.ProjectKey,
            IntentId = row.IntentId,
        };

    private static EnteredMoney EntryOf(PaymentWith<PaymentEvents.PaymentAdded> added)
    {
        var payment = added.Payment;
        var isIncoming = payment.Direction == PaymentDirection.Repayment;
        var owner = $"{payment.LoanKey}/{payment.Direction}";
        return new(payment.Key.Value, owner, isIncoming, payment.Amount, payment.On, payment.Proof, added.Offset)
        {
            IsReversed = payment.Status == PaymentStatus.Reversed,
            Replaces = added.Event.Facts.Reentry?.Replaces.Value,
        };
    }

    // Each is matched as money that comes in, because another amount with another reference is only the next entry of
    // its kind. A handover's reference is made up.
    private static EnteredMoney EntryOf(CashEntry entry)
    {
        var facts = entry.Facts;
        var owner = $"{facts.Kind}/{facts.Account}/{entry.AgentId}";
        var proof = facts.Kind == CashEntryKind.Handover ? null : facts.Reference;
        return new(entry.Key, owner, IsIncoming: true, facts.Amount, facts.On, proof, entry.At.UtcTicks)
        {
            IsReversed = entry.Status == CashEntryStatus.Reversed,
        };
    }

    private static IEnumerable<EnteredMoney> EntriesOf(FundingView account) => account.Rows.Index()
        .Where(one => one.Item.Row.Reverts is null)
        .Select(one => EntryOf(account, one.Item.Row, PlaceOf(one)) with
        {
            IsReversed = one.Item.Status == FundingRowStatus.Reverted,
        })
        .Concat(account.WaitingRows().Where(row => row.Reverts is null)
            .Select(row => EntryOf(account, row, place: long.MaxValue)));

    private static EnteredMoney EntryOf(FundingView account, FundingRow row, long place) => new(
        row.Key.Value, $"{account.ProjectKey}/{row.FundingId}/{row.IntentId}",
        row.PaymentType == FundingDirection.Incoming, row.Amount, row.ValueDate, row.Proof, place);

    // The time orders the entries of several projects, and the index those of one moment.
    private static long PlaceOf((int Index, FundingRowView Item) entry) => entry.Item.RecordedAt.UtcTicks + entry.Index;
}
