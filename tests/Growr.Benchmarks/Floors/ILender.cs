using System.Text.Json;

namespace Growr.Benchmarks.Floors;

/// <summary>A process that lends, as applicants see it.</summary>
internal interface ILender
{
    TimeSpan Processor { get; }

    int CompiledMethods { get; }

    /// <summary>Signs somebody in who has not applied yet.</summary>
    Task<Applicant> SignInAsync();

    /// <summary>Ends when all applications so far are in the books.</summary>
    Task BookedAsync();
}

/// <summary>The two requests of an application.</summary>
/// <param name="AskAsync">Asks what must be shown.</param>
/// <param name="ApplyAsync">Applies with that answer and the presentations for it; throws if there is no loan.</param>
internal sealed record Applicant(Func<Task<JsonElement>> AskAsync, Func<JsonElement, object[], Task> ApplyAsync);
