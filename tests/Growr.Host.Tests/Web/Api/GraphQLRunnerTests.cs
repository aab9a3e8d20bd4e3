using GraphQL.Resolvers;
using GraphQL.Types;
using Growr.Actors.Common;
using Growr.Features.Core;
using Growr.Host.Tests.Support;
using Growr.Web.Api;
using Growr.Web.Http;
using Microsoft.Extensions.Logging.Abstractions;

namespace Growr.Host.Tests.Web.Api;

public sealed class GraphQLRunnerTests
{
    [Fact]
    public async Task A_document_that_takes_too_long_is_answered_so_and_may_be_sent_again()
    {
        var query = new ObjectGraphType { Name = "Query" };
        query.AddField(new FieldType { Name = "slow", ResolvedType = new StringGraphType(),
            Resolver = new FuncFieldResolver<object?>(async context =>
        {
            await Task.Delay(Timeout.Infinite, context.CancellationToken);
            return null;
        }) });
        using var schema = new Schema { Query = query };
        var metrics = new ApiMetrics(Gauges.Unread);
        var runner = new GraphQLRunner(schema, HttpSettings.Plain with { AnswerWithin = TimeSpan.FromMilliseconds(1) },
            metrics, NullLogger.Instance);
        var result = await runner.OneAsync(new GraphQLRequest("{ slow }", null, null, null), Caller.Public, "trace",
            TestContext.Current.CancellationToken);
        var told = Assert.IsType<ApiError>(Assert.Single(result.Errors!));
        Assert.Equal((Codes.Timeout, true), (told.Refusal.Code, told.Refusal.Retryable));
    }
}
