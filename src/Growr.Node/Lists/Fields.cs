using System.Data;
using Growr.Actors.Common;

namespace Growr.Node.Lists;

/// <summary>Reads the columns of a row one after the other. No column is NULL: an empty text stands for none.</summary>
public sealed class Fields(IDataRecord row)
{
    private int _next;

    public string Text() => row.GetString(_next++);

    public string? TextOrNull() => Text() is { Length: > 0 } text ? text : null;

    public long Number() => row.GetInt64(_next++);

    public int? PositiveOrNull() => Number() is > 0 and var number ? (int)number : null;

    public bool Flag() => Number() != 0;

    public byte[] Bytes() => (byte[])row.GetValue(_next++);

    public DateOnly? Day() => Place.DayAt(Text());

    public Money Amount() => Place.AmountAt(Text());

    public ActorId? Person() => TextOrNull() is { } id ? new ActorId(id) : null;

    public RowOwner Owner() => new(TextOrNull(), Person());
}
