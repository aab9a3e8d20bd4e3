using System.Collections.Immutable;
using Growr.Actors.Payments;
using Growr.Features.Payments;

namespace Growr.Features.Sheets;

/// <summary>The cash that a person answers for, in the organization's currency.</summary>
/// <param name="AgentId">ID of the person's account.</param>
/// <param name="Held">Cash that the books say the person has.</param>
/// <param name="Unbooked">Cash on their sheets that is not booked yet, because it waits or has a problem.</param>
/// <param name="Unconfirmed">The deposits that they have entered themselves since their first sheet, and that neither
/// a bank statement nor `confirmDeposit` has confirmed.</param>
internal sealed record AgentCash(ActorId AgentId, Money Held, Money Unbooked, ImmutableArray<CashDeposit> Unconfirmed)
{
    /// <summary>The sum of all three, which `agentCashMax` limits.</summary>
    public Money Total => Held + Unbooked + CashFloat.Sum(Unconfirmed, Held.Currency);

    /// <param name="call">The call.</param>
    /// <param name="sheets">Those that are not settled. Read them first, so that no line is missed while it is booked.
    /// </param>
    /// <param name="agent">Null for everybody who has had cash or a sheet.</param>
    internal static async Task<List<AgentCash>> ReadAsync(Call call, List<SheetView> sheets, ActorId? agent)
    {
        var (moved, zero) = (await CashMovements.ReadAsync(call), Money.Zero(call.Organization.Currency));
        var (first, all) = (await call.Get<SheetIndex>().FirstAsync(call.Tenant), new List<AgentCash>());
        foreach (var person in agent is { } one ? [one] : moved.People.Union(first.Keys))
        {
            var since = first.GetValueOrDefault(person, DateTimeOffset.MaxValue);
            all.Add(new(person,
                (await moved.OfAsync(person)).FirstOrDefault(cash => cash.Held.Currency == zero.Currency)?.Held ?? zero,
                sheets.Where(sheet => sheet.AgentId == person).Aggregate(zero, (sum, sheet) => sum + sheet.Unbooked()),
                [
                    .. from entry in await CashBook.OfAsync(call.Node, call.FloatOf(person))
                       where entry.IsUnseen() && entry.At >= since
                       select entry.Slip(),
                ]));
        }
        return all;
    }
}
