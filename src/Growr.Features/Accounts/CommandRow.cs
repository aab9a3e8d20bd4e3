namespace Growr.Features.Accounts;

/// <summary>A command about accounts that was carried out, with the keyed hash of what it said.</summary>
internal sealed class CommandRow
{
    public required string Id { get; init; }
    public required string Digest { get; set; }
    public required DateTimeOffset At { get; set; }
}
