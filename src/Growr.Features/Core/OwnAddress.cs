namespace Growr.Features.Core;

/// <summary>Where this process takes requests.</summary>
internal sealed class OwnAddress
{
    /// <summary>Gives null until an HTTP server listens.</summary>
    public Func<Uri?> Find { get; set; } = () => null;
}
