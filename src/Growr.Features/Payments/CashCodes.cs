using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>
/// Keeps one code for a cash repayment valid for each loan, and counts those that nobody confirmed. The loan's lock has
/// a row from a code until its confirmation.
/// </summary>
internal sealed class CashCodes(AccountsStore store, PendingCodes pending)
{
    private readonly KeyedLock _turns = new();

    /// <summary>Has a payment made, and voids earlier ones of its loan that still wait.</summary>
    /// <exception cref="RefusedError">RATE_LIMITED, or the refusal of the payment, which does not count.</exception>
    public Task<CodeSent> MakeAsync(Call call, LoanKey loan, PaymentKey key, Func<Task<CodeSent>> make) =>
        _turns.RunAsync([loan.Value], async () =>
        {
            var door = call.CashDoorOf(loan);
            var earlier = await store.ReadAsync(new(Find, door), row => row.TextOrNull(0));
            var sent = await (earlier is [] ? make() : call.CountAsync(door, LockPolicy.CashCode, make));
            sent.Reply.OrThrow();
            await VoidOthersAsync(call, loan, key, earlier.SingleOrDefault());
            await store.WriteAsync(Row(InsertOrName, call, door, tries: 1, key));
            return sent;
        });

    /// <summary>For a repeated request, whose first try may have ended before its row was stored.</summary>
    public Task RepeatAsync(Call call, LoanKey loan, PaymentKey key) =>
        store.WriteAsync(Row(InsertIfMissing, call, call.CashDoorOf(loan), tries: 0, key));

    /// <summary>A repayment was confirmed: the count starts again. The row stays if another payment may wait.</summary>
    public static void Forgive(Call call, LoanKey loan, PaymentKey confirmed)
    {
        var door = call.CashDoorOf(loan);
        call.WithAudit.AddRange([new(Delete, door, confirmed.Value), new(Reset, door)]);
    }

    // The newest may not be in the book yet, and the row lacks one after a crash, or from a release before 1.2.0.
    private async Task VoidOthersAsync(Call call, LoanKey loan, PaymentKey key, string? waiting)
    {
        var others = call.PaymentsOf(loan)
            .Where(one => one is { Direction: PaymentDirection.Repayment, Rail: PaymentRail.Cash })
            .Where(one => one.Status == PaymentStatus.Pending).Select(one => one.Key.Value)
            .Concat(waiting is null ? [] : [waiting]);
        foreach (var other in others.Where(one => one != key.Value).ToHashSet())
        {
            // One that is being confirmed in this moment stays: its money counts.
            await call.Node.Payments.Send(new PaymentCommands.FailPayment(
                call.IdOf(new PaymentKey(other)), new($"instead:{key}"), call.User, "Another code was asked for."));
            pending.Forget(other);
        }
    }

    private static Sql Row(string text, Call call, string door, int tries, PaymentKey key) =>
        new(text, door, tries, (call.Now + 2 * LockPolicy.CashCode.WaitMax).ToUnixTimeMilliseconds(), key.Value);

    private const string Find = """SELECT "Waiting" FROM locks WHERE "Door" = @p1""";

    private const string Insert = """
        INSERT INTO locks ("Door", "Tries", "Locks", "ForgottenAt", "Version", "Waiting")
        VALUES (@p1, @p2, 0, @p3, 1, @p4) ON CONFLICT ("Door")
        """;

    private const string InsertOrName = $"""{Insert} DO UPDATE SET "Waiting" = @p4""";
    private const string InsertIfMissing = $"{Insert} DO NOTHING";
    private const string Delete = """DELETE FROM locks WHERE "Door" = @p1 AND "Waiting" = @p2""";

    private const string Reset = """
        UPDATE locks SET "Tries" = 0, "Locks" = 0, "ShutUntil" = NULL, "Version" = "Version" + 1 WHERE "Door" = @p1
        """;
}
