using GraphQLParser;
using Growr.Host.Tests.Features.Loans;
using Growr.Web.Api;

namespace Growr.Host.Tests.Web.Api;

/// <summary>A document that was valid once is checked less, and only where that is safe.</summary>
public sealed class KeptDocumentTests(LendingHouse house)
{
    [Theory]
    [InlineData("mutation($id: ID!) { a(commandId: $id) { key } }", true)]
    [InlineData("query($n: Int) { a { b(first: $n) { key } } }", false)]
    [InlineData("query($n: Int) { a(last: $n) { key } }", false)]
    [InlineData("query($no: Boolean!) { a { b @skip(if: $no) } }", false)]
    [InlineData("query($no: Boolean!) { ... @skip(if: $no) { a } }", false)]
    [InlineData("query($n: Int) { ...f } fragment f on Query { a(first: $n) { key } }", false)]
    public void Its_cost_is_fixed_only_if_no_variable_can_change_it(string document, bool isFixed) =>
        Assert.Equal(isFixed, Cost.IsFixed(Parser.Parse(document)));

    [Fact]
    public async Task Its_variables_are_still_checked()
    {
        const string document = "query($name: String!) { __type(name: $name) { name } }";
        await house.Admin.DataAsync(document, new { name = "Query" });
        Assert.Equal("VALIDATION", await house.Admin.CodeAsync(document, new { name = 7 }));
    }
}
