using Growr.Actors.Lending;
using Growr.Actors.Origination;
using Growr.Actors.Payments;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Loans;
using Growr.Features.Texts;
using static Growr.Actors.Lending.GuaranteeEvents;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Features.Notifications;

/// <summary>
/// What guarantors are told. A loan keeps its news for a guarantor until a gateway has taken the message, so news that
/// fails or cannot be sent stays as a task of the office.
/// </summary>
internal sealed class GuarantorTexts(GrowrNode node, Outbox outbox, LoanLookup lookup, Guarantors guarantors)
{
    public static bool IsTold(IDomainEvent happened) =>
        IsAwaited(happened)
        || happened is (IGuaranteeEvent and not (GuarantorTold or GuarantorLateNoted or GuaranteeSigned))
            or RepaymentReversed { Guarantee: not null } or MoneyReturned { Guarantee: not null }
            or RepaymentRegistered { Allocation.Credited.IsPositive: true }
            or RecoveryReceived { Allocation.Credited.IsPositive: true };

    public static bool IsAwaited(IDomainEvent happened) =>
        happened is RepaymentRegistered { Guarantee: not null } or RecoveryReceived { Guarantee: not null };

    /// <summary>What every message and screen can say of a guarantee.</summary>
    public static (string, object?)[] ValuesOf(string? borrower, GuaranteeFigures figures) =>
        [("name", PhoneTexts.ShortName(borrower ?? "-")), ("max", figures.Amount)];

    /// <summary>The reason for a phone if a debt from a guarantee has stopped an application; null otherwise.</summary>
    public static string? ReasonOf(Refusal declined) =>
        declined.FailedChecks is not { } failed ? null
        : failed.Contains(OrganizationChecks.FailureOf(GuaranteeDebt.UnpaidDemand)) ? "reason.demand"
        : failed.Contains(OrganizationChecks.FailureOf(GuaranteeDebt.ToGuarantors)) ? "reason.guarantors"
        : null;

    public async Task<List<(User To, string Text, string Id)>> OfAsync(StoredEvent stored)
    {
        var tenant = stored.Entity.Tenant;
        var messages = new List<(User, string, string)>();
        if (await node.Lending.Find(tenant, new(stored.Entity.Key)) is not { Security: not null } loan)
            return messages;
        var borrower = await lookup.BorrowerOfAsync(tenant, loan);
        var from = outbox.NameOf(tenant);
        foreach (var guarantee in (await guarantors.OnAsync(tenant, loan.Key, await TodayAsync(tenant)))!.Guarantees)
        {
            var untold = stored.Event is IGuaranteeEvent about && about.Number == guarantee.Number
                ? guarantee.AllUntold().Find(news => IsFrom(about, news))
                : null;
            if ((untold is null ? TextOf(stored.Event, loan, guarantee) : TextOf(untold.News, loan, guarantee))
                    is not var (id, amount, day)
                || await guarantors.FindAsync(tenant, guarantee) is not { Phone: not null } to)
                continue;
            var figures = guarantee.Figures;
            (string, object?)[] values =
            [
                .. ValuesOf(borrower?.Name, figures), ("inst", amount), ("amt", amount), ("due", day),
                ("bal", id == OwedBack ? figures.OwedBack : figures.Due),
            ];
            var text = PhoneTexts.Of(to.Locale).Message(id, from, values,
                id == NothingDue && figures.Exposure.IsPositive ? "add.later" : null,
                guarantee.ToSign is not null && from.DialCode is not null ? "add.sign" : null);
            messages.Add((to, text, untold is null
                ? $"{stored.Entity}:{stored.Seq}:{stored.Event.Meta.At.UtcTicks}"
                : IdOf(loan, guarantee, untold)));
        }
        return messages;
    }

    /// <summary>A gateway has taken a message for this person.</summary>
    /// <param name="to">The guarantor.</param>
    /// <param name="isThatMessage">Whether the message had this ID.</param>
    public async Task SentAsync(User to, Predicate<string> isThatMessage)
    {
        foreach (var (loan, guarantee) in await guarantors.GivenAsync(to.Tenant, to.Id))
            if (guarantee.AllUntold().Find(news => isThatMessage(IdOf(loan, guarantee, news))) is { } told)
                (await node.Lending.Send(new GuaranteeCommands.NoteGuarantorTold(
                    LendingGateway.IdOf(to.Tenant, loan.Key), new(Ids.NewRandom()), ActorId.System, guarantee.Number,
                    told, await node.TodayAsync(to.Tenant)))).OrThrow();
    }

    // After downtime the missed days are closed one by one, so news arises while the business date is an old one.
    private async Task<DateOnly?> TodayAsync(TenantId tenant)
    {
        var businessDate = await node.Dates.OfAsync(tenant);
        return node.FindOrganization(tenant) is { IsSandbox: false } organization
            && node.Dates.DayAt(organization) is var today && today > businessDate
                ? today
                : businessDate;
    }

    private static bool IsFrom(IGuaranteeEvent cause, UntoldNews untold) => untold.At == cause.Meta.At
        && (untold.News == GuarantorNews.NewPlan) == (cause is GuarantorAskedAgain { Proposal: not null });

    private static string IdOf(LoanView loan, GuaranteeView guarantee, UntoldNews untold) =>
        $"{loan.Key}:{guarantee.Number}:{untold.News}:{untold.At.UtcTicks}";

    private static (string, Money?, DateOnly?)? TextOf(GuarantorNews news, LoanView loan, GuaranteeView guarantee) =>
        (news, guarantee.Figures) switch
        {
            (GuarantorNews.Pledged, _) => ("sms.guarantee.pledged", loan.ContractAmount, null),
            (GuarantorNews.PaidOut, _) => ("sms.guarantee.paidout", null, loan.EndDate),
            (GuarantorNews.Late or GuarantorNews.Demanded, { PayBy: { } payBy } figures) =>
                ("sms.guarantee.demand", figures.Due, payBy),
            (GuarantorNews.Late or GuarantorNews.Demanded, { Overdue.IsZero: true }) => (NothingDue, null, null),
            (GuarantorNews.Late or GuarantorNews.Demanded, var figures) =>
                ("sms.guarantee.late", figures.Overdue, null),
            (GuarantorNews.NewPlan, _) when guarantee.ToSign is { } plan => ("sms.guarantee.plan", null, plan.EndsOn),
            (GuarantorNews.Imported, _) => ("sms.guarantee.paper", null, null),
            (GuarantorNews.Lapsed, _) => ("sms.guarantee.lapsed", null, null),
            (GuarantorNews.Revived, _) => ("sms.guarantee.revived", null, null),
            (GuarantorNews.Ended, { Claim: { IsPositive: true } claim }) => ("sms.guarantee.owed", claim, null),
            (GuarantorNews.Ended, _) => ("sms.guarantee.ended", null, null),
            _ => null,
        };

    private static (string, Money?, DateOnly?)? TextOf(IDomainEvent happened, LoanView loan, GuaranteeView guarantee) =>
        happened switch
        {
            _ when guarantee.Status == GuaranteeStatus.Released => null,
            GuarantorNamed { IsProposed: false } or GuarantorAskedAgain when guarantee.Status == GuaranteeStatus.Asked
                && ((IGuaranteeEvent)happened).Number == guarantee.Number =>
                ("sms.guarantee.asked", loan.ContractAmount, null),
            RepaymentRegistered paid when paid.Guarantee == guarantee.Number => Receipt(paid.Amount, paid.Allocation),
            RecoveryReceived paid when paid.Guarantee == guarantee.Number => Receipt(paid.Amount, paid.Allocation),
            // A refund that repays her own loan gets that loan's receipt.
            MoneyReturned refund when refund.Guarantee == guarantee.Number && !Settlement.IsOfMove(refund.PaymentKey) =>
                ("sms.guarantee.refunded", refund.Amount, null),
            RepaymentReversed back when back.Guarantee == guarantee.Number =>
                (guarantee.Figures.OwedBack.IsPositive ? OwedBack : "sms.guarantee.reversed", back.Amount, null),
            RepaymentRegistered { Guarantee: null } or RecoveryReceived { Guarantee: null }
                when guarantee.Figures.Refund.IsPositive => ("sms.guarantee.refund", guarantee.Figures.Refund, null),
            _ => null,
        };

    // The borrower does not owe her what has returned a refund, or was too much.
    private static (string, Money?, DateOnly?) Receipt(Money amount, RepaymentAllocation allocation) =>
        (allocation.Credited.IsPositive ? "sms.guarantee.received" : "sms.guarantee.paid", amount, null);

    private const string OwedBack = "sms.guarantee.back", NothingDue = "sms.guarantee.behind";
}
