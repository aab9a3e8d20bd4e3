using System.Data.Common;
using Growr.Actors.Common;
using Growr.Actors.Tests.Support;

namespace Growr.Actors.Tests.Common;

public sealed class PooledConnectionTests : IDisposable
{
    private readonly TempFolder _folder = new();
    private readonly SqliteDatabase _file;

    public PooledConnectionTests()
    {
        _file = SqliteDatabase.Create(Path.Combine(_folder.Path, "a.db"), new() { Pooling = Pooling.Own, IdleMax = 1 });
        _file.Change(connection => connection.Run("CREATE TABLE t AS SELECT 1 n UNION SELECT 2"));
    }

    [Fact]
    public void A_statement_stays_compiled_and_takes_new_values()
    {
        Assert.Equal([2, 1, 0], Enumerable.Range(0, 3).Select(Above));
        Assert.True(IsKept(Count));
    }

    [Fact]
    public void Statements_that_are_used_once_do_not_pile_up_or_keep_a_later_one_out()
    {
        for (var i = 0; i < 1_000; i++)
            _file.Use(connection => connection.Scalar($"SELECT {i}"));
        Above(0);
        Assert.Equal((false, true), (IsKept("SELECT 0"), IsKept(Count)));
    }

    [Fact]
    public void A_transaction_that_is_left_open_is_rolled_back()
    {
        using (var connection = Open())
        {
            _ = connection.BeginTransaction();
            connection.Run("DELETE FROM t");
        }
        Assert.Equal(2, Above(0));
    }

    [Fact]
    public void A_reader_that_is_left_open_shows_nobody_else_its_old_rows()
    {
        var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText = "SELECT n FROM t";
        Assert.True(command.ExecuteReader().Read());
        connection.Dispose();
        using (var other = _file.Open())
            other.Run("DELETE FROM t");
        Assert.Equal(0, Above(0));
    }

    public void Dispose()
    {
        _file.Close();
        _folder.Dispose();
    }

    private long Above(int least)
    {
        using var connection = Open();
        return connection.Rows(Count, row => row.GetInt64(0), least)[0];
    }

    private DbConnection Open()
    {
        var connection = _file.NewPooledConnection();
        connection.Open();
        return connection;
    }

    private bool IsKept(string text) => _file.Use(connection => PlainSql.TakeKept(connection, text)) is not null;

    private const string Count = "SELECT count(*) FROM t WHERE n > @p1";
}
