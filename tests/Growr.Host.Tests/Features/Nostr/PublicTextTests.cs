using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Nostr;
using Growr.Features.Registers;

namespace Growr.Host.Tests.Features.Nostr;

public sealed class PublicTextTests
{
    private static readonly PersonEntry[] Members =
    [
        Member("Halima Wanjiru Njeri", "+254712345678"), Member("José de la Peña", "+22961234987"),
        Member("Hope Ng'ang'a"), Member("Isa Li"), Member("Мария Иванова"), Member(""),
    ];

    [Theory]
    [InlineData("Halima Njeri has two goats")]
    [InlineData("NJERI, halima")]
    [InlineData("Halima W. Njeri")]
    [InlineData("H a l i m a\nN.j.e.r.i")]
    [InlineData("#thankshalimanjeri")]
    [InlineData("Hal\u200bima Nje\u00adri")]
    [InlineData("Hálíma Ｎｊｅｒｉ")]
    [InlineData("𝐇𝐚𝐥𝐢𝐦𝐚 𝐍𝐣𝐞𝐫𝐢")]
    [InlineData("\u041dalima Njeri")]
    [InlineData("H4l1m@ Nj3ri")]
    [InlineData("Hallima Njery")]
    [InlineData("https://pics.example/Jos%C3%A9%20Pe%C3%B1a.jpg")]
    [InlineData("jose de la pena")]
    [InlineData("Hope Nganga")]
    [InlineData("Isa Li")]
    [InlineData("Maria Ivanova")]
    public async Task A_name_is_refused_however_it_is_written(string text) =>
        Assert.StartsWith("This text names the member", await RefusalAsync(text, namesNobody: true));

    [Theory]
    [InlineData("Call +254 799 000 111")]
    [InlineData("Call 0799.000.111")]
    [InlineData("Call 0 7 9 9 - 0 0 0 - 1 1 1")]
    [InlineData("Call ٠٧٩٩٠٠٠١١١")]
    [InlineData("Call O799 OOO 111")]
    [InlineData("Call 712,345,678")]
    [InlineData("Call 61.23.49.87")]
    [InlineData("Call 712 then 345 then 678")]
    [InlineData("Call seven one two tatu nne tano six sept huit")]
    [InlineData("Write to somebody＠mail.example")]
    [InlineData("did:key:z6MkSomebody")]
    public async Task A_contact_is_refused_however_it_is_written(string text) =>
        Assert.StartsWith("This text seems to contain", await RefusalAsync(text, namesNobody: true));

    [Theory]
    [InlineData("We hope for rain", "hope")]
    [InlineData("Halima's goat and I-s-a", "halima, isa")]
    public async Task One_part_of_a_name_is_refused_until_an_admin_confirms_it(string text, string words)
    {
        Assert.Contains($": {words}.", await RefusalAsync(text));
        Assert.Null(await RefusalAsync(text, namesNobody: true));
    }

    [Theory]
    [InlineData("This is a good year: 120 loans, KES 1,500,000.00, paid out by 5 March 2026 🌽")]
    [InlineData("Noticias de la cooperativa")]
    [InlineData("A visa limit, 100% hopeless")]
    public async Task Ordinary_news_passes(string text) => Assert.Null(await RefusalAsync(text));

    [Fact]
    public async Task The_address_of_a_picture_may_have_a_long_number_but_no_member()
    {
        Assert.Null(await RefusalAsync("Goats", links: "https://pics.example/1767225600.jpg"));
        Assert.NotNull(await RefusalAsync("Goats", links: "https://pics.example/halima_njeri.jpg"));
    }

    [Fact]
    public void A_strangers_text_is_cut_between_characters_and_loses_its_controls() => Assert.Equal(
        $"a {new string('b', 497)}\ufffd…", StrangerText.Shown($"a\u202e{new string('b', 497)}🌽 and more"));

    private static async Task<string?> RefusalAsync(string text, bool namesNobody = false, string links = "") =>
        (await new PublicText(text, links).RefusalAsync(Members.ToAsyncEnumerable(), namesNobody))?.Message;

    private static PersonEntry Member(string name, string phone = "") =>
        new(ActorId.System, UserType.Borrower, UserStatus.Active, name, phone, null, default!);
}
