using System.Collections.Immutable;
using System.Text.Json;
using CsCheck;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Hosts;
using Growr.Actors.Marketplace.Witnessing;
using static Growr.Actors.Tests.Marketplace.Hosts.SampleHosts;

namespace Growr.Actors.Tests.Marketplace.Hosts;

public sealed class LenderHostsTests
{
    private static readonly DateTimeOffset Now = Witnessing.SampleBooks.Now;
    private static readonly long Change = Now.ToUnixTimeSeconds();

    private static readonly LenderHosts Moved = LenderHosts.From(At(0), Now.AddYears(-1))
        .ChangeTo(At(1), ImmutableDictionary<string, long>.Empty.Add(Book(0), 10), Now);

    public enum Step { Move, Follow, Witness, Arrive, Forge, Invent, Cheat, Restart, BackUp, Restore }

    [Fact]
    public void In_any_order_a_host_that_was_left_proves_nothing_and_a_lender_escapes_no_known_proof() =>
        Gen.Select(Gen.Enum<Step>(), Gen.Int[0, 7]).Array[1, 60].ForAll(steps =>
        {
            var world = new World();
            foreach (var (step, choice) in steps) world.Take(step, choice);
        }, count: 3_000);

    [Theory, InlineData(0, 10, true), InlineData(1, 10, false), InlineData(0, 11, false)]
    public void Our_copy_counts_against_a_head_if_both_are_older_than_the_change(int after, int length, bool counts) =>
        Assert.Equal(counts, Moved.Counts(Book(0), new Contradiction(NodeOf(W), Change + after, length)));

    [Fact]
    public void A_mirror_that_tells_no_time_is_believed_only_at_first_sight()
    {
        var (word, sight) = (new MirrorsWord(NodeOf(W), null, null), LenderHosts.AtFirstSight(At(1, true), Now));

        Assert.True(sight.Counts(Book(0), word));
        Assert.False(sight.Checked().Counts(Book(0), word));
        Assert.False((Moved with { IsUnchecked = true }).Counts(Book(0), word));
    }

    [Fact]
    public void A_host_of_1_5_0_tells_of_a_move_by_its_reason_for_new_books()
    {
        const string Reason = "The organization has moved to another node, or was restored from its own copy.";

        Assert.False(LenderHosts.From(At(1) with { RestartReason = Reason }, Now).Counts(Book(0), null));
        Assert.True(LenderHosts.From(At(1) with { RestartReason = "A disk broke." }, Now).Counts(Book(0), null));
    }

    [Fact]
    public void Texts_that_an_earlier_release_has_stored_are_read_whatever_they_have_in_the_new_fields()
    {
        var signer = new Ed25519Signer(Witnessing.SampleBooks.Lender);
        var books = Array.Empty<string>();
        var fields = new { iss = signer.Did(), node = 7, iat = 1, organization = "hill", books };
        Assert.Null(Cosignature.ReadStored(SignedForm.Sign(Cosignature.Type, fields, signer)).Node);
        var manifest = new { fields.iss, node = "n", id = "h", name = "H", country = "KE", fields.books, movedAt = "" };
        Assert.Null(OrganizationManifest.ReadStored(SignedForm.Sign(OrganizationManifest.Type, manifest, signer))
            .MovedAt);
    }

    [Fact]
    public void A_lender_sheds_no_book_by_claiming_a_move_or_by_listing_many_others()
    {
        var claimed = LenderHosts.From(At(0), Now).Saw(At(0, saysMoved: true, 5), Now);
        Assert.True(claimed.Counts(Book(0), null));
        Assert.True(claimed.Counts(Book(9), new MirrorsWord(NodeOf(W), Change + 99, NodeOf(0))));

        Assert.True(Moved.Saw(At(1, true, [.. Enumerable.Range(100, 200)]), Now).Counts(Book(299), null));
    }

    /// <summary>A lender that moves to ever higher hosts, a follower, and a trusted mirror, each at its pace.</summary>
    private sealed class World
    {
        private readonly List<Proof> _mirrored = [];
        private DateTimeOffset _now = Now;
        private LenderHosts _follower = LenderHosts.From(At(0), Now), _mirror = LenderHosts.From(At(0), Now);
        private LenderHosts _backup = LenderHosts.From(At(0), Now);
        private int _host, _invented = 1_000;

        public void Take(Step step, int choice)
        {
            _now = _now.AddHours(1);
            var host = choice % (_host + 1);
            switch (step)
            {
                case Step.Move: _host++; break;
                case Step.Follow: Follow(choice); break;
                case Step.Witness: _mirror = Claims().Accept(_mirror, NodeOf(_host))!; break;
                case Step.Arrive: Forget(_backup = LenderHosts.From(At(_host, saysMoved: _host > 0), _now), 0); break;
                case Step.Forge: Show(Book(choice / 4 == 0 ? host : 0), host); break;
                case Step.Invent: Invent(host, isListed: choice / 4 == 0); break;
                case Step.Cheat: Show(Book(_host), _host); break;
                case Step.Restart: _follower = Stored(_follower); break;
                case Step.BackUp: _backup = Stored(_follower); break;
                default: Restore(); break;
            }
            Check();
        }

        private static int IndexOf(LenderHosts hosts) => Enumerable.Range(0, W).First(at => NodeOf(at) == hosts.Present);

        private static LenderHosts Stored(LenderHosts hosts)
        {
            var read = JsonSerializer.Deserialize<LenderHosts>(JsonSerializer.Serialize(hosts))!;
            return read with { IsUnchecked = hosts.IsUnchecked, IsDisputed = hosts.IsDisputed };
        }

        // All hosts go on listing the lender, and only the true one is trusted.
        private HostClaims Claims() => new(
            [.. Enumerable.Range(0, _host + 1).Select(at => new HostClaim(At(at, at > 0), IsTrusted: at == _host))],
            [Names(W, IndexOf(_mirror), _now)], _now)
        {
            HasAsked = true,
        };

        private void Follow(int how)
        {
            var before = IndexOf(_follower);
            // A reader would follow a lagging witness backwards, and that is its choice of whom to trust.
            var claims = Claims() with { DealsWithLender = how % 2 == 0 || IndexOf(_mirror) < before };
            _follower = how < 3 ? claims.Accept(_follower, NodeOf(_host))!
                : (claims with { IsListed = how < 6 || before == _host }).Review(_follower);
            Assert.True(IndexOf(_follower) >= before);
            if (how < 3) Assert.Equal(NodeOf(_host), Claims().Review(_follower).Present);
        }

        private void Restore()
        {
            Forget(_backup with { IsUnchecked = true }, IndexOf(_backup));
            _follower = (Claims() with { DealsWithLender = true }).Review(_follower);
            // The witness names a host that the backup lacks, so the restored host proves nothing meanwhile.
            if (IndexOf(_mirror) > IndexOf(_follower) && !_follower.Barred.Contains(_mirror.Present))
                Assert.False(_follower.Counts(Book(IndexOf(_follower)), null));
        }

        /// <summary>The follower no longer knows when it has left the hosts from one on.</summary>
        private void Forget(LenderHosts state, int from)
        {
            _follower = state;
            foreach (var proof in _mirrored.Where(proof => proof.By >= from)) proof.IsLate = false;
            foreach (var proof in _mirrored) proof.IsKnown = state.Stays is [var first] && first.Since == _now;
        }

        private void Invent(int host, bool isListed)
        {
            var book = _invented++;
            if (isListed && IndexOf(_mirror) == host) _mirror = _mirror.Saw(At(host, host > 0, book), _now);
            Show(Book(book), host);
        }

        private void Show(string book, int by)
        {
            var at = IndexOf(_follower);
            if (by < at) Assert.False(_follower.Counts(book, null));
            var isOfPresent = book == Book(at);
            if (isOfPresent) Assert.Equal(!_follower.IsUnchecked, _follower.Counts(book, null));
            if (_mirror.Counts(book, null))
                _mirrored.Add(new(book, by, new(NodeOf(W), _now.ToUnixTimeSeconds(), _mirror.StayOf(book)?.Node))
                {
                    IsLate = by < at,
                    IsKnown = isOfPresent,
                });
        }

        private void Check()
        {
            foreach (var proof in _mirrored)
            {
                if (proof.IsLate) Assert.False(_follower.Counts(proof.Book, proof.Word));
                if (proof.IsKnown) Assert.True(_follower.Counts(proof.Book, proof.Word));
            }
        }
    }

    private sealed record Proof(string Book, int By, MirrorsWord Word)
    {
        /// <summary>Its maker had been left by the follower.</summary>
        public bool IsLate { get; set; }

        /// <summary>The mirror held it while the follower was at its host, or before the follower came.</summary>
        public bool IsKnown { get; set; }
    }
}
