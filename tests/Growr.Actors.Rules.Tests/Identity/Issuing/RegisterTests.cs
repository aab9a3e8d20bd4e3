using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Status;
using Growr.Actors.Projects;
using Growr.Actors.Tests.Identity.Eligibility;

namespace Growr.Actors.Tests.Identity.Issuing;

/// <summary>What counts of all that the keys of a former host can sign.</summary>
public sealed class RegisterTests
{
    private const string Kind = "social-endorsement";

    private static readonly EntityId Id = EntityId.Of(new("coop"), EntityKinds.Issuers, "main");
    private static readonly EventMeta Meta = Support.Samples.Meta("coop") with { At = Samples.Issued };
    private static readonly string Genuine = Samples.Credential(Kind);

    [Theory, InlineData(true), InlineData(false)]
    public void Only_the_holder_kind_dates_and_place_of_the_register_count(bool isOfEarlierRelease)
    {
        var register = PartOf(Registered(isOfEarlierRelease));
        string[] forged =
        [
            Samples.Credential(Kind, holder: Vectors.Stranger.Key),
            Samples.Credential("kyc"),
            Samples.Credential(Kind, issuedAt: Samples.Issued.AddDays(1)),
            Samples.Credential(Kind, expiresAt: Samples.Issued.AddYears(2)),
            Samples.Credential(Kind, statusIndex: 1),
            Samples.Credential(Kind, statusIndex: null),
            Samples.Credential(Kind, statusIndex: 1L << 32),
            Resigned(payload => payload["nbf"] = 0),
            Resigned(payload => payload["status"]!["status_list"]!["uri"] = $"{Samples.StatusUri}-32769"),
        ];

        Assert.Null(FaultOf(Genuine, register));
        Assert.All(forged, one => Assert.Equal(CredentialFault.NotIssued, FaultOf(one, register)));
        Assert.Equal(CredentialFault.IssuerUnresolved, FaultOf(Genuine, RegisterPart.Unread));
        Assert.Equal(
            CredentialFault.IssuerSignature, FaultOf(Samples.Credential(Kind, issuer: Vectors.Holder), register));
    }

    [Fact]
    public void A_changed_or_added_claim_does_not_count()
    {
        var register = PartOf(Registered());
        var changed = Samples.Credential(Kind, claims => claims["strength"] = 1);
        Assert.NotEqual(Genuine, changed);
        Assert.Equal(CredentialFault.NotIssued, FaultOf(changed, register));
        Assert.Equal(CredentialFault.NotIssued, FaultOf(Resigned(payload => payload["strength"] = 5), register));
    }

    [Fact]
    public void The_register_gives_the_status_and_a_credential_counts_once_under_any_address()
    {
        var revoked = After(Registered(), new IssuerCommands.SetCredentialState(
            Id, new("revoke"), ActorId.System, "0", CredentialState.Revoked, StatusReason.Misuse));
        var known = new Moved(PartOf(revoked));
        var scene = new Scene { Environment = new(known, Scene.Trust(IssuerLevel.Local), known) };
        var copy = Resigned(payload => payload["status"]!["status_list"]!["uri"] = "https://former.example/1");

        var result = scene.Check(WalletChoice.Present(
            [new("end", Genuine, [ClaimPath.Whole]), new("end", copy, [ClaimPath.Whole])],
            scene.Terms, Vectors.Holder));

        Assert.Equal(["PresentedTwice", "Revoked", "Revoked"],
            result.Failures.Where(one => one.Check is Checks.Form or Checks.Status).Select(one => one.Reason));
    }

    [Theory, InlineData(1, 1), InlineData(500, 1), InlineData(501, 2), InlineData(9_000, 32)]
    public void The_parts_have_each_credential_once_and_some_hundred_in_one(int count, int parts)
    {
        var issuer = Enumerable.Range(0, count).Aggregate(Issuer.Empty(Id), (before, number) =>
            After(before, Reserve(number, place: number * 7_919 % IdentityLimits.StatusEntries)));
        var width = PartOf(issuer).Width;

        var all = Enumerable.Range(0, IdentityLimits.StatusEntries / width)
            .Select(number => PartOf(issuer, (number + 1) * width - 1).Entries).ToList();

        Assert.Equal(parts, all.Count);
        Assert.Equal(count, all.SelectMany(part => part).DistinctBy(one => one.Place).Count());
        Assert.All(all, part => Assert.InRange(part.Count, Math.Min(count, 200), 500));
    }

    [Fact]
    public void A_whole_credential_gives_its_claims_as_they_were_tagged() => Assert.All(Vectors.Categories, kind =>
    {
        Assert.True(HeldCredential.TryRead(Samples.Credential(kind), out var held));
        Assert.Equal(Jws.Compact(Samples.Claims(kind)), Jws.Compact(held.ClaimsAsIssued()));
    });

    [Theory, InlineData(0, 0, 1), InlineData(0, 2, 3), InlineData(2, 2, 3), InlineData(3, 2, 4)]
    public void A_rotation_retires_the_key_in_use_also_after_moves(int rotations, int firstKey, int retired)
    {
        var rotate = new IssuerCommands.RotateKey(Id, new("rotate"), ActorId.System);
        var issuer = Enumerable.Repeat(rotate, rotations).Append(rotate with { FirstKey = firstKey })
            .Aggregate(Issuer.Empty(Id), After);
        Assert.Equal(retired, ((IssuerKeys)issuer.Answer(new IssuerQueries.GetKeys(Id))).RetiredAt.Length);
    }

    private static IssuerCommands.ReserveCredential Reserve(int number, int place) =>
        new(Id, new($"{number}"), ActorId.System, $"{number}", Kind, Vectors.Holder.Key.Thumbprint(), "tag", place, 12);

    private static Issuer Registered(bool isOfEarlierRelease = false) => After(Issuer.Empty(Id), Reserve(0, 0) with
    {
        ClaimsDigest = isOfEarlierRelease ? null : SdJwtIssuer.DigestOf(Samples.Claims(Kind), new CountingSalts()),
    });

    private static Issuer After(Issuer issuer, IIssuerCommand command) =>
        Assert.IsType<Decision<IIssuerEvent>.Accepted>(issuer.Decide(command, Meta)).Events
            .Aggregate(issuer, (state, @event) => state.Apply(@event));

    private static RegisterPart PartOf(Issuer issuer, int place = 0) =>
        (RegisterPart)issuer.Answer(new IssuerQueries.GetRegister(Id, place, IsSingle: false)) with
        {
            Keys = [DidKey.Format(Vectors.Issuer.Key)],
        };

    private static CredentialFault? FaultOf(string credential, RegisterPart register) =>
        SdJwtVerifier.IssuerFaultOf(ParsedCredential.Of(credential)!.IssuerJwt, new Moved(register));

    private static string Resigned(Action<JsonObject> change)
    {
        var payload = JsonObject.Create(ParsedCredential.Of(Genuine)!.IssuerJwt.Payload)!;
        change(payload);
        var header = new JsonObject { ["alg"] = "EdDSA", ["typ"] = "dc+sd-jwt", ["kid"] = Vectors.Issuer.KeyId };
        return Jws.Sign(header, payload, Vectors.Issuer) + Genuine[Genuine.IndexOf('~')..];
    }

    /// <summary>The former host still serves its document, and a list in which everything is valid.</summary>
    private sealed class Moved(RegisterPart register) : IDidResolver, IStatusListSource
    {
        public DidDocument? Resolve(string did) => Vectors.Dids.Resolve(did);

        public string? Find(string uri) => new Scene.Lists(0, 0, 0, 0).Find(uri);

        public RegisterPart RegisterOf(Jws credential) => register;

        public RegisterPart RegisterOf(string issuer, StatusReference status) => register;
    }
}
