using Growr.Actors.Common;

namespace Growr.Host.Demo;

/// <summary>The money of the demo.</summary>
internal static class Shillings
{
    public static Currency Currency { get; } = Currency.Parse("KES");

    public static Money Of(int whole) => new(whole * 100L, Currency);
}
