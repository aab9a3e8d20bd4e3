using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Partners;
using Growr.Features.Credentials;
using Growr.Features.Loans;
using Growr.Features.Network;
using Growr.Features.Network.Partners;
using Growr.Host.Tests.Features.Network.Gossip;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Jobs;
using Growr.Node.Running;
using static Growr.Host.Tests.Features.Network.Partners.Partnering;

namespace Growr.Host.Tests.Features.Network.Partners;

/// <summary>A partner is a stranger, whether it answers or asks.</summary>
[Slow, Collection(nameof(PartnerNodes))]
public sealed class BadPartnerTests(PartnerNodes nodes)
{
    private Lender Keeper => nodes.Keeper;

    private Lender Far => nodes.Far;

    [Theory]
    [InlineData("forged"), InlineData("replayed"), InlineData("oversized"), InlineData("empty"), InlineData("slow")]
    [InlineData("dollars", "DebtInOtherCurrency")]
    public async Task A_bad_answer_leaves_an_automatic_loan_to_an_admin(string fault, string why = "PartnerSilent")
    {
        var (_, away) = await Keeper.LinkedWithAsync(Far);
        using var changed = nodes.Change("debts", async honest => fault switch
        {
            "forged" => new { debts = Read(honest).Sign(PlayedNode.NewSigner()) },
            "replayed" => Signed(Read(honest) with { Nonce = "of an earlier question" }),
            "oversized" => new { debts = honest.Text("debts"), more = new string('x', 2 << 20) },
            "dollars" => Signed(Read(honest) with { Owed = new() { ["USD"] = "5.00" } }),
            "slow" => await SilenceAsync(),
            _ => new object(),
        });

        var loan = await away.ApplyAsync();

        AssertWaits(why, loan);
        Assert.Equal(LoanStatus.Approved, (await Far.DoAsync(new ApproveLoan(loan.Key))).Status);
    }

    [Fact]
    public async Task An_invented_debt_is_named_to_the_borrower_alone_who_can_print_the_signed_answer()
    {
        var (_, away) = await Keeper.LinkedWithAsync(Far);
        Dictionary<string, string> invented = new() { ["KES"] = "76543.21" };
        using var changed = nodes.Change(
            "debts", honest => Task.FromResult(Signed(Read(honest) with { Owed = invented, Monthly = invented })));

        var refusal = await RefusalAsync(away.ApplyAsync());

        Assert.Contains($"{Keeper.Name} reports that you owe 76543.21 KES", refusal.Reasons[^1]);
        var signed = (await away.AskAsync(new ListDebtAnswers())).Single().Signed;
        Assert.True(SignedForm.TryRead<DebtStatement>(signed, DebtStatement.Type, signed.Length, out var said));
        Assert.Equal((Keeper.Did, "76543.21"), (said.Lender, said.Owed["KES"]));
        var record = await (await away.BrowserAsync(nodes.Other.Public.Endpoint)).GetAsync("my/record");
        Assert.Matches(
            $"(?s)<details class=\"fold unprinted\">.*?{signed}.*?class=\"printed\">.*?{signed}", record.Html);
        var stored = Stored(nodes.Other);
        Assert.Contains(away.Member.Id.Value, stored, StringComparison.Ordinal);
        foreach (var secret in new[] { "76543.21", signed[^40..], Inflow })
            Assert.False(stored.Contains(secret, StringComparison.Ordinal), secret);
    }

    [Theory, InlineData("slow"), InlineData("replayed"), InlineData("another key")]
    public async Task Without_a_sound_answer_of_the_keeper_nothing_is_declined_and_a_retry_works(string fault)
    {
        var (_, away) = await Keeper.LinkedWithAsync(Far);
        var earlier = JsonElement.Parse(nodes.Answers.Last());
        var request = await away.DoAsync(new CreatePresentationRequest(Far.Project));
        var strange = DebtConsent.Sign(Far.Did, request.Nonce, Far.Gate.Node.Now, PlayedNode.NewSigner());

        using (nodes.Change("present", async honest => fault switch
        {
            "slow" => await SilenceAsync(),
            "replayed" => earlier,
            _ => new { presentations = honest.GetProperty("presentations"), consent = strange.Text },
        }))
            Assert.True((await RefusalAsync(away.DoAsync(new CreateVCPresentation(request.Id)))).Retryable);

        Assert.Equal(2, (await away.DoAsync(new CreateVCPresentation(request.Id))).Presentations.Length);
    }

    [Fact]
    public async Task Without_consent_every_question_gets_the_same_answer_and_no_canary_leaves()
    {
        var (home, away) = await Keeper.MemberOfBothAsync(Far);
        var (phone, key) = (home.Member.Phone, (await home.AskAsync(new GetCreditRecord())).Did);
        nodes.Answers.Clear();

        await RefusalAsync(PresentAsync(new("n", phone, (await home.ShareAsync(nodes.Near)).Code)));
        var code = (await home.ShareAsync(Far)).Code;
        await home.ApplyAsync();
        await RefusalAsync(PresentAsync(new("n", "+254700000999", code)));
        await RefusalAsync(PresentAsync(new("n", phone, Guess.Wrong(code))));
        await RefusalAsync(PresentAsync(new("n", Holder: key)));
        var ofAnother = await ConsentAsync(home, Keeper);
        await RefusalAsync(CallAsync(new(Far.Did, Keeper.Did, "debts", new(Consent: ofAnother))));

        Assert.Contains("No borrower has agreed", Assert.Single(nodes.Answers.Distinct()));
        await away.LinkAsync(Keeper, code);
        Assert.DoesNotContain(Inflow, Sent());
        await away.ApplyAsync();
        Assert.Contains(Inflow[..5], Sent());
        foreach (var secret in new[] { BorrowerName[..9], phone[1..], home.Member.Id.Value, "2021-05-20", "2025-11" })
            Assert.DoesNotContain(secret, Sent());

        string Sent() => CanaryPeers.Decoded(string.Join('\n', nodes.Answers));
    }

    [Fact]
    public async Task A_keeper_that_spies_gets_ten_answers_and_the_borrower_and_the_office_see_it()
    {
        var (home, away) = await Keeper.LinkedWithAsync(Far);
        var (consent, before) = (await ConsentAsync(home, Keeper), await CountAsync());
        var unknown = DebtConsent.Sign(Keeper.Did, "n", Far.Gate.Node.Now, PlayedNode.NewSigner()).Text;

        var answers = await Task.WhenAll(Enumerable.Repeat(consent, 11).Append(unknown).Select(text => Keeper.Gate
            .Get<PartnerLine>().CallAsync<SignedDebts>(Keeper.Tenant, Far.Did, "debts", new(Consent: text))));

        Assert.Equal([Codes.LimitExceeded], answers.Select(one => one.Code).OfType<string>());
        Assert.Equal("0.00", SignedForm.ReadStored<DebtStatement>(answers[^1].Answer!.Debts).Owed["KES"]);
        Assert.Equal(before + 12, await CountAsync());
        Assert.Equal(10, (await away.AskAsync(new GetCreditRecord())).Uses.Count(use => use.Audience == Keeper.Did));
        await Task.WhenAll(nodes.Home.Node.IdleAsync(), nodes.Other.Node.IdleAsync());
        var texts = nodes.Inbox.Unread(away.Member.Phone);
        Assert.Single(texts, text => text.Contains($"{Keeper.Name} has asked", StringComparison.Ordinal));
        Assert.Single(texts, text => text.Contains($"{Far.Name} may see", StringComparison.Ordinal));

        async Task<long?> CountAsync() => (await Far.AskAsync(new ListPartners())).Single().DebtQuestions;
    }

    [Fact]
    public async Task No_odd_query_of_a_partner_makes_the_keeper_fail_or_show_an_unshared_credential()
    {
        var (home, _) = await Keeper.LinkedWithAsync(Far);
        var key = (await home.AskAsync(new GetCreditRecord())).Did;
        string[] odd =
        [
            """ "claims": [{"path": [null]}] """, """ "claims": [{"path": ["iss", null], "values": [{}]}] """,
            """ "claim_sets": [[]], "multiple": true """, """ "claims": [{"path": ["standing"]}] """,
            """ "claims": [{"path": ["cnf"]}] """, """ "claims": [1] """,
        ];

        foreach (var part in odd)
        {
            var query = JsonElement.Parse($$"""
                {"credentials": [{"id": "a", "format": "dc+sd-jwt", {{part}}, "meta": {"vct_values": [
                  "urn:growr:credential:community-membership:1", "urn:growr:credential:financial-data:1"]} }]}
                """);
            var fault = await Record.ExceptionAsync(() => PresentAsync(new("n", Holder: key, Query: query)));
            Assert.True(fault is null or RefusedError { Refusal.Code: Codes.Validation }, $"{part} {fault}");
            Assert.DoesNotContain("community-membership", CanaryPeers.Decoded(nodes.Answers.Last()));
        }
    }

    [Theory, InlineData(true), InlineData(false), Requires(Need.Node)]
    public async Task JavaScript_is_answered_only_as_a_partner_and_on_its_own_connection(bool isPartner)
    {
        var (home, _) = await Keeper.MemberOfBothAsync(Far);
        await home.ApplyAsync(monthly: 3_000);
        var (code, key) = ((await home.ShareAsync(Far)).Code, (await home.AskAsync(new GetCreditRecord())).Did);
        var (pair, seed) = (nodes.Other.Node.Keys.Writer(isPartner ? $"did/{Far.Tenant}" : "x").KeyPair, new byte[32]);
        pair.CopySeed(seed);

        var printed = await Bash.RunAsync(
            $"node partner.mjs {nodes.Home.Address.Port} {Keeper.Did} {new Ed25519Signer(pair).Did()} "
            + $"{Convert.ToHexString(seed)} {home.Member.Phone} {code}", Path.Combine(Sources.Root, "tests/peers"));

        Assert.Equal($"""
            forged VALIDATION
            other connection FORBIDDEN
            no connection FORBIDDEN
            present {(isPartner ? key : Codes.Forbidden)}
            debts {(isPartner ? "3000.00" : Codes.Forbidden)}
            """, printed.Trim());
    }

    private static DebtStatement Read(JsonElement answer) =>
        SignedForm.ReadStored<DebtStatement>(answer.Text("debts")!);

    private object Signed(DebtStatement changed) => new { debts = changed.Sign(Keeper.Signer) };

    private Task<object> SilenceAsync()
    {
        nodes.Clock.Advance(PartnerLine.WaitMax);
        return new TaskCompletionSource<object>().Task;
    }

    private async Task<string> ConsentAsync(Membership kept, Lender asker)
    {
        using var record = await nodes.Home.Node.Wallets.OpenAsync(WalletGateway.IdOf(Keeper.Tenant, kept.Member.Id));
        return DebtConsent.Sign(asker.Did, "n", nodes.Home.Node.Now, new Ed25519Signer(record!.Holder)).Text;
    }

    private Task PresentAsync(PartnerArguments arguments) => CallAsync(new(Far.Did, Keeper.Did, "present", arguments));

    private async Task CallAsync(PartnerCall call)
    {
        var peers = nodes.Other.Node.Peers!;
        using var line = await peers.DialAsync(nodes.Home.Node.Endpoint, CancellationToken.None);
        var request = new { Call = (call with { Peer = peers.OwnKey }).Sign(Far.Signer) };
        await line.CallAsync<object>(call.Action, request, metrics: null, CancellationToken.None);
    }

    private static string Stored(TestNode node) => node.Log
        + string.Concat(Directory.GetFiles(node.DataFolder, "*.db*").Select(CanaryTests.TextOf));
}
