using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Partners;
using Growr.Actors.Tests.Marketplace.Investing;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Tests.Marketplace.Partners;

public sealed class PartnerFormTests
{
    private static readonly Ed25519Signer Signer = new(KeyPair.FromSeed(new byte[32]));
    private static readonly DateTimeOffset Now = new(2026, 1, 12, 9, 0, 0, TimeSpan.Zero);
    private static readonly DebtConsent Consent = DebtConsent.Sign("asker", "n", Now, Signer);
    private static readonly PartnerCall Call = new(Signer.Did(), "keeper", "present", new("n", "+254700000001", "1"));

    private static readonly DebtStatement Owes = new(
        Signer.Did(), "asker", Consent.Holder, "n", new() { ["KES"] = "900.00" }, new() { ["KES"] = "300.00" }, 4,
        new(2025, 1, 12));

    [Theory]
    [InlineData("asker", 599, true), InlineData("asker", 600, false), InlineData("another", 0, false)]
    [InlineData("asker", -300, true), InlineData("asker", -301, false)]
    public void A_consent_serves_one_asker_for_ten_minutes(string asker, int seconds, bool counts) =>
        Assert.Equal(counts, DebtConsent.Read(Consent.Text, asker, Now.AddSeconds(seconds)) is not null);

    [Fact]
    public void A_call_is_from_a_node_that_lists_its_key_or_has_signed_for_it()
    {
        var (host, former) = (KeyPair.FromSeed([1, .. new byte[31]]), KeyPair.FromSeed([2, .. new byte[31]]));
        var (signer, listed, member) = (new Ed25519Signer(host), host.PublicKey, former.PublicKey);
        bool IsListed(PublicKey key) => key == listed;

        Assert.True((Call with { Peer = listed }).IsFrom(signer.Did(), IsListed));
        Assert.True(Call.From(member, signer).IsFrom(signer.Did(), IsListed));
        Assert.False(Call.IsFrom(signer.Did(), IsListed));
        Assert.False(Call.From(member, new Ed25519Signer(former)).IsFrom(signer.Did(), IsListed));
        Assert.False((Call.From(listed, signer) with { Peer = member }).IsFrom(signer.Did(), IsListed));
    }

    [Fact]
    public void An_answer_counts_only_for_its_question_and_with_possible_amounts()
    {
        DebtStatement[] wrong =
        [
            Owes with { Asker = "another" }, Owes with { Holder = "another" }, Owes with { Nonce = "m" },
            Owes with { DaysLate = -1 }, Owes with { Monthly = new() { ["KES"] = "-300.00" } },
            Owes with { Owed = new() { ["goats"] = "2" } },
        ];

        Assert.NotNull(Read(Owes.Sign(Signer)));
        Assert.All(wrong, one => Assert.Null(Read(one.Sign(Signer))));
    }

    [Theory, InlineData("owed"), InlineData("monthly"), InlineData("daysLate")]
    public void A_figure_that_is_left_out_is_not_zero(string field)
    {
        var payload = SignedForm.ReadStored<JsonObject>(Owes.Sign(Signer));

        Assert.True(payload.Remove(field));
        Assert.Null(Read(SignedForm.Sign(DebtStatement.Type, payload, Signer)));
    }

    [Fact]
    public void Partners_add_up_but_two_keys_at_one_partner_do_not()
    {
        var sum = Sum(Owes, Owes with { Holder = "second key" }, Owes with { Lender = "another", DaysLate = 9 });

        Assert.Equal((180_000, 60_000, 9), (sum.Owed.MinorUnits, sum.Monthly.MinorUnits, sum.DaysLate));
        Assert.Equal(DebtFinding.Complete, sum.Finding);
        Assert.Equal(Sum(Owes) with { Finding = DebtFinding.PartnerSilent }, Sum(Owes, null));
        Assert.Equal(DebtFinding.KeyChanged, Sum(Owes with { KeyChangedOn = new(2025, 1, 13) }).Finding);
    }

    [Fact]
    public void Whatever_a_partner_signs_is_refused_or_can_be_used()
    {
        foreach (var read in Odd(DebtStatement.Type, Owes.Sign(Signer)).Select(Read).OfType<DebtStatement>())
            Assert.True(Sum([.. Enumerable.Range(0, 20).Select(one => read with { Lender = $"{one}" })])
                is { Owed.IsNegative: false, Monthly.IsNegative: false, DaysLate: >= 0 });
        Assert.All(Odd(DebtConsent.Type, Consent.Text), text =>
            Assert.Null(DebtConsent.Read(text, "asker", Now.AddHours(1))));
        Assert.All(Odd(InvestCall.Type, Call.Sign(Signer)), text => Assert.True(
            !PartnerCall.TryRead(text, out var call) || call.Arguments is { Nonce: [_, ..], Phone: { }, Code: { } }));
        var answer = new KeeperAnswer([new("id", "text")], "consent", ["kyc"], ["id"]);
        Assert.All(OddValues.In(JsonSerializer.SerializeToNode(answer, PeerJson.Options)!.AsObject()), odd =>
            Assert.True(!PeerJson.TryRead<KeeperAnswer>(JsonSerializer.SerializeToElement(odd), out var read)
                || read.Presentations.All(one => one is { CredentialId: not null, Text: not null })));
    }

    [Fact]
    public void No_changed_or_cut_text_is_accepted()
    {
        foreach (var good in new[] { Consent.Text, Owes.Sign(Signer), Call.Sign(Signer) })
        {
            Assert.True(IsAccepted(good));
            Assert.DoesNotContain(
                from at in Enumerable.Range(0, good.Length)
                from rest in new[] { "", good[(at + 1)..], (char)(good[at] ^ 1) + good[(at + 1)..], $"\0{good[at..]}" }
                select good[..at] + rest,
                IsAccepted);
        }

        static bool IsAccepted(string text) =>
            DebtConsent.Read(text, "asker", Now) is not null || Read(text) != null || PartnerCall.TryRead(text, out _);
    }

    private static DebtStatement? Read(string text) => DebtStatement.Read(text, Signer.Did(), "asker", Consent);

    private static PartnerDebts Sum(params DebtStatement?[] answers) =>
        DebtStatement.Sum(answers, Currency.Parse("KES"), new(2026, 1, 12));

    private static IEnumerable<string> Odd(string type, string good) =>
        OddValues.In(SignedForm.ReadStored<JsonObject>(good)).Select(odd => SignedForm.Sign(type, odd, Signer));
}
