namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>NBitcoin reports bytes that it cannot read by many kinds of exception, some of which quote them.</summary>
internal static class Malformed
{
    public static T? AsNull<T>(Func<T?> read) where T : class
    {
        try
        {
            return read();
        }
        catch (Exception fault) when (fault is FormatException or ArgumentException or IOException
            or InvalidOperationException or InvalidDataException or OverflowException or IndexOutOfRangeException
            or NotSupportedException or KeyNotFoundException or NBitcoin.PSBTException)
        {
            return null;
        }
    }
}
