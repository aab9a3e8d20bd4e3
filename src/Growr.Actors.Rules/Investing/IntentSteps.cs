using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Investing.IntentCommands;
using static Growr.Actors.Investing.IntentEvents;

namespace Growr.Actors.Investing;

/// <summary>
/// How one intent goes from the request to the last repayment. Once it is signed, money alone says where it stands: what the account of the project counts,
/// taken back or not.
/// </summary>
internal static class IntentSteps
{
    // A reversed transfer moves the status back. The lender can withdraw its offer until the investor has signed.

    /// <summary>More versions of one contract nobody needs.</summary>
    public const int ContractsMax = 50;

    public static Decision<IIntentEvent> Decide(Intent intent, IOneIntentCommand command, EventMeta meta)
    {
        var (isOpen, isReached) = (intent.Status is IntentStatus.Invited or IntentStatus.Confirmed, intent.Status is IntentStatus.Signed or IntentStatus.Funded);
        return command switch
        {
            NoteCapital note => intent.Capital is { } known && (known.AccountVersion >= note.Capital.AccountVersion || known == note.Capital with { AccountVersion = known.AccountVersion })
                ? AlreadyDone<IIntentEvent>()
                : Accept<IIntentEvent>(new CapitalNoted(meta, intent.Id, note.Capital)),
            ApproveInvestor when intent.Status == IntentStatus.Requested => Accept<IIntentEvent>(new InvestorInvited(meta, intent.Id, intent.ProjectKey, intent.Investor, null)),
            RejectInvestor reject when isOpen || intent.Status == IntentStatus.Requested => Accept<IIntentEvent>(new InvestorRejected(meta, intent.Id, reject.Reason)),
            AcceptInvitation accept when isOpen => Commit(intent, accept, meta),
            RejectInvitation reject when isOpen => Accept<IIntentEvent>(new InvitationRejected(meta, intent.Id, reject.Reason)),
            SignContract sign when intent.Status == IntentStatus.Confirmed => Signed(intent, sign.Hash, new ContractSigned(meta, intent.Id, sign.Signature)),
            CountersignContract when isReached && intent.Contract!.Originator is not null => AlreadyDone<IIntentEvent>(),
            CountersignContract sign when isReached => Signed(intent, sign.Hash, new ContractCountersigned(meta, intent.Id, sign.Signature)),
            WithdrawIntent when intent.Status == IntentStatus.Signed => Accept<IIntentEvent>(new IntentWithdrawn(meta, intent.Id)),
            // The accounts need no limit, because only an admin's confirmation adds one.
            AskForAccount ask when isReached => Accept<IIntentEvent>(new AccountAsked(meta, intent.Id, ask.Address)),
            CheckAccount check => intent.NewAccount?.Address == check.Address
                ? Accept<IIntentEvent>(new AccountChecked(meta, intent.Id, check.IsApproved))
                : Refuse(Codes.Conflict, "The investor does not ask for this account now. Look again."),
            DeclineAccount => intent.NewAccount is null
                ? AlreadyDone<IIntentEvent>()
                : Accept<IIntentEvent>(new AccountDeclined(meta, intent.Id)),
            _ =>
                Refuse(Codes.IllegalState, $"This is not possible while the intent "
                    + $"is {System.Text.Json.JsonNamingPolicy.SnakeCaseUpper.ConvertName(intent.Status.ToString())}."),
        };
    }

    /// <summary>Whether an intent ends with a day: idle before it was signed, or signed and without money when the project takes none any more.</summary>
    public static bool IsOver(Intent intent, EndDay day) => intent.Status switch
    {
        IntentStatus.Requested or IntentStatus.Invited or IntentStatus.Confirmed =>
            IsIdle(intent.History[^1].At, day),
        IntentStatus.Signed => day.On >= day.TakesMoneyUntil,
        _ => false,
    };

    private static bool IsIdle(DateTimeOffset since, EndDay day) => day.IdleBefore is { } end ? since < end
        : day.On.DayNumber - DateOnly.FromDateTime(since.UtcDateTime).DayNumber >= Intent.IdleDaysMax;

    public static Intent After(Intent? intent, IIntentEvent @event) => @event switch
    {
        InvitationRequested e => Moved(new Intent(e.IntentId, e.ProjectKey, e.Investor, IntentStatus.Requested) { AmountHint = e.Amount }, IntentStatus.Requested, e.Meta, e.Message),
        InvestorInvited e => Moved(intent ?? new Intent(e.IntentId, e.ProjectKey, e.Investor, IntentStatus.Invited), IntentStatus.Invited, e.Meta, e.Note),
        InvestorRejected e => Moved(intent!, IntentStatus.RejectedByOriginator, e.Meta, e.Reason),
        InvitationAccepted e => Moved(intent! with { Contracts = intent!.Contracts.Add(new IntentContract(e.Commitment, null, null)) }, IntentStatus.Confirmed, e.Meta),
        InvitationRejected e => Moved(intent!, IntentStatus.RejectedByInvestor, e.Meta, e.Reason),
        ContractSigned e => Moved(WithContract(intent!, intent!.Contract! with { Investor = e.Signature }), StandingBy(intent!.Capital), e.Meta),
        ContractCountersigned e => WithContract(intent!, intent!.Contract! with { Originator = e.Signature }),
        IntentWithdrawn e => Moved(intent!, IntentStatus.Withdrawn, e.Meta),
        IntentExpired e => Moved(intent!, IntentStatus.Expired, e.Meta),
        AccountAsked e => intent! with
        {
            NewAccount = e.Address == intent.AccountAfter(intent.AccountChanges) ? null : new(e.Address),
        },
        AccountChecked { IsApproved: true } => intent! with
        {
            LaterAccounts = (intent.LaterAccounts ?? []).Add(intent.NewAccount!.Address),
            NewAccount = null,
        },
        AccountChecked e => intent! with { NewAccount = intent.NewAccount! with { CheckedBy = e.Meta.By } },
        AccountDeclined => intent! with { NewAccount = null },
        CapitalNoted e when intent!.Status is IntentStatus.Signed or IntentStatus.Funded or IntentStatus.Settled => Moved(intent with { Capital = e.Capital }, StandingBy(e.Capital), e.Meta),
        CapitalNoted e => intent! with { Capital = e.Capital },
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    private static IntentStatus StandingBy(IntentCapital? capital) =>
        capital is not { Funded.IsPositive: true } ? IntentStatus.Signed : capital.IsSettled ? IntentStatus.Settled : IntentStatus.Funded;

    private static Decision<IIntentEvent> Commit(Intent intent, AcceptInvitation accept, EventMeta meta)
    {
        var (wanted, source) = (accept.Commitment, accept.Source);
        if (intent.Status == IntentStatus.Confirmed && intent.Contract!.Commitment == wanted) return AlreadyDone<IIntentEvent>();
        if (wanted.Amount.Currency != source.FundingMinAmount.Currency)
            return Refuse(Codes.Validation, $"{wanted.Amount} is not possible: this project "
                + $"takes {source.FundingMinAmount.Currency}.") with { Field = "amount" };
        if (LimitFault(wanted.Amount, source) is { } fault) return Refuse(Codes.LimitExceeded, fault) with { Field = "amount" };
        return intent.Contracts.Length >= ContractsMax
            ? Refuse(Codes.LimitExceeded, $"{ContractsMax} contracts were made, and more are not possible. Sign the "
                + $"last one or reject the invitation.")
            : Accept<IIntentEvent>(new InvitationAccepted(meta, intent.Id, wanted));
    }

    // What is in place beside it, and leverage, count when money comes.
    private static Phrase? LimitFault(Money amount, FundingSource source) =>
        amount < source.FundingMinAmount
            ? (Phrase)$"{amount} is less than this source takes. Give at least {source.FundingMinAmount}."
        : amount > source.FundingMaxAmount
            ? (Phrase)$"{amount} is more than this source takes. Give at most {source.FundingMaxAmount}."
        : null;

    private static Decision<IIntentEvent> Signed(Intent intent, string hash, IIntentEvent signed) => intent.Contract!.Commitment.Hash == hash
        ? Accept(signed)
        : Refuse(Codes.Conflict, "This contract was replaced by a newer one. Read the new one before you "
            + "sign.") with { Field = "contractHash" };

    private static Intent WithContract(Intent intent, IntentContract contract) => intent with { Contracts = intent.Contracts.SetItem(intent.Contracts.Length - 1, contract) };

    private static Intent Moved(Intent intent, IntentStatus to, EventMeta meta, string? message = null) => intent with
    {
        Status = to,
        // Another contract is a step, more money is none.
        History = intent.History is [.., var last] && last.Status == to && to != IntentStatus.Confirmed ? intent.History : intent.History.Add(new IntentStep(meta.At, meta.By, to)),
        Messages = message is null ? intent.Messages : intent.Messages.Add(new IntentMessage(meta.At, meta.By, message)),
    };
}
