using Microsoft.Extensions.DependencyInjection;

namespace Growr.Node.Hosting;

internal static class ServiceLookup
{
    /// <exception cref="InvalidOperationException">No feature has added it.</exception>
    public static T Get<T>(this IServiceProvider services) where T : notnull => services.GetRequiredService<T>();
}
