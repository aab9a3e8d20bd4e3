namespace Growr.Features.Core;

/// <summary>Where this process takes requests.</summary>
/// <param name="Find">Gives null without HTTP.</param>
internal sealed record OwnAddress(Func<Uri?> Find);
