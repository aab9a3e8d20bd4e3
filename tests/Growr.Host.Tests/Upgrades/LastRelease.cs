namespace Growr.Host.Tests.Upgrades;

/// <summary>Tests that run the last release, which <c>tests/setup</c> has built.</summary>
[CollectionDefinition, Requires(Need.Build, Need.PostgreSql)]
public sealed class LastRelease;
