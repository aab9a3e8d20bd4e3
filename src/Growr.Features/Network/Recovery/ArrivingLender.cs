using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Witnessing;

namespace Growr.Features.Network.Recovery;

/// <summary>What the network's tables ask of an organization that arrives from another node.</summary>
internal static class ArrivingLender
{
    public static void Admit(MovingData data)
    {
        var did = data.Secret.DidOf(data.Tenant);
        if (HostHas("remote_intents", "OrganizationDid"))
            data.Clash("This node invests in it, and cannot do so in a lender of its own. Choose another node.");
        if (HostHas("network_mirrored_books", "Organization"))
            data.Clash("This node is its witness, and cannot witness a lender of its own. Choose another node.");
        var listed = data.Host.Rows("""SELECT 1 FROM network_listings WHERE "Did" <> @p1""", _ => true, did).Count;
        if (listed >= OrganizationSet.CountMax)
            data.Clash("This node lists as many organizations as it can. Choose another node.");
        data.Tables.Run("""UPDATE network_listings SET "Did" = @p1, "Manifest" = NULL""", did);
        KeepCosignatures(data, did);
        if (!data.GoesBack) KeepInvestorsBooks(data);

        bool HostHas(string table, string column) =>
            data.Host.Rows($"""SELECT 1 FROM {table} WHERE "{column}" = @p1 LIMIT 1""", _ => true, did) is not [];
    }

    // A node that has watched the lender holds some of them already.
    private static void KeepCosignatures(MovingData data, string did) => data.Change(db =>
    {
        var held = data.Host.Rows(
            """SELECT "Witness", "Month" FROM network_cosignatures WHERE "Organization" = @p1 AND "TenantId" IS NULL""",
            row => (row.GetString(0), row.GetInt32(1)), did).ToHashSet();
        foreach (var row in db.Set<Witnessing.CosignatureRow>().ToList())
            if (!Cosignature.TryRead(row.Text, data.Organization.MovedAt!.Value, out var signed)
                || signed.Witness != row.Witness || signed.Organization != did || row.Organization != did)
                throw new InvalidDataException("It has a cosignature that is forged, postdated or about others.");
            else if (held.Contains((row.Witness, row.Month)))
                db.Remove(row);
    });

    // Those of a replaced organization are still on the disk, and its deletion finds them by these rows.
    private static void KeepInvestorsBooks(MovingData data) => data.Change(db => db.AddRange(data.Host.Rows(
        """SELECT "Name", "ProjectKey" FROM investors_books WHERE "TenantId" = @p1""",
        row => new Guests.InvestorsBookRow
        {
            TenantId = data.Tenant.Value,
            Name = row.GetString(0),
            ProjectKey = row.GetString(1),
            IsClosed = true,
        }, data.Tenant.Value)));
}
