using Growr.Features.Nostr.Gifts;
using Growr.Features.Relays;

namespace Growr.Host.Tests.Features.Nostr;

public sealed class ZapRequestTests
{
    private static readonly NostrKey Giver = NostrKey.New(), Project = NostrKey.New();

    [Theory]
    [InlineData("p=US amount=21000", true)]
    [InlineData("p=US e=OTHER a=30023:US:news", true)]
    [InlineData("amount=21000", false)]
    [InlineData("p=OTHER", false)]
    [InlineData("p=US p=OTHER", false)]
    [InlineData("p=US p", false)]
    [InlineData("p=US e=US e=OTHER", false)]
    [InlineData("p=US e=post", false)]
    [InlineData("p=US a=news", false)]
    [InlineData("p=US amount=21000000", false)]
    [InlineData("p=US amount=21000 amount=21000000", false)]
    public void A_request_names_the_project_once_and_no_other_amount(string tags, bool isTaken) =>
        Assert.Equal(isTaken, IsTaken(Request(tags)));

    [Fact]
    public void A_request_that_is_forged_long_or_of_another_kind_is_refused()
    {
        Assert.False(IsTaken(Request("p=US") with { Signature = Request("p=OTHER").Signature }));
        Assert.False(IsTaken(Request($"p=US x={new string('x', 4_000)}")));
        Assert.False(IsTaken(Giver.Sign(1, 1, [["p", Project.Public]], "")));
    }

    [Fact]
    public void A_receipt_made_twice_is_one_event_and_takes_only_its_subject_from_the_giver()
    {
        var zap = ZapRequest.Stored(Request("p=US e=OTHER a=30023:US:news bolt11=mine P=US").ToJson());
        var paidAt = DateTimeOffset.FromUnixTimeSeconds(77);
        var receipt = zap.Receipt(Project, "invoice", paidAt);
        Assert.Equal((77, receipt.Id), (receipt.CreatedAt, zap.Receipt(Project, "invoice", paidAt).Id));
        Assert.Equal(["p", "e", "a", "P", "bolt11", "description"], receipt.Tags.Select(tag => tag[0]));
        Assert.Equal([Giver.Public], receipt.Values("P"));
    }

    private static bool IsTaken(NostrEvent one) => ZapRequest.RefusalOf(one.ToJson(), Project.Public, 21_000) is null;

    private static NostrEvent Request(string tags) => Giver.Sign(9734, 1,
        [.. tags.Replace("US", Project.Public).Replace("OTHER", Giver.Public).Split(' ').Select(tag => tag.Split('='))],
        "");
}
