using Growr.Actors.Identity.Elsewhere;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Status;
using Microsoft.Extensions.Time.Testing;
using static Growr.Actors.Tests.Marketplace.Witnessing.SampleBooks;

namespace Growr.Actors.Tests.Identity.Elsewhere;

/// <summary>Status lists by way of peers.</summary>
public sealed class HandedListTests
{
    private const string Address = "https://localhost/status-lists/main/1";
    private static readonly Ed25519Signer Issuer = new(Lender), Other = new(Stranger);
    private readonly FakeTimeProvider _clock = new(Now);
    private readonly Outside _outside = new();
    private readonly ForeignIssuers _issuers;

    public HandedListTests() => _issuers = new(_outside, _clock) { Peers = _outside };

    [Fact]
    public async Task Nobody_else_is_asked_when_the_issuers_node_answers()
    {
        _outside.OfIssuer = [List(hoursOld: 0)];
        Assert.Equal(List(0), await LearnAsync());
        Assert.Equal(["issuer"], _outside.Asked);
    }

    [Fact]
    public async Task No_peer_is_asked_when_the_address_answers_or_the_issuer_is_not_trusted()
    {
        const string served = "https://issuer.example/1";
        _outside.Served = List(0, uri: served);
        await _issuers.LearnListAsync(served, Issuer.Did());
        await _issuers.LearnAsync(Samples.Credential("kyc"), _ => false, _ => false);
        Assert.Equal([served], _outside.Asked);
        Assert.Null(_issuers.HandedAsOf(served, Issuer.Did()));
    }

    [Fact]
    public async Task The_newest_genuine_token_for_the_address_wins()
    {
        _outside.OfIssuer = [List(30)];
        _outside.OfWitnesses = [List(9), "junk", List(0, by: Other), List(0, uri: "https://a/1"), List(-2), List(5)];
        Assert.Equal(List(5), await LearnAsync());
        Assert.Equal(Now.AddHours(-5), _issuers.HandedAsOf(Address, Issuer.Did()));
    }

    [Fact]
    public async Task A_token_counts_until_it_is_36_hours_old()
    {
        _outside.OfWitnesses = [List(35)];
        Assert.NotNull(await LearnAsync());
        _clock.Advance(TimeSpan.FromHours(1));
        Assert.Null(await LearnAsync());
    }

    [Theory, InlineData(0, 1), InlineData(1, 1), InlineData(1, 13)]
    public async Task A_witness_cannot_undo_a_revocation_with_an_earlier_token(int hoursOld, int hoursLater)
    {
        _outside.OfIssuer = [List(0, CredentialStatus.Revoked)];
        await LearnAsync();
        (_outside.OfIssuer, _outside.OfWitnesses) = ([], [List(hoursOld)]);
        _clock.Advance(TimeSpan.FromHours(hoursLater));
        Assert.Equal(List(0, CredentialStatus.Revoked), await LearnAsync());
    }

    [Fact]
    public async Task Issuers_that_name_the_same_address_keep_their_own_lists()
    {
        _outside.OfIssuer = [List(0), List(0, by: Other)];
        await _issuers.LearnListAsync(Address, Other.Did());
        Assert.Equal(List(0), await LearnAsync());
        Assert.Equal(List(0, by: Other), _issuers.FindList(Address, Other.Did()));
    }

    private async Task<string?> LearnAsync()
    {
        await _issuers.LearnListAsync(Address, Issuer.Did());
        return _issuers.FindList(Address, Issuer.Did());
    }

    private static string List(int hoursOld, int value = 0, ISigner? by = null, string uri = Address) =>
        StatusListToken.Sign(uri, StatusList.Of(2, [value]), Now.AddHours(-hoursOld), Now.AddDays(9), by ?? Issuer);

    private sealed class Outside : IPublished, IStatusPeers
    {
        public List<string> Asked { get; } = [];
        public string? Served { get; set; }
        public IReadOnlyList<string> OfIssuer { get; set; } = [];
        public IReadOnlyList<string> OfWitnesses { get; set; } = [];

        public Task<PublishedText?> ReadAsync(Uri place, int bytesMax) =>
            GiveAsync(place.AbsoluteUri, Served is null ? null : new PublishedText(Served, null));

        public Task<IReadOnlyList<string>> AskIssuerAsync(string issuer, string uri) => GiveAsync("issuer", OfIssuer);

        public Task<IReadOnlyList<string>> AskWitnessesAsync(string issuer, string uri) =>
            GiveAsync("witnesses", OfWitnesses);

        private Task<T> GiveAsync<T>(string who, T answer)
        {
            Asked.Add(who);
            return Task.FromResult(answer);
        }
    }
}
