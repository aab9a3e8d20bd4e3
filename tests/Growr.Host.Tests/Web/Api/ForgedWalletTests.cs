using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Custody;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Schemas;
using Growr.Host.Tests.Features.Loans;
using Growr.Hypercore.Crypto;

namespace Growr.Host.Tests.Web.Api;

/// <summary>Whoever has a wallet's file and its passphrase can write anything into it. None of that may come to count.</summary>
public sealed class ForgedWalletTests(LendingHouse house)
{
    private const string Passphrase = "seven goats went over the hill";

    [Fact]
    public async Task What_somebody_writes_into_his_own_file_is_not_issued_anew_for_his_next_key()
    {
        var (borrower, victim) = (await house.KeptBorrowerAsync("+254731700001", "Forger"), await house.KeptBorrowerAsync("+254731700002", "Victim"));
        await ImportForgedAsync(borrower, await HeldAsync(victim, "financial-data"), claims => claims["avg_monthly_inflow"] = "9000000.00");

        Assert.Equal("ILLEGAL_STATE", await borrower.CodeAsync("""mutation { rotateHolderKey(commandId: "forged") { did } }"""));
        await borrower.DataAsync("""mutation { rotateHolderKey(commandId: "forged-2", givesUp: true) { did } }""");

        Assert.Equal("40000.00", (await HeldAsync(borrower, "financial-data")).Content.CategoryClaims()["avg_monthly_inflow"]!.GetValue<string>());
        var place = (int)(await HeldAsync(victim, "financial-data")).Content.Status!.Index;
        var issued = (await house.Node.Entities.Query<IssuedPage>(new IssuerQueries.GetIssuedAt(IssuingGateway.IdOf(new TenantId(house.Organization)), place)))!;
        Assert.Equal(CredentialState.Valid, Assert.Single(issued.Items).State);
    }

    [Fact]
    public async Task An_organization_issues_nothing_anew_to_the_people_of_another()
    {
        var (borrower, elsewhere) = (await house.KeptBorrowerAsync("+254731700005", "Traveller"), await house.MemberAsync("BORROWER", "+254731700006", by: house.Stranger));
        var file = (await borrower.DataAsync("mutation($p: String!) { exportWallet(commandId: \"x\", passphrase: $p) }", new { p = Passphrase })).GetProperty("exportWallet").GetString()!;
        await elsewhere.DataAsync("mutation($file: String!, $p: String!) { importWallet(commandId: \"i\", file: $file, passphrase: $p) { did } }", new { file, p = Passphrase });

        Assert.Equal("ILLEGAL_STATE", await elsewhere.CodeAsync("""mutation { rotateHolderKey(commandId: "there") { did } }"""));
    }

    [Fact]
    public async Task Nobody_is_taken_for_somebody_else_by_a_credential_that_no_issuer_signed()
    {
        var (borrower, victim) = (await house.KeptBorrowerAsync("+254731700003", "Impostor"), await house.KeptBorrowerAsync("+254731700004", "Wronged"));
        await ImportForgedAsync(borrower, await HeldAsync(victim, "kyc"), _ => { });
        await ApplyAsync(borrower);

        Assert.Equal("DRAFT", LendingHouse.TextOf(await ApplyAsync(victim), "applyForLoan", "status"));
    }

    /// <summary>Adds a credential to a borrower's record that says what she likes, in the name and at the place of a true one.</summary>
    private async Task ImportForgedAsync(ApiClient borrower, HeldCredential model, Action<JsonObject> change)
    {
        var file = (await borrower.DataAsync("mutation($p: String!) { exportWallet(commandId: \"x\", passphrase: $p) }", new { p = Passphrase })).GetProperty("exportWallet").GetString()!;
        Assert.True(WalletFile.TryRead(file, Passphrase, out var seed, out var credentials));
        using var holder = KeyPair.FromSeed(seed);
        var claims = model.Content.CategoryClaims();
        change(claims);
        var order = new CredentialOrder(CredentialCategory.Named(model.Category)!, claims, VerificationKey.Of(holder.PublicKey), model.Content.IssuedAt, model.Content.ExpiresAt, model.Content.Status);
        Assert.True(SdJwtIssuer.TryIssue(order, new Ed25519Signer(holder, model.Content.KeyId), new RandomSaltSource(), out var text, out _));
        Assert.True(HeldCredential.TryRead(text, out var forged));
        await borrower.DataAsync("mutation($file: String!, $p: String!) { importWallet(commandId: \"forged-file\", file: $file, passphrase: $p) { did } }", new { file = FileOf(seed, credentials.Add(forged)), p = Passphrase });
    }

    private static string FileOf(byte[] seed, ImmutableArray<HeldCredential> credentials)
    {
        var (id, key) = (EntityId.Of(new TenantId("t"), "records", "p"), new byte[32]);
        using var pair = KeyPair.FromSeed(seed);
        var record = new CreditRecordView(DidKey.Format(VerificationKey.Of(pair.PublicKey)), Custodian.Custodial, OpenRecord.SealHolder(id, Key(), seed),
            [.. credentials.Select(held => OpenRecord.Seal(id, Key(), held))], [], [], false, 1);
        Assert.True(OpenRecord.TryOpen(id, record, _ => Key(), out var opened));
        using (opened) return WalletFile.Write(opened, Passphrase);

        PersonKey Key() => new("pk-1", [.. key]);
    }

    private async Task<HeldCredential> HeldAsync(ApiClient borrower, string category)
    {
        var id = LendingHouse.TextOf(await borrower.DataAsync("{ me { id } }"), "me", "id");
        using var opened = await house.Node.Wallets.OpenAsync(WalletGateway.IdOf(new TenantId(house.Organization), new ActorId(id)));
        return opened!.Credentials.Single(held => held.Category == category);
    }

    private async Task<System.Text.Json.JsonElement> ApplyAsync(ApiClient borrower)
    {
        var request = LendingHouse.TextOf(await borrower.DataAsync($$"""mutation { createPresentationRequest(commandId: "{{house.NewCommand()}}", projectKey: "{{house.Project}}") { id } }"""), "createPresentationRequest", "id");
        var shown = await borrower.DataAsync($$"""mutation { createVCPresentation(commandId: "{{house.NewCommand()}}", requestId: "{{request}}") { presentations { credentialId text } } }""");
        return await borrower.DataAsync(LendingHouse.Apply, new
        {
            id = house.NewCommand(),
            application = new { projectKey = house.Project, amount = LendingHouse.Kes("20000"), duration = 6, requestId = request, presentations = shown.GetProperty("createVCPresentation").GetProperty("presentations") },
        });
    }
}
