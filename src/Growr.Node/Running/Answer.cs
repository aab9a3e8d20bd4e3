using Growr.Actors.Common;

namespace Growr.Node.Running;

/// <summary>What was asked for, or why not.</summary>
public abstract record Answer<T>
{
    private Answer() { }

    public sealed record Granted(T Value) : Answer<T>;

    public sealed record Refused(Refusal Refusal) : Answer<T>;

    public static implicit operator Answer<T>(T value) => new Granted(value);

    public static implicit operator Answer<T>(Refusal refusal) => new Refused(refusal);
}
