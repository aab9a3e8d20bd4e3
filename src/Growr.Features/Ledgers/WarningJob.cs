using Growr.Actors.Books;
using Growr.Actors.Investing;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Ledgers;

/// <summary>
/// Looks for new warnings every hour, because time alone raises some. Its keys are the lenders of this node, and the
/// node itself for the investments on other nodes.
/// </summary>
internal sealed class WarningJob(
    GrowrNode node, LocalLedgers ledgers, ILedgersElsewhere elsewhere, WarningPost post, Outbox outbox)
    : Job<TenantId>("warnings")
{
    public override TimeSpan FindEvery => TimeSpan.FromHours(1);

    public override TimeSpan AfterFault => TimeSpan.FromMinutes(10);

    public override int KeysAtOnceMax => 2;

    public override Task<IEnumerable<TenantId>> FindAsync() => Found(
    [
        MembershipRules.Node,
        .. node.Organizations.Where(one => !one.IsSandbox && !one.IsFund).Select(one => one.Id).Where(node.Has),
    ]);

    public override async Task<Next> RunAsync(TenantId key, CancellationToken stop)
    {
        await (key == MembershipRules.Node ? elsewhere.WarnAsync(stop) : WarnAsync(key, stop));
        return Next.Rest(TimeSpan.FromSeconds(10));
    }

    protected override TenantId? OwnerOf(TenantId key) => key == MembershipRules.Node ? null : key;

    private async Task WarnAsync(TenantId lender, CancellationToken stop)
    {
        foreach (var place in node.BooksOf(lender).ReadIfSound("funding", IntentRows.All)
            .Select(one => IntentGateway.IdOf(lender, one.Id)).Distinct())
        {
            stop.ThrowIfCancellationRequested();
            // Guests are warned by their own nodes.
            if ((await node.Intents.Find(place))?.Intents.FirstOrDefault(one => one.Contract?.Investor is not null)
                is not { } intent || GuestId.IsOne(intent.Investor))
                continue;
            var own = await ledgers.OfAsync(lender, intent.Investor, intent.ProjectKey);
            await post.TellAsync(place.Key, own.Ledger.Warnings,
                (_, command) => outbox.TellAsync(Notice.InvestmentWarning, intent.Investor, lender, command));
        }
    }
}
