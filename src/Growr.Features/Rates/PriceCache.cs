using Growr.Node.Outbound;

namespace Growr.Features.Rates;

/// <summary>
/// The last answer of each source, for all organizations of the process. Sources are asked only when somebody needs a
/// price, and at most once a minute.
/// </summary>
internal sealed class PriceCache(RateSettings settings, TimeProvider clock)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMinutes(1);

    private readonly Lock _turn = new();
    private readonly PriceList?[] _last = new PriceList?[settings.Sources.Count];
    private Task _asking = Task.CompletedTask;
    private DateTimeOffset _askedAt;

    /// <summary>The rate of each source that has ever named one, however old.</summary>
    public async Task<List<ExchangeRate>> RatesAsync(string token, Currency currency) =>
        [.. (await ListsAsync()).Select(list => list.RateOf(token, currency)).OfType<ExchangeRate>()];

    /// <summary>The last answer of each source that has ever answered.</summary>
    public async Task<List<PriceList>> ListsAsync()
    {
        lock (_turn)
            if (_asking.IsCompleted && (clock.GetUtcNow() - _askedAt).Duration() >= Pause)
                (_askedAt, _asking) = (clock.GetUtcNow(), Task.WhenAll(settings.Sources.Select(RefreshAsync)));
        await _asking.WaitAsync(CancellationToken.None);
        return [.. _last.OfType<PriceList>()];
    }

    private async Task RefreshAsync(RateSource source, int index) =>
        _last[index] = await AskAsync(source) ?? _last[index];

    /// <summary>Null if the source was not reached, was slow, or sent too much or no prices.</summary>
    private async Task<PriceList?> AskAsync(RateSource source)
    {
        using var http = OperatorHttp.To(source.Url, settings.Within);
        try
        {
            using var answer = await http.GetAsync(source.Url);
            return answer.IsSuccessStatusCode && answer.Headers.Age.GetValueOrDefault() is var age
                && age < RateRules.AgeMax
                ? source.Read(await answer.Content.ReadAsByteArrayAsync(), clock.GetUtcNow() - age)
                : null;
        }
        // The last two are thrown for a body that is not compressed as its head says.
        catch (Exception fault) when (fault is HttpRequestException or IOException or OperationCanceledException
            or InvalidDataException or InvalidOperationException)
        {
            return null;
        }
    }
}
