using Growr.Actors.Common;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Projects;
using Growr.Actors.Tests.Identity.Custody;
using Growr.Actors.Tests.Identity.Eligibility;
using Growr.Actors.Tests.Support;
using Growr.Hypercore.Crypto;
using Microsoft.Extensions.Time.Testing;

namespace Growr.Actors.Tests.Identity.Record;

public sealed class WalletGatewayTests : IAsyncDisposable
{
    private const string Passphrase = "seven goats went over the hill";
    private static readonly ActorId Amina = new("amina");
    private static readonly EntityId Id = WalletGateway.IdOf(new TenantId("coop"), Amina);
    private static readonly EligibilityCriteria Kyc =
        Scene.Parse("""{"version":1,"credentials":[{"id":"kyc","categories":["kyc"],"claims":[["kyc_level"]]}],"rule":{"==":[1,1]}}""");

    private readonly MemoryPersonKeys _keys = new();
    private readonly LocalEntities _entities;
    private readonly WalletGateway _wallets;
    private readonly WalletMoves _moves;
    private int _commands;

    public WalletGatewayTests()
    {
        var clock = new FakeTimeProvider(Samples.Now);
        _entities = new LocalEntities(WireTypes.Of(CommonWire.Types, CreditRecordWire.Types), clock).With<CreditRecord, ICreditRecordCommand, ICreditRecordEvent>(EntityKinds.Records)
            .With<HolderClaim, IHolderCommand, IHolderEvent>(EntityKinds.Holders);
        _wallets = new WalletGateway(_entities, _keys, clock, Answers.Within, _ => [.. Enumerable.Repeat((byte)7, 32)]);
        _moves = new WalletMoves(_wallets, new HolderGateway(_entities, new TenantKeysOfTests(), Answers.Within), _keys);
    }

    [Fact]
    public async Task What_is_stored_is_shown_again_after_a_restart_and_only_what_was_asked_for()
    {
        await StoreAsync("kyc", "credit-history");
        await _entities.RestartAsync(Id);
        var shown = Assert.IsType<PresentOutcome.Shown>(await PresentAsync());
        var verified = SdJwtVerifier.Verify(Assert.Single(shown.Presentations).Text, Samples.Terms(), Vectors.Dids);
        Assert.True(verified.IsValid, string.Join(", ", verified.Failures.Select(failure => failure.Reason)));
        // The duplicate check needs the name and the birth date.
        Assert.Equal(["kyc_level", "birthdate", "family_name", "given_name"],
            verified.Credential!.CategoryClaims().Select(claim => claim.Key));
        Assert.Equal(["kyc"], Assert.Single((await _wallets.Find(Id))!.Uses).Types);
    }

    [Fact]
    public async Task Where_somebody_applied_is_known_to_who_opens_her_names_and_to_nobody_else()
    {
        await _wallets.EnsureAsync(Id, new CommandId("begin"), Amina);
        using (var first = await _wallets.NamesAsync(Id))
        {
            Assert.Empty(first!.Projects()!);
            await _wallets.Send(new CreditRecordCommands.NoteProject(Id, new CommandId("note"), Amina, first.Seal(new ProjectKey("goats"))));
        }
        await _moves.RotateKeyAsync(Id, new CommandId("rotate"), Amina);
        await _entities.RestartAsync(Id);
        using var names = await _wallets.NamesAsync(Id);
        Assert.Equal([new ProjectKey("goats")], names!.Projects()!);
        using var other = new PersonNames(Id.Tenant, new byte[KeyPair.SeedBytes], (await _wallets.Find(Id))!.Projects);
        Assert.Empty(other.Projects()!);
    }

    [Fact]
    public async Task What_the_record_lacks_is_named_and_no_use_is_noted()
    {
        await StoreAsync("credit-history");
        var refused = Assert.IsType<PresentOutcome.Refused>(await PresentAsync());
        Assert.Equal((Codes.VcMissing, "kyc"), (refused.Refusal.Code, Assert.Single(refused.Refusal.Reasons)));
        Assert.Empty((await _wallets.Find(Id))!.Uses);
    }

    [Fact]
    public async Task Nothing_is_shown_for_somebody_without_a_consent()
    {
        await StoreAsync("kyc");
        Assert.Equal(Codes.ConsentRequired, Assert.IsType<PresentOutcome.Refused>(await PresentAsync(new ActorId("agent"))).Refusal.Code);
        Assert.IsType<Replies.Done>(await _wallets.Send(new CreditRecordCommands.GrantConsent(Id, Next(), Amina, "consent-1", Vectors.Verifier, "loan", ["kyc"], Samples.Now.AddDays(1), IsOnce: true)));
        Assert.IsType<PresentOutcome.Shown>(await PresentAsync(new ActorId("agent"), "consent-1"));
        Assert.Equal(Codes.ConsentRequired, Assert.IsType<PresentOutcome.Refused>(await PresentAsync(new ActorId("agent"), "consent-1")).Refusal.Code);
    }

    [Fact]
    public async Task What_a_record_lacks_nobody_learns_without_a_consent_for_it()
    {
        await StoreAsync("credit-history");
        var agent = new ActorId("agent");
        Assert.Equal(Codes.ConsentRequired, Assert.IsType<PresentOutcome.Refused>(await PresentAsync(agent)).Refusal.Code);
        await _wallets.Send(new CreditRecordCommands.GrantConsent(Id, Next(), Amina, "history", Vectors.Verifier, "loan", ["credit-history"], Samples.Now.AddDays(1), IsOnce: false));
        Assert.Equal(Codes.ConsentRequired, Assert.IsType<PresentOutcome.Refused>(await PresentAsync(agent, "history")).Refusal.Code);

        // Who may look is answered, and stands in the record.
        await _wallets.Send(new CreditRecordCommands.GrantConsent(Id, Next(), Amina, "identity", Vectors.Verifier, "loan", ["kyc"], Samples.Now.AddDays(1), IsOnce: false));
        Assert.Equal(Codes.VcMissing, Assert.IsType<PresentOutcome.Refused>(await PresentAsync(agent, "identity")).Refusal.Code);
        Assert.Equal("identity", Assert.Single((await _wallets.Find(Id))!.Uses).ConsentId);
    }

    [Fact]
    public async Task Only_kinds_that_the_person_agreed_to_are_shown_for_somebody_else()
    {
        await StoreAsync("kyc", "credit-history");
        await _wallets.Send(new CreditRecordCommands.GrantConsent(Id, Next(), Amina, "identity", Vectors.Verifier, "loan", ["kyc"], Samples.Now.AddDays(1), IsOnce: false));
        var either = Scene.Parse("""{"version":1,"credentials":[{"id":"past","categories":["credit-history"]},{"id":"kyc","categories":["kyc"]}],"sets":[{"options":[["past"],["kyc"]],"required":true}],"rule":{"==":[1,1]}}""");
        Assert.Equal("kyc", Assert.Single(Assert.IsType<PresentOutcome.Shown>(await PresentAsync(new ActorId("agent"), "identity", either)).Presentations).CredentialId);
        Assert.Equal("past", Assert.Single(Assert.IsType<PresentOutcome.Shown>(await PresentAsync(criteria: either)).Presentations).CredentialId);
    }

    [Fact]
    public async Task A_credential_of_another_key_does_not_come_in()
    {
        await _wallets.EnsureAsync(Id, Next(), Amina);
        Assert.True(HeldCredential.TryRead(Samples.Credential("kyc"), out var other));
        Assert.Equal(Codes.HolderMismatch, Assert.IsType<Replies.Refused>(await _wallets.StoreAsync(Id, Next(), Amina, other)).Refusal.Code);
    }

    [Fact]
    public async Task A_credential_that_is_there_is_not_stored_twice()
    {
        await StoreAsync("kyc");
        await StoreAsync("kyc");
        Assert.Single((await _wallets.Find(Id))!.Credentials);
    }

    [Fact]
    public async Task A_rotated_key_opens_everything_and_the_old_one_is_gone()
    {
        await StoreAsync("kyc", "credit-history");
        var before = (await _wallets.Find(Id))!;
        Assert.IsType<Replies.Done>(await _moves.RotateKeyAsync(Id, Next(), Amina));
        await _entities.RestartAsync(Id);
        Assert.IsType<PresentOutcome.Shown>(await PresentAsync());
        Assert.Equal(1, _keys.Count);
        Assert.Equal(before.Did, (await _wallets.Find(Id))!.Did);
        Assert.False(Opens(before));
    }

    [Fact]
    public async Task After_erasure_nothing_of_before_opens_and_nothing_is_shown()
    {
        await StoreAsync("kyc");
        var backup = (await _wallets.Find(Id))!;
        Assert.True(Opens(backup));
        Assert.IsType<Replies.Done>(await _moves.EraseAsync(Id, Next(), Amina));
        Assert.False(Opens(backup));
        Assert.Equal(0, _keys.Count);
        Assert.Equal(Codes.VcMissing, Assert.IsType<PresentOutcome.Refused>(await PresentAsync()).Refusal.Code);
        Assert.Null(await NameAsync());
        // A new record of the same person has a key of the same name and opens nothing of the old one either.
        await _wallets.BeginAsync(Id, Next(), Amina);
        Assert.False(Opens(backup));
    }

    [Fact, Slow]
    public async Task A_wallet_leaves_and_comes_back_with_every_credential_usable()
    {
        await StoreAsync("kyc", "credit-history");
        var did = (await _wallets.Find(Id))!.Did;
        var pairwise = await NameAsync();
        var file = (await _moves.ExportAsync(Id, Passphrase)).File!;
        Assert.IsType<Replies.Done>(await _moves.LeaveAsync(Id, Next(), Amina, file, Passphrase));
        Assert.Equal((Custodian.Self, 1), ((await _wallets.Find(Id))!.Custodian, _keys.Count));
        Assert.Equal(pairwise, await NameAsync());
        Assert.Equal(Codes.VcMissing, Assert.IsType<PresentOutcome.Refused>(await PresentAsync()).Refusal.Code);
        Assert.IsType<Replies.Done>(await _moves.ImportAsync(Id, Next(), Amina, file, Passphrase));
        Assert.IsType<PresentOutcome.Shown>(await PresentAsync());
        Assert.Equal((did, 2), ((await _wallets.Find(Id))!.Did, (await _wallets.Find(Id))!.Credentials.Length));
        Assert.Equal(pairwise, await NameAsync());
    }

    [Fact, Slow]
    public async Task Who_shows_a_file_that_lacks_a_credential_does_not_leave()
    {
        await StoreAsync("kyc");
        var old = (await _moves.ExportAsync(Id, Passphrase)).File!;
        await StoreAsync("credit-history");
        Assert.Equal(Codes.Conflict, Assert.IsType<Replies.Refused>(await _moves.LeaveAsync(Id, Next(), Amina, old, Passphrase)).Refusal.Code);
        Assert.Equal(Codes.Validation, Assert.IsType<Replies.Refused>(await _moves.LeaveAsync(Id, Next(), Amina, old, "another passphrase")).Refusal.Code);
        Assert.IsType<PresentOutcome.Shown>(await PresentAsync());
    }

    [Fact, Slow]
    public async Task A_wallet_of_another_key_does_not_replace_credentials()
    {
        await StoreAsync("kyc");
        var other = WalletGateway.IdOf(Id.Tenant, new ActorId("other"));
        await _wallets.EnsureAsync(other, Next(), new ActorId("other"));
        var file = (await _moves.ExportAsync(other, Passphrase)).File!;
        Assert.Equal(Codes.IllegalState, Assert.IsType<Replies.Refused>(await _moves.ImportAsync(Id, Next(), Amina, file, Passphrase)).Refusal.Code);
    }

    [Fact]
    public async Task A_file_that_was_touched_does_not_open()
    {
        await StoreAsync("kyc");
        var file = (await _moves.ExportAsync(Id, Passphrase)).File!;
        var parts = file.Split('.');
        Assert.All(parts, part => Assert.DoesNotContain("\"credentials\"", System.Text.Encoding.Latin1.GetString(System.Buffers.Text.Base64Url.DecodeFromChars(part)), StringComparison.Ordinal));
        string[] touched =
        [
            file[..^1] + (file[^1] == 'A' ? 'B' : 'A'), string.Join('.', parts[..3]), $"{parts[0]}.AAAA.{parts[2]}.{parts[3]}.{parts[4]}",
            // A header that asks for another amount of work is not followed.
            $"{Header("\"m\":65536", "\"m\":4194304")}..{parts[2]}.{parts[3]}.{parts[4]}", $"{Header("A256GCM", "A128GCM")}..{parts[2]}.{parts[3]}.{parts[4]}", "", "....",
        ];
        Assert.All(touched, text => Assert.False(WalletFile.TryRead(text, Passphrase, out _, out _)));

        string Header(string from, string to) => Base64UrlText.Encode(System.Text.Encoding.UTF8.GetBytes(
            System.Text.Encoding.UTF8.GetString(System.Buffers.Text.Base64Url.DecodeFromChars(parts[0])).Replace(from, to, StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_person_keeps_her_name_whichever_key_her_record_has()
    {
        await _wallets.EnsureAsync(Id, Next(), Amina);
        var name = await NameAsync();
        await _moves.RotateKeyAsync(Id, Next(), Amina);
        Assert.Equal(name, await NameAsync());
        var other = WalletGateway.IdOf(Id.Tenant, new ActorId("other"));
        await _wallets.EnsureAsync(other, Next(), new ActorId("other"));
        using var opened = await _wallets.OpenAsync(other);
        Assert.IsType<Replies.Done>(await _moves.ImportAsync(Id, Next(), Amina, WalletFile.Write(opened!, Passphrase), Passphrase));
        Assert.Equal((await _wallets.Find(other))!.Did, (await _wallets.Find(Id))!.Did);
        Assert.Equal(name, await NameAsync());
    }

    [Fact]
    public async Task A_record_begun_before_names_had_a_seed_keeps_its_name_through_every_move()
    {
        using var key = _keys.Add(Id.Tenant, Amina);
        using var holder = KeyPair.FromSeed([.. Enumerable.Repeat((byte)9, 32)]);
        var did = DidKey.Format(VerificationKey.Of(holder.PublicKey));
        await _wallets.Send(new CreditRecordCommands.CreateRecord(Id, Next(), Amina, did, Custodian.Custodial, OpenRecord.SealHolder(Id, key, [.. Enumerable.Repeat((byte)9, 32)])));
        var name = await NameAsync();
        Assert.Equal(PairwiseDid.Of([.. Enumerable.Repeat((byte)7, 32)], Id.Tenant, new ProjectKey("p")), name);
        await _moves.RotateKeyAsync(Id, Next(), Amina);
        Assert.Equal((name, 1), (await NameAsync(), _keys.Count));
        Assert.NotNull((await _wallets.Find(Id))!.Names);
    }

    public async ValueTask DisposeAsync() => await _entities.DisposeAsync();

    private async Task<string?> NameAsync()
    {
        using var names = await _wallets.NamesAsync(Id);
        return names?.In(new ProjectKey("p"));
    }

    private bool Opens(CreditRecordView record)
    {
        var isOpen = OpenRecord.TryOpen(Id, record, keyId => _keys.Find(Id.Tenant, Amina, keyId), out var opened);
        if (isOpen) opened.Dispose();
        return isOpen;
    }

    private async Task StoreAsync(params string[] categories)
    {
        var record = await _wallets.EnsureAsync(Id, Next(), Amina);
        foreach (var category in categories)
        {
            Assert.True(HeldCredential.TryRead(Samples.Credential(category, holder: WalletGateway.HolderOf(record)), out var held));
            Assert.IsType<Replies.Done>(await _wallets.StoreAsync(Id, Next(), Amina, held));
        }
    }

    private Task<PresentOutcome> PresentAsync(ActorId? by = null, string? consent = null, EligibilityCriteria? criteria = null) => _wallets.PresentAsync(new PresentOrder
    {
        EntityId = Id, CommandId = Next(), By = by ?? Amina, Criteria = criteria ?? Kyc, Nonce = Samples.Terms().Nonce, Audience = Vectors.Verifier, Purpose = "loan", ConsentId = consent,
    });

    private CommandId Next() => new($"c{++_commands}");
}
