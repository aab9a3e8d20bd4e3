using Growr.Actors.Common;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Guarantees;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;

namespace Growr.Host.Tests.Simulation;

/// <summary>
/// A condition holds when the money leaves. Before each step of a payout, one condition lapses for a moment, and the
/// step must then be refused.
/// </summary>
internal static class ConditionLaw
{
    /// <summary>The commands that bring a loan's money nearer to its borrower, with the keys that they name.</summary>
    public static readonly Dictionary<Type, Func<UseCase, object>> Steps = new()
    {
        [typeof(AddDisbursement)] = step => ((AddDisbursement)step).LoanKey,
        [typeof(ConfirmDisbursement)] = step => ((ConfirmDisbursement)step).Key,
        [typeof(SendPayout)] = step => ((SendPayout)step).Key,
        [typeof(SendPayouts)] = step => ((SendPayouts)step).Keys[0],
        [typeof(RenewPayout)] = step => ((RenewPayout)step).Key,
        [typeof(SubmitSigned)] = step => ((SubmitSigned)step).Key,
    };

    public static async Task RunAsync(Play play, Office office, Order order, Random dice)
    {
        if (Steps.GetValueOrDefault(order.Command.GetType())?.Invoke(order.Command) is not { } key
            || await BorrowerAsync(play, office, key) is not { } borrower
            || await office.LoanAsync(borrower) is not { Status: LoanStatus.Approved, MisenteredPayout: null }
            // A second signature only raises the fee of money that has left.
            || office.Done.Exists(done => done.Command is SubmitSigned signed && key.Equals(signed.Key)))
            return;
        var (lapse, begin, end) = dice.Pick([.. await LapsesAsync(office, borrower)]);
        await office.EnterAsync(new(begin, office.Admin));
        // A proof or a code records money that has left, so the office must have been warned before it paid.
        var hasLeft = order.Command is ConfirmDisbursement { Key: var payout }
            ? (await office.AskAsync(new CheckPayment(payout))).Obstacle is null
            : await Office.IsAcceptedAsync(() => office.EnterAsync(order));
        if (hasLeft)
            throw new FailedCheckException("a condition", $"{order.Command} goes on for {borrower.Name}, but {lapse}");
        await office.EnterAsync(new(end, office.Admin));
    }

    private static async Task<Borrower?> BorrowerAsync(Play play, Office office, object key)
    {
        PaymentView? payment = null;
        if (key is PaymentKey paid)
            await Office.IsAcceptedAsync(async () => payment = await office.AskAsync(new GetPayment(paid)));
        var loan = payment is { Status: PaymentStatus.Pending } ? payment.Facts.LoanKey : key;
        return play.Borrowers.Find(borrower => loan.Equals(borrower.Loan[office]));
    }

    private static async Task<List<Lapse>> LapsesAsync(Office office, Borrower borrower)
    {
        var person = borrower.Person[office];
        List<Lapse> lapses = [Blocking("she", person.Id)];
        if ((await office.AskAsync(new ListIssued(person.Id, "community-membership"))).Edges is [{ Node: var only }])
            lapses.Add(new("her credential is suspended",
                new SuspendVC(only.Id, StatusReason.UnderReview), new ResumeVC(only.Id, StatusReason.ReviewOver)));
        foreach (var id in borrower.Guarantors.Select(guarantor => guarantor.Person[office].Id))
            lapses.AddRange(Blocking("a guarantor", id), new("a guarantor's limit has fallen",
                new SetGuaranteeLimit(1m.Kes(), id), new SetGuaranteeLimit(UserId: id)));
        return lapses;
    }

    private static Lapse Blocking(string who, ActorId person) =>
        new($"{who} is blocked", new BlockUser(person, "Stolen phone"), new UnblockUser(person, "It was found"));

    private sealed record Lapse(string Text, UseCase Begin, UseCase End);
}
