using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Payments.PaymentCommands;

namespace Growr.Actors.Payments;

/// <summary>The door to payments for the API: one Ask with a deadline each. Codes are made and hashed here and go no further in.</summary>
public sealed class PaymentGateway(IEntityRouter router, ITenantKeys keys, PaymentTrial trial, TimeSpan deadline)
{
    private readonly EntityGateway _gateway = new(router, deadline);
    private readonly OneTimeCodes _codes = new(keys, "payment-code");

    public static EntityId IdOf(TenantId tenant, PaymentKey key) => EntityId.Of(tenant, EntityKinds.Payments, key.Value);

    /// <summary>A payment is added or confirmed only after its trial, so that a refusal changes nothing.</summary>
    public async Task<CommandReply> Send(IPaymentCommand command) =>
        command is AddRepayment or RequestPaymentCode or AddDisbursement or AddReturn or AddMove
            or ConfirmByCode or ConfirmByProof
        && await TryAsync(command) is { } refusal
            ? new Replies.Refused(command.CommandId, refusal)
            : await _gateway.Send(command);

    /// <summary>A cash payout, waiting for its code.</summary>
    public Task<CodeSent> AddCashDisbursement(EntityId payment, CommandId command, ActorId by, LoanKey loan, ProjectKey project, Money amount,
        DateOnly on, bool needsChecker, DateOnly? valueDate = null, Settlement? settles = null,
        bool wasNeverPaid = false, Money? charges = null, DateOnly? wrongEntryOn = null) =>
        SendCode(payment, command, hash =>
            new AddDisbursement(payment, command, by, loan, project, PaymentRail.Cash, null, amount, on, needsChecker,
                hash)
            {
                ValueDate = valueDate,
                Settles = settles,
                WasNeverPaid = wasNeverPaid,
                Charges = charges,
                WrongEntryOn = wrongEntryOn,
            });

    /// <summary>Cash-back, deposit or credit in cash, waiting for its code.</summary>
    public Task<CodeSent> AddCashReturn(EntityId payment, CommandId command, ActorId by, PaymentDirection direction, LoanKey loan, ProjectKey project,
        Money amount, DateOnly on, bool needsChecker, DateOnly? valueDate = null, bool isOfficeCash = false,
        int? guarantee = null) =>
        SendCode(payment, command, hash =>
            new AddReturn(payment, command, by, direction, loan, project, PaymentRail.Cash, null, amount, on,
                needsChecker, hash) { ValueDate = valueDate, IsOfficeCash = isOfficeCash, Guarantee = guarantee });

    /// <summary>A cash repayment, waiting for its code.</summary>
    public Task<CodeSent> RequestCashCode(EntityId payment, CommandId command, ActorId by, LoanKey loan, ProjectKey project, Money amount,
        DateOnly on, DateOnly? valueDate = null, bool awaitsDate = false, ReversedCash? replaces = null,
        bool isOfficeCash = false, int? guarantee = null, bool isDoubted = false) =>
        SendCode(payment, command, hash =>
            new RequestPaymentCode(payment, command, by, loan, project, PaymentRail.Cash, amount, on, hash)
            {
                ValueDate = valueDate,
                AwaitsDate = awaitsDate,
                Replaces = replaces,
                IsOfficeCash = isOfficeCash,
                Guarantee = guarantee,
                IsDoubted = isDoubted,
            });

    public Task<CommandReply> Confirm(EntityId payment, CommandId command, ActorId by, string code, ConfirmationMethod method,
        DateOnly? on = null, bool isAlone = false, bool isFromOffice = false) =>
        Send(new ConfirmByCode(payment, command, by, _codes.Hash(payment, code), method)
        {
            On = on,
            IsAlone = isAlone,
            IsFromOffice = isFromOffice,
        });

    /// <summary>Voids the payment that a loan waits for if nobody entered its code in time.</summary>
    public async Task Lapse(LoanView loan)
    {
        if (loan.PayoutUnderWay is { } payment)
            _ = await Send(new ExpirePayment(IdOf(loan.OrganizationId, payment), new CommandId($"{payment}:lapse"), ActorId.System));
    }

    /// <summary>Null when there is no such payment.</summary>
    public Task<PaymentView?> Find(TenantId tenant, PaymentKey key) =>
        _gateway.Query<PaymentView>(new PaymentQueries.GetPayment(IdOf(tenant, key)));

    /// <summary>Why a command would be refused now. Nothing is stored.</summary>
    public async Task<Refusal?> TryAsync(IPaymentCommand command)
    {
        try { return await trial.RefusalAsync(command); }
        catch (AskTimeoutException) { return EntityGateway.TooLate; }
    }

    private Task<CodeSent> SendCode(EntityId payment, CommandId command, Func<string, IPaymentCommand> build) =>
        _codes.Send(payment, command, hash => Send(build(hash)));
}
