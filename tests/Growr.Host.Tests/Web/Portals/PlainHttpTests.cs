using Growr.Host.Tests.Features.Loans;

namespace Growr.Host.Tests.Web.Portals;

public sealed class PlainHttpTests(LendingHouse house)
{
    [Theory]
    [InlineData("sign-in", "office.example", null, null, true)]
    [InlineData("join", "192.0.2.7:8080", null, null, true)]
    [InlineData("forgot", "office.example", "X-Forwarded-Proto", "http", true)]
    [InlineData("sign-in", "office.example", "X-Forwarded-Proto", "https", false)]
    [InlineData("sign-in", "office.example", "Sec-Fetch-Site", "none", false)]
    [InlineData("sign-in", "localhost:8080", null, null, false)]
    [InlineData("impact", "office.example", null, null, false)]
    public async Task A_page_with_a_form_says_that_it_needs_HTTPS(
        string place, string hostHeader, string? header, string? value, bool isWarned)
    {
        using var http = new HttpClient { DefaultRequestHeaders = { Host = hostHeader } };
        if (header is not null)
            http.DefaultRequestHeaders.Add(header, value);
        var page = await http.GetStringAsync(
            new Uri(house.Public.Endpoint, $"/{place}"), TestContext.Current.CancellationToken);
        Assert.Equal(isWarned, page.Contains("This page needs HTTPS.", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_form_without_its_cookie_names_that_cause()
    {
        var browser = PageClient.Of(house.Public);
        var form = await browser.FillAsync("sign-in", "phone", "phone=+254722000111", "pin=4829");
        browser.Cookies.Clear();
        (await browser.PostAsync("sign-in", form)).Says("your browser sent no cookie. Use HTTPS");
    }
}
