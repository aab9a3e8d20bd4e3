using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Funding.FundingCommands;
using static Growr.Actors.Funding.FundingEvents;

namespace Growr.Actors.Funding;

/// <summary>Rules of capital that comes and goes: rows, their proofs, limits, leverage, reversals, receipts.</summary>
internal static class FundingRowRules
{
    public static Decision<IFundingEvent> Decide(FundingAccount account, Capital capital, IFundingCommand command, EventMeta meta) => command switch
    {
        Fund fund => Receive(account, capital, fund, meta),
        Refund refund => PayBack(account, capital, refund, meta),
        Revert revert => Revert(account, revert, meta),
        AssignUnmatched assign => Assign(account, capital, assign, meta),
        AttachReceipt attach => Attach(account, attach, meta),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    public static FundingAccount Apply(FundingAccount account, IFundingEvent @event) => @event switch
    {
        FundingAnnounced e => Held(account, e.Row, +1) with { Rows = account.Rows.Announce(e) },
        FundingReceived e => Counted(account, e.Row, e.Row.Amount) with { Rows = account.Rows.Put(e.Row, FundingRowStatus.Confirmed, e.Meta.At) },
        FundingUnmatched e => account with { Rows = account.Rows.Put(e.Row, FundingRowStatus.Unmatched, e.Meta.At, e.Reason) },
        FundingRepaid e => Repaid(account, e.Row) with { Rows = account.Rows.Put(e.Row, FundingRowStatus.Confirmed, e.Meta.At) },
        FundingRejected e => Rejected(account, e.FundingKey),
        FundingReverted e => Reverted(account, e),
        ReceiptAttached e => account with { Rows = account.Rows.WithReceipt(e.FundingKey, e.Receipt) },
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    private static FundingRow Incoming(Fund fund, Capital capital) => Described(new FundingRow
    {
        Key = fund.FundingKey, PaymentType = FundingDirection.Incoming, Amount = fund.Amount, Kind = fund.Kind, FundingId = fund.FundingId,
        InvestorRef = fund.InvestorRef, IntentId = fund.IntentId, Proof = fund.Proof, ValueDate = fund.ValueDate,
        ContractHash = fund.ContractHash, Token = fund.Token, AssignedOn = fund.EarnsFrom,
        BankAccount = fund.BankAccount,
    }, capital);

    private static FundingRow Outgoing(Refund refund, Capital capital) => Described(new FundingRow
    {
        Key = refund.FundingKey, PaymentType = FundingDirection.Outgoing, Amount = refund.Amount, Kind = refund.Kind, FundingId = refund.FundingId,
        IntentId = refund.IntentId, Proof = refund.Proof, ValueDate = refund.ValueDate,
            OfImportedLoans = refund.OfImportedLoans, WithheldTax = refund.WithheldTax,
            BankAccount = refund.BankAccount,
    }, capital);

    public static FundingRow Described(FundingRow row, Capital capital) =>
        capital.Find(row.FundingId)?.Terms is { } terms
        ? row with { FundingType = terms.Type, FundingNetwork = terms.NetworkName, Tranche = terms.Tranche }
        : row;

    /// <summary>The event by which a new row begins to count, or to claim its proof.</summary>
    public static IFundingEvent Entered(FundingAccount account, FundingRow row, EventMeta meta) => row.Proof is null
        ? new FundingRepaid(meta, account.Key, row)
        : Announced(account, row, meta);

    private static FundingAnnounced Announced(FundingAccount account, FundingRow row, EventMeta meta) =>
        new(meta, account.Key, row) { IsTentative = true };

    public static Refusal KeyIsTaken =>
        Refuse(Codes.Conflict, "This funding key belongs to another entry. Send a new key.");

    private static Decision<IFundingEvent> Receive(FundingAccount account, Capital capital, Fund fund, EventMeta meta)
    {
        var row = Incoming(fund, capital);
        if (Unfit(account, capital, row) is { } answer) return answer;
        if (fund.Proposal is { } note) return ProposedEntries.Propose(account, row, note, meta);
        row = JuniorShares.Mark(row, fund.Loans);
        return Accept<IFundingEvent>(Announced(account, row, meta) with
        {
            Misfit = IncomingRules.Misfit(account, row, fund.Agreed, fund.Loans),
        });
    }

    private static Decision<IFundingEvent> PayBack(FundingAccount account, Capital capital, Refund refund,
        EventMeta meta)
    {
        var row = Outgoing(refund, capital);
        if (Unfit(account, capital, row) is { } answer) return answer;
        if (RefundRules.Fault(account, row, refund.Loans) is { } fault) return fault;
        return refund.Proposal is { } note
            ? ProposedEntries.Propose(account, row, note, meta)
            : Accept(Entered(account, JuniorShares.Mark(row, refund.Loans), meta));
    }

    /// <summary>The answer to a row that is not new or not valid; null for one that is both.</summary>
    private static Decision<IFundingEvent>? Unfit(FundingAccount account, Capital capital, FundingRow row)
    {
        if (account.Rows.Find(row.Key) is { } earlier)
            return earlier.Row with { SharesByTime = false } == row && earlier.Status != FundingRowStatus.Reverted
                ? AlreadyDone<IFundingEvent>()
                : KeyIsTaken;
        return RowFault(capital, row) is { } fault ? new Decision<IFundingEvent>.Refused(fault) : null;
    }

    public static Refusal? RowFault(Capital capital, FundingRow row)
    {
        var isIncoming = row.PaymentType == FundingDirection.Incoming;
        if (row.Key.Value.Length > KeyLengthMax)
            return Invalid("fundingKey", $"The key has {row.Key.Value.Length} characters. Give at "
                + $"most {KeyLengthMax}.");
        if (row.Amount.Currency != capital.Currency)
            return Invalid("amount", $"{row.Amount} cannot be entered here. Give an amount in {capital.Currency}.");
        if (!row.Amount.IsPositive)
            return Invalid("amount", $"{row.Amount} cannot be entered. Give an amount above zero.");
        if (isIncoming ? row.Kind == FundingKind.Yield : row.Kind == FundingKind.Donation)
            return Invalid("kind", isIncoming ? "Money that comes in is PRINCIPAL or DONATION." : "Money that goes "
                + "back is PRINCIPAL or YIELD.");
        if (row.WithheldTax is { } tax && (row.Kind != FundingKind.Yield || tax.Currency != capital.Currency
            || !tax.IsPositive || tax >= row.Amount))
            return Refusal.Invalid("withheldTax", $"Tax is withheld only from yield. Give an amount above zero and "
                + $"below {row.Amount}, or leave it out.");
        if ((isIncoming || row.Proof is not null) && ProofIds.FaultOf(row.Proof) is { } proofFault) return proofFault;
        if (!Calendar.IsBusinessDate(row.ValueDate)) return Invalid("valueDate", ValueDate.OutOfRange(row.ValueDate));
        if (row.InvestorRef?.Length > ProofLengthMax)
            return Invalid("investorRef", $"The name has {row.InvestorRef.Length} characters. Give at "
                + $"most {ProofLengthMax}.");
        if (row.ContractHash is { } hash && !(hash.Length == HashLength && hash.All(char.IsAsciiHexDigitLower)))
            return Invalid("contractHash", $"{TypedText.Quoted(hash)} is not the hash of a contract: 64 digits and "
                + $"letters from a to f.");
        return row.FundingId is not null && capital.Find(row.FundingId) is null ? NoSource(row.FundingId) : null;
    }

    /// <summary>The proof of the oldest announced entry was claimed, or refused.</summary>
    public static Decision<IFundingEvent> Settle(
        FundingAccount account, Capital capital, Refusal? refusal, EventMeta meta)
    {
        var announced = account.Rows.Pending[0];
        if (refusal is not null)
            return Accept<IFundingEvent>(new FundingRejected(meta, account.Key, announced.Key, announced.Began, refusal));
        var row = account.Rows.Find(announced.Key)!.Row;
        if (row.PaymentType == FundingDirection.Outgoing) return Accept<IFundingEvent>(new FundingRepaid(meta, account.Key, row));
        return (announced.Misfit ?? capital.Misfit(row.FundingId, row.Kind, row.Amount)) is { } misfit
            ? Accept<IFundingEvent>(new FundingUnmatched(meta, account.Key, row, misfit))
            : Accept<IFundingEvent>(new FundingReceived(meta, account.Key, row));
    }

    private static Decision<IFundingEvent> Assign(FundingAccount account, Capital capital, AssignUnmatched assign, EventMeta meta)
    {
        if (account.Rows.Find(assign.FundingKey) is not { } unmatched) return NoEntry(assign.FundingKey);
        if (unmatched.Status != FundingRowStatus.Unmatched)
            return Refuse(Codes.IllegalState, $"This money is {unmatched.Status.ToString().ToUpperInvariant()}. Only "
                + $"money that is UNMATCHED can be assigned to a source.");
        if (capital.Find(assign.FundingId) is null) return NoSource(assign.FundingId);
        var whose = assign.IntentId is null
            ? unmatched.Row with { ContractHash = assign.ContractHash ?? unmatched.Row.ContractHash }
            : unmatched.Row with { IntentId = assign.IntentId, InvestorRef = assign.InvestorRef ?? unmatched.Row.InvestorRef, ContractHash = assign.ContractHash };
        var row = JuniorShares.Mark(Described(whose with { FundingId = assign.FundingId }, capital), assign.Loans);
        if (row is { Tranche: Tranche.Senior, Kind: FundingKind.Principal } or { SharesByTime: true }
            && assign.Loans?.On > row.ValueDate)
            row = row with { AssignedOn = assign.Loans.On };
        if ((IncomingRules.Misfit(account, row, assign.Agreed, assign.Loans)
            ?? capital.Misfit(row.FundingId, row.Kind, row.Amount)) is { } misfit) return misfit;
        // Its proof was claimed on the network that it had until now.
        return row.FundingNetwork == unmatched.Row.FundingNetwork
            ? Accept<IFundingEvent>(new FundingReceived(meta, account.Key, row))
            : Accept<IFundingEvent>(Announced(account, row, meta));
    }

    private static Decision<IFundingEvent> Revert(FundingAccount account, Revert revert, EventMeta meta)
    {
        if (account.Rows.Find(revert.FundingKey) is { } known)
            return known.Row.Reverts == revert.Reverts
                ? AlreadyDone<IFundingEvent>()
                : KeyIsTaken;
        if (account.Rows.Find(revert.Reverts) is not { } target) return NoEntry(revert.Reverts);
        if (target.Row.Reverts is not null || target.Status is not (FundingRowStatus.Confirmed or FundingRowStatus.Unmatched))
            return Refuse(Codes.IllegalState, "Only posted money can be reversed, and only once.");
        if (!Calendar.IsBusinessDate(revert.ValueDate))
            return Invalid("valueDate", ValueDate.OutOfRange(revert.ValueDate));
        var back = target.Row.PaymentType == FundingDirection.Incoming ? FundingDirection.Outgoing : FundingDirection.Incoming;
        var row = target.Row with { Key = revert.FundingKey, PaymentType = back, Proof = null, ValueDate = revert.ValueDate, Reverts = revert.Reverts };
        if (revert.Proposal is { } note) return ProposedEntries.Propose(account, row, note, meta);
        // The node itself reverts a refund only when its provider has taken the money back.
        var hasBounced = revert.HasBounced || (revert.By == ActorId.System && account.Senior is not null
            && target.Row is { PaymentType: FundingDirection.Outgoing, Tranche: Tranche.Senior });
        return Accept<IFundingEvent>(
            new FundingReverted(meta, account.Key, row, revert.Reason) { HasBounced = hasBounced });
    }

    private static Decision<IFundingEvent> Attach(FundingAccount account, AttachReceipt attach, EventMeta meta) => account.Rows.Find(attach.FundingKey) switch
    {
        null => NoEntry(attach.FundingKey),
        { Receipt: { } receipt } =>
            receipt == attach.Receipt
                ? AlreadyDone<IFundingEvent>()
                : Refuse(Codes.IllegalState, "This entry already has another receipt."),
        { Status: FundingRowStatus.Confirmed, Row: { PaymentType: FundingDirection.Incoming, Reverts: null } } =>
            Accept<IFundingEvent>(new ReceiptAttached(meta, account.Key, attach.FundingKey, attach.Receipt)),
        _ => Refuse(Codes.IllegalState, "Only money that came in and is CONFIRMED gets a receipt."),
    };

    private static FundingAccount Held(FundingAccount account, FundingRow row, int sign)
    {
        if (row.PaymentType == FundingDirection.Incoming) return account;
        var amount = sign > 0 ? row.Amount : -row.Amount;
        return row.Kind == FundingKind.Yield
            ? account with { Balance = account.Balance with { YieldOut = account.Balance.YieldOut + amount } }
            : account with
            {
                Balance = account.Balance with { HeldForRefunds = account.Balance.HeldForRefunds + amount },
                Capital = Moved(account, row, -amount),
            };
    }

    // A proposal goes on waiting, unless an earlier release has used up its key.
    private static FundingAccount Rejected(FundingAccount account, FundingKey key)
    {
        var after = Held(account, account.Rows.Find(key)!.Row, -1) with { Rows = account.Rows.Reject(key) };
        return after.Rows.Find(key) is null
            ? after with { OutOfOrder = OutOfOrderRefunds.Unconfirmed(after.OutOfOrder, key) }
            : after with { Proposed = after.Proposed.RemoveAll(proposal => proposal.Row.Key == key) };
    }

    private static FundingAccount Repaid(FundingAccount account, FundingRow row)
    {
        var before = account.Rows.Find(row.Key) is { Status: FundingRowStatus.Detected } ? Held(account, row, -1) : account;
        return row.Kind == FundingKind.Yield
            ? before with { Balance = before.Balance with { YieldOut = before.Balance.YieldOut + row.Amount } }
            : before with
            {
                Balance = before.Balance with { PrincipalOut = before.Balance.PrincipalOut + row.Amount },
                Capital = Moved(before, row, -row.Amount),
            };
    }

    private static FundingAccount Counted(FundingAccount account, FundingRow row, Money amount) => account with
    {
        Balance = account.Balance with { Incoming = account.Balance.Incoming + amount },
        Capital = row.Kind == FundingKind.Principal ? account.Capital!.Move(row.FundingId!, amount) : account.Capital,
    };

    private static FundingAccount Reverted(FundingAccount account, FundingReverted e)
    {
        var target = account.Rows.Find(e.Row.Reverts!.Value)!;
        var rows = account.Rows.Drop(target.Row.Key).Put(e.Row, FundingRowStatus.Confirmed, e.Meta.At);
        if (target.Status == FundingRowStatus.Unmatched) return account with { Rows = rows };
        var restored = target.Row switch
        {
            { PaymentType: FundingDirection.Incoming } row => Counted(account, row, -row.Amount),
            { Kind: FundingKind.Yield } row => account with { Balance = account.Balance with { YieldOut = account.Balance.YieldOut - row.Amount } },
            var row => account with
            {
                Balance = account.Balance with { PrincipalOut = account.Balance.PrincipalOut - row.Amount },
                Capital = Moved(account, row, row.Amount),
            },
        };
        return restored with { Rows = rows };
    }

    // The principal of imported loans leaves through a source that it never came through.
    private static Capital Moved(FundingAccount account, FundingRow row, Money amount) =>
        row.OfImportedLoans ? account.Capital! : account.Capital!.Move(row.FundingId!, amount);

    private static Refusal NoSource(string id) =>
        Refuse(Codes.NotFound, $"There is no funding source {id} in this project.");

    private static Refusal NoEntry(FundingKey key) =>
        Refuse(Codes.NotFound, $"There is no entry {key} of capital in this project.");

    private static Refusal Invalid(string field, Phrase message) => new(Codes.Validation, message) { Field = field };

    private const int KeyLengthMax = 48;
    private const int ProofLengthMax = 200;
    private const int HashLength = 64;
}
