namespace Growr.Features.Core.Repeats;

/// <summary>Shows that a command was carried out in full. It names no person, and holds no argument.</summary>
/// <param name="Id">A keyed hash of the sender, the kind of command and the client's ID.</param>
/// <param name="Digest">A keyed hash of the arguments.</param>
/// <param name="At">When the command ended.</param>
/// <param name="UsesId">Whether the command uses its ID. Otherwise it cannot recognize its own repeat.</param>
/// <param name="Answer">The answer in JSON, if the command says <see cref="Repeat.KeptAnswer"/>.</param>
internal sealed record CommandReceipt(string Id, string Digest, DateTimeOffset At, bool UsesId, string? Answer);

/// <summary>The ID and digest that the receipt of a running command will have.</summary>
internal sealed record CommandStamp(string Id, string Digest);
