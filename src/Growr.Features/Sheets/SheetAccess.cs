using System.Collections.Immutable;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Sheets;

/// <summary>What the use cases about groups and sheets share: whose they are, and how a command is sent.</summary>
internal static class SheetAccess
{
    /// <summary>The agent whose groups and sheets the caller's right is limited to; null if it reaches all.</summary>
    /// <exception cref="RefusedError">FORBIDDEN for people outside the office.</exception>
    public static ActorId? OwnAgent(this Call call)
    {
        var scope = Rights.Of(call.Caller.Role, Act.ReadLoans);
        (call with { Scope = scope }).Needs(Scope.OwnOrganization, Scope.AssignedBorrowers);
        return scope == Scope.AssignedBorrowers ? call.User : null;
    }

    public static async Task<SheetView?> FindSheetAsync(this Call call, string id)
    {
        var agent = call.OwnAgent();
        return await call.Get<SheetIndex>().FindAsync(call.OwnTenant, Input.Id(id, "id")) is { } sheet
            && (agent is null || agent == sheet.AgentId || agent == sheet.FormerAgentId) ? sheet : null;
    }

    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static async Task<SheetView> SheetAsync(this Call call, string id) =>
        await call.FindSheetAsync(id) ?? throw new RefusedError(SheetRules.Unknown);

    public static EntityId SheetIdOf(this Call call, string id) => Sheet.IdOf(call.OwnTenant, id);

    /// <summary>Sends a command, and answers with the sheet. A refusal can change a sheet, too.</summary>
    public static async Task<ShownSheet> ChangeAsync(this Call call, ISheetCommand command)
    {
        var (reply, index) = (await call.Node.Entities.Send(command), call.Get<SheetIndex>());
        var sheet = await index.FindAsync(call.Tenant, command.EntityId.Key);
        if (sheet is not null && call.Receipt is null)
        {
            await index.NoteAsync(call.Tenant, sheet);
            call.Get<SheetJob>().Wake(call.Tenant);
        }
        reply.OrThrow();
        return await ShownSheet.OfAsync(call, sheet!);
    }

    /// <summary>The loans of those members who are still with the group's agent.</summary>
    public static async Task<List<LoanEntry>> LoansOfAsync(this Call call, GroupView group)
    {
        var members = (await call.Get<People>().FindAsync(call.Tenant, group.MemberIds)).Values
            .Where(person => person.AgentId == group.AgentId).Select(person => person.Id);
        return (await call.Get<PeopleIndex>().LinkedAsync(call.Tenant)).RowsOf(Tables.Loans, new RowQuery(), members);
    }

    /// <summary>
    /// The lines that may be posted already: their loan has the same amount in cash on the sheet's day from another
    /// entry, or their guarantor no longer owes that much.
    /// </summary>
    public static async Task<ImmutableArray<LoanKey>> DoublesAsync(
        this Call call, SheetView sheet, IEnumerable<SheetAmount> lines)
    {
        var found = await Task.WhenAll(lines.Select(async line =>
        {
            if (await IsAboveDemandAsync(call, sheet, line))
                return (Key: line.Key(), IsDouble: true);
            var loan = await call.Node.Lending.Find(call.Tenant, line.LoanKey);
            var same = await Task.WhenAll(
                from paid in loan?.Payments ?? []
                where !paid.IsReversed && paid.On == sheet.On && paid.Amount == line.Amount
                    && paid.Guarantee == line.Guarantee
                select call.Node.Payments.Find(call.Tenant, paid.PaymentKey));
            return (Key: line.Key(), IsDouble: same.Any(payment => payment?.Facts.Rail == PaymentRail.Cash));
        }));
        return [.. found.Where(one => one.IsDouble).Select(one => one.Key)];
    }

    private static async Task<bool> IsAboveDemandAsync(Call call, SheetView sheet, SheetAmount paid)
    {
        if (paid.Guarantee is not { } number || paid.Amount.Currency != sheet.Currency)
            return false;
        var due = (await call.Get<Guarantors>().OfAsync(call.Tenant, paid.LoanKey))!.Guarantees[number - 1].Figures.Due;
        // A correction replaces what its line has booked.
        return paid.Amount > due + sheet.Lines.First(line => line.Key == paid.Key()).Booked;
    }
}
