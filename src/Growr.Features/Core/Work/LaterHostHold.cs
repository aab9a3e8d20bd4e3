using Growr.Features.Core.Store;

namespace Growr.Features.Core.Work;

/// <summary>
/// Holds the payouts of an organization that seems to have gone on at another node without this one knowing. Both
/// could pay the same loans out.
/// </summary>
internal static class LaterHostHold
{
    /// <summary>Each host that holds payouts has a mark below this one, with the time when it was seen.</summary>
    public static readonly Mark<DateTimeOffset> Marks = Mark.Instant("later-host:");

    /// <summary>Why no money may leave; null without a hold.</summary>
    public static async Task<Refusal?> OfAsync(AccountsStore store, TenantId tenant) => await store.ReadAsync(
        new Sql("""SELECT 1 FROM followers WHERE "TenantId" = @p1 AND "Name" LIKE @p2 LIMIT 1""",
            tenant.Value, Marks.Name + "%"), _ => true) is [] ? null : Held;

    private static Refusal Held => new(Codes.RailUnavailable,
        "Your organization seems to work at another host too. Payouts wait until its admins have decided.");
}
