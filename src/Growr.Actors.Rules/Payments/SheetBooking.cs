using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Payments.SheetEvents;

namespace Growr.Actors.Payments;

/// <summary>Turns the lines of a sheet into payments. A corrected line first takes its old payment back.</summary>
internal static class SheetBooking
{
    public static ProcessStep Next(EntityId id, SheetView sheet)
    {
        var line = NextLine(sheet);
        var (key, loan) = (KeyOf(sheet, line), line.Loan);
        return line.PaymentKey is { } old
            ? Step("take a line back", new PaymentCommands.ReversePayment(
                IdOf(old), new($"{key}:replace"), ActorId.System, null, line.Reason!)
            {
                On = sheet.On,
            })
            : Step("book a line", new PaymentCommands.AddSheetPayment(IdOf(key),
                new($"{key}:add"), sheet.AgentId, loan.LoanKey, loan.ProjectKey, line.Paid, sheet.On)
            {
                Guarantee = loan.Guarantee,
            });

        EntityId IdOf(PaymentKey payment) => EntityId.Of(id.Tenant, EntityKinds.Payments, payment.Value);

        static ProcessStep Step(string name, IPaymentCommand command) => new(name, command) { InBackground = true };
    }

    public static Decision<ISheetEvent> Settle(SheetView sheet, object reply, EventMeta meta)
    {
        var line = NextLine(sheet);
        return reply switch
        {
            Replies.Refused { Refusal: { Retryable: false } refusal } =>
                Accept<ISheetEvent>(new LineRefused(meta, line.Key, refusal)),
            Replies.Done => Accept<ISheetEvent>(line.PaymentKey is null
                ? new LineBooked(meta, line.Key, KeyOf(sheet, line))
                : new LineReversed(meta, line.Key)),
            _ => AskAgain<ISheetEvent>(),
        };
    }

    private static SheetLine NextLine(SheetView sheet) => sheet.Lines.First(line => line.IsToBook);

    /// <summary>It does not depend on who has sent the sheet, so a second sender cannot pay again.</summary>
    private static PaymentKey KeyOf(SheetView sheet, SheetLine line) =>
        new($"{new Guid(ShortHashes.Sha256($"{sheet.Id}/{line.Key}/{line.Number}").AsSpan(0, 16))}");
}
