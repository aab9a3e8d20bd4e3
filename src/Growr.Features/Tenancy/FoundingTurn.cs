namespace Growr.Features.Tenancy;

/// <summary>Organizations are made one at a time.</summary>
internal sealed class FoundingTurn() : SemaphoreSlim(1);
