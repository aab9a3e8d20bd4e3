using System.Net.Http.Json;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Benchmarks.Workloads;

namespace Growr.Benchmarks.Floors;

/// <summary>A project of the MoleculerJS services in tests/peers/apply.mjs.</summary>
internal sealed record MoleculerLender(OtherEnd Services, int Port, string CompiledFile, string ProjectKey) : ILender
{
    private static readonly HttpClient Http = new();

    public TimeSpan Processor => Services.Processor;

    public int CompiledMethods =>
        File.ReadLines(CompiledFile).Count(line => line.StartsWith("[completed compiling", StringComparison.Ordinal));

    public async Task<Applicant> SignInAsync()
    {
        var token = (await PostAsync(null, "sessions", new { })).GetProperty("token").GetString();
        return new(
            () => PostAsync(token, "requests", new { ProjectKey }),
            (request, presentations) => PostAsync(token, "applications", new
            {
                commandId = Ids.NewRandom(),
                requestId = request.GetProperty("requestId"),
                ProjectKey,
                amount = 20_000,
                duration = 6,
                presentations,
            }));
    }

    // They answer after their book is synced.
    public Task BookedAsync() => Task.CompletedTask;

    private async Task<JsonElement> PostAsync(string? token, string path, object body)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"http://127.0.0.1:{Port}/{path}");
        (request.Headers.Authorization, request.Content) = (new("Bearer", token), JsonContent.Create(body));
        using var answer = await Http.SendAsync(request);
        var text = await answer.Content.ReadAsStringAsync();
        return answer.IsSuccessStatusCode ? JsonElement.Parse(text) : throw new InvalidOperationException(text);
    }
}
