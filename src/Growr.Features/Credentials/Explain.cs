using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>The checks of a verification result, and why those that failed did, in plain words.</summary>
[Needs(Act.ExplainResults)]
internal sealed record Explain(string ResultId) : Query<Explanation>
{
    protected override async Task<Explanation> RunAsync(Call call)
    {
        // A result has the ID of its request.
        return await call.FindRequestAsync(Input.Id(ResultId)) is { Result: { } result } request
            && (call.Scope == Scope.ResultOnly || request.For == call.User)
            ? Explanation.Of(result, request, call.Caller.Language)
            : throw RefusedError.NotFound("No such result.");
    }
}
