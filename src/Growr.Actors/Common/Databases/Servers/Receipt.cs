using System.Data;
using System.Globalization;
using Npgsql;

namespace Growr.Actors.Common;

/// <summary>
/// One transaction's part in the <see cref="Receipts"/>. Run <see cref="Statement"/> in the transaction, call
/// <see cref="Confirm"/> after its commit, and dispose it after the transaction and before the connection.
/// </summary>
public sealed class Receipt : IDisposable
{
    private readonly Receipts _receipts;
    private readonly Receipts.Lane _lane;
    private readonly ServerLink _link;
    private readonly NpgsqlConnection _connection;
    private readonly StandbyWait _wait;
    private bool _hasEnded;

    internal Receipt(Receipts receipts, ServerLink link, NpgsqlConnection connection)
    {
        _receipts = receipts;
        _lane = receipts.Take();
        _link = link;
        _connection = connection;
        _wait = new StandbyWait(connection);
    }

    public string Lane => _lane.Name;

    public long Number => _lane.Given;

    public string Statement => Receipts.Raising($"'{Lane}'", Number.ToString(CultureInfo.InvariantCulture));

    /// <summary>From now on every server must have this transaction.</summary>
    /// <exception cref="NpgsqlException">It may be lost, and must not be acknowledged.</exception>
    public void Confirm()
    {
        // EF Core has closed its connection by now, which must not pass for a lost one.
        _hasEnded = true;
        _wait.RequireConfirmed();
        // The next server may have been checked already, without this receipt.
        _link.UnlessCut(() => _receipts.Confirm(_lane));
    }

    public void Dispose()
    {
        _wait.Dispose();
        if (_wait.WasCancelled) _link.Owner.DoubtStandby();
        _receipts.GiveBack(_lane, mayBeLocked: !_hasEnded && _connection.State != ConnectionState.Open);
    }
}
