using System.Text.Json;
using Growr.Actors.Identity.OpenId;
using Growr.Features.Credentials;

namespace Growr.Host.Tests.Features.Credentials;

public sealed class ForeignRequestViewTests
{
    [Fact]
    public void Whoever_asks_for_all_credentials_that_fit_asks_for_something_else_than_for_one()
    {
        var (one, all) = (Asked(isMultiple: false), Asked(isMultiple: true));
        Assert.Equal((false, true), (Assert.Single(one.Credentials).IsMultiple, Assert.Single(all.Credentials).IsMultiple));
        Assert.NotEqual(one.Digest, all.Digest);
    }

    private static ForeignRequestView Asked(bool isMultiple)
    {
        var text = $$"""{"credentials":[{"id":"kyc","format":"dc+sd-jwt","meta":{"vct_values":["urn:growr:credential:kyc:1"]},"claims":[{"path":["aml_clear"]}],"multiple":{{(isMultiple ? "true" : "false")}}}]}""";
        Assert.True(DcqlQuery.TryRead(JsonDocument.Parse(text).RootElement, out var wanted));
        return ForeignRequestView.Of(new ForeignRequest("did:web:verifier.example", new Uri("https://verifier.example/answer"), "nonce", null, wanted));
    }
}
