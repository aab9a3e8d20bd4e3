namespace Growr.Features.Accounts;

/// <summary>Data that stays when a person is erased.</summary>
/// <param name="What">What it is, in words.</param>
/// <param name="Why">Why it stays, in words.</param>
internal sealed record KeptData(string What, string Why);
