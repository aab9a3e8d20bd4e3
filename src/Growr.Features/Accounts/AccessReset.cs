namespace Growr.Features.Accounts;

/// <summary>
/// Somebody else has made a code for an account's password, removed its authenticator or changed its address.
/// </summary>
/// <param name="By">ID of that admin or operator.</param>
/// <param name="At">When they did it.</param>
public sealed record AccessReset(ActorId By, DateTimeOffset At);
