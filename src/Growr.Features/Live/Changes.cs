using System.Runtime.CompilerServices;
using System.Text.Json;

namespace Growr.Features.Live;

/// <summary>
/// Values of subscriptions. Each is read as the query of the same thing reads it for the same caller.
/// </summary>
internal static class Changes
{
    /// <summary>One entity by its key, or all of a kind that an organization has.</summary>
    public static Topic TopicOf(Call call, TenantId owner, string kind, string? key) =>
        key is not null ? new Topic.One(EntityId.Of(owner, kind, key))
        : call.Node.Has(owner) ? new Topic.All(owner, kind)
        : throw RefusedError.Invalid("key", "Name one: you belong to no organization.");

    /// <summary>
    /// What a topic's keys stand for. Of one entity nothing is sent twice that looks the same to the caller.
    /// </summary>
    /// <exception cref="RefusedError">NOT_FOUND: the caller cannot see it to begin with.</exception>
    public static async IAsyncEnumerable<T> OfAsync<T>(
        Call call, Topic topic, Func<string, Task<T?>> find, [EnumeratorCancellation] CancellationToken stop)
        where T : class
    {
        string? last = null;
        await foreach (var key in call.Get<LiveNews>().KeysAsync(topic, stop))
        {
            var found = await find(key);
            if (found is null && last is null && topic is not Topic.All)
                throw RefusedError.NotFound("There is nothing with this key.");
            if (found is not null && (topic is Topic.All || IsNews(found, ref last)))
                yield return found;
        }
    }

    /// <summary>Whether a value looks different from the last one, whose place it takes.</summary>
    public static bool IsNews<T>(T value, ref string? last) => last != (last = JsonSerializer.Serialize(value, Wire));

    private static readonly JsonSerializerOptions Wire = WireTypes.JsonOptions();
}
