namespace Growr.Host.Tests.Backup;

/// <summary>Is asked once for each copy of the databases; before the first, something else happens.</summary>
internal sealed class CopyClock(Action before) : TimeProvider
{
    public int Copies { get; private set; }

    public override DateTimeOffset GetUtcNow()
    {
        if (Copies++ == 0)
            before();
        return base.GetUtcNow();
    }
}
