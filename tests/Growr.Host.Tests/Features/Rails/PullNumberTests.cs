using Growr.Features.Rails.Providers;

namespace Growr.Host.Tests.Features.Rails;

/// <summary>The adapters here have no way to the web, so nothing can leave.</summary>
public sealed class PullNumberTests
{
    [Fact]
    public async Task A_live_paybill_is_not_connected_without_a_pull_number()
    {
        var fault = await Open("https://live.invalid/").ConnectAsync(new("https://node.invalid/"), default);
        Assert.Contains("needs its pull number", fault);
    }

    [Theory]
    [InlineData("https://live.invalid/", false, true)]
    [InlineData("https://live.invalid/", true, false)]
    [InlineData("https://sandbox.safaricom.co.ke/", false, false)]
    public async Task Only_a_live_paybill_reports_that_it_cannot_list_its_payments(
        string url, bool isPayoutsOnly, bool isReported) =>
        Assert.Equal(isReported, await Open(url, isPayoutsOnly).ListAsync(default, default, default) is null);

    [Fact]
    public async Task Without_an_operator_the_balance_is_tried_and_its_role_reported_as_missing()
    {
        var provider = Open("https://live.invalid/");
        var order = new RailOrder(Assert.Single(provider.Balances), Guid.Empty, default, new("https://node.invalid/"));
        Assert.Equal(RefusalCause.Role, (await provider.AskBalanceAsync(order, CancellationToken.None)).Cause);
    }

    private static IMoneyProvider Open(string url, bool isPayoutsOnly = false) => Daraja.Kind.Open(
        new(new(url), new Dictionary<string, string> { ["shortCode"] = "600999" }, Web: null!, TimeProvider.System)
        {
            IsPayoutsOnly = isPayoutsOnly,
        });
}
