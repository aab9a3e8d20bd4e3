using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Partners;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Backups;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Erasures;
using Growr.Features.Funding;
using Growr.Features.Network;
using Growr.Features.Network.Partners;
using Growr.Features.Network.Watching;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Partners;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Growr.Node.Running;
using static Growr.Host.Tests.Backup.Leaving.LeavingSteps;

namespace Growr.Host.Tests.Backup.Leaving;

/// <summary>A former host has all keys that the lender had there, and goes on running its old copy.</summary>
[Slow]
public sealed class FormerHostTests
{
    private const string NotIssued = "NotIssued";

    [Fact]
    public async Task No_former_host_issues_after_a_second_move_a_move_back_or_going_back_to_before_a_move()
    {
        await using TestHost first = At("first"), second = At("second"), third = At("third");
        var lender = await Lender.FoundAsync(await first.StartAsync());
        var (tenant, member) = (lender.Tenant, await lender.BorrowerAsync());
        var early = TestMove.Copy(first.Place, tenant, first.Clock);
        List<Held> genuine = [await WalletAsync(lender)];
        var doubtful = await WalletAsync(lender, "PROBATION");
        var receipt = (await lender.DoAsync(new Fund(lender.Project, new()
        {
            SourceId = "own",
            Amount = Lender.Kes("500"),
            Proof = "BANK1",
            ValueDate = await first.Node.TodayAsync(tenant),
        }))).Receipt!;

        await MoveAsync(first, second);
        await HoldsAsync(second, key: 2, (first, 0));
        Assert.Equal(NotIssued, await VerdictAsync(lender, KeysOf(first).Altered(doubtful)));
        await MoveAsync(second, third);
        await HoldsAsync(third, key: 3, (first, 0), (second, 0), (second, 1));
        Assert.EndsWith("#key-4", await lender.DoAsync(new RotateIssuerKey()));
        genuine.Add(await WalletAsync(lender));

        await first.Find(lender).DoAsync(new MoveOrganization(tenant, NewHost, HasLeft: true), lender.Operator);
        Assert.True((await first.Find(lender).AskAsync(new VerifyReceipt(receipt))).IsValid);
        Assert.Contains(
            "present host", (await first.Find(lender).AskAsync(new VerifyReceipt(KeysOf(second).Receipt))).Reason);
        await first.StopAsync();
        await MoveAsync(third, first);
        await HoldsAsync(first, key: 5, (second, 1), (third, 2), (third, 3));
        Assert.True((await lender.AskAsync(new VerifyReceipt(receipt))).IsValid);

        first.Node.Hand(tenant, early.Source, early.Keys);
        await first.Node.AdvanceAsync(TimeSpan.FromMinutes(1));
        await lender.ApproveAsync();
        Assert.Equal(GoingBackStage.Done, lender.GoingBack().Stage);
        await HoldsAsync(first, key: 5, (second, 1), (third, 3));
        Assert.Equal(LoanStatus.Approved, (await lender.ApplyAsync(member, lender.Project)).Status);

        static TestHost At(string name) => new() { Changed = on => on with { PublicUrl = $"https://{name}.example" } };

        FormerKeys KeysOf(TestHost host) => new(host.Node.Keys, tenant);

        async Task MoveAsync(TestHost from, TestHost to)
        {
            await from.Node.IdleAsync();
            TestMove.Run(from.Place, tenant, to.Place, to.Clock);
            await to.StartAsync();
            lender = to.Find(lender);
        }

        async Task HoldsAsync(TestHost host, int key, params (TestHost Host, int Key)[] formers)
        {
            var node = host.Node;
            genuine.Add(await WalletAsync(lender));
            Assert.Equal([$"{genuine[^1].Issuer}#key-{key}"],
                node.Identities.DocumentOf(tenant)!.Methods.Select(method => method.Id));
            foreach (var held in genuine) Assert.Null(await VerdictAsync(lender, held));
            foreach (var (former, number) in formers)
            {
                foreach (var did in genuine.Select(held => held.Issuer).Append(lender.Did).Distinct())
                    Assert.Equal(NotIssued, await VerdictAsync(
                        lender, KeysOf(former).Backdated(did, node.StatusLists.UriOf(tenant), node.Now, number)));
                Assert.False((await lender.AskAsync(new VerifyReceipt(KeysOf(former).Receipt))).IsValid);
            }
        }
    }

    [Theory, InlineData("https://next.example"), InlineData(NodeSettings.PublicUrlDefault)]
    public async Task A_record_keeps_its_real_credentials_and_no_forged_one_is_taken_in_or_signed_again(string url)
    {
        await using TestHost former = new(), next = new() { Changed = on => on with { PublicUrl = url } };
        var lender = await Lender.FoundAsync(await former.StartAsync());
        var (member, leaver) = (await lender.BorrowerAsync(standing: "PROBATION"), await lender.BorrowerAsync());
        var (real, left) = (await HeldAsync(lender, member), await HeldAsync(lender, leaver));
        TestMove.Run(former.Place, lender.Tenant, next.Place, next.Clock);
        await next.StartAsync();
        lender = next.Find(lender);
        var keys = new FormerKeys(former.Node.Keys, lender.Tenant);
        var forged = keys.Altered(real).Text;

        await lender.DoAsync(new EraseRecord(), leaver.Caller);
        Assert.Null(await VerdictAsync(lender, left));
        Assert.Equal(NotIssued, await VerdictAsync(lender, keys.Altered(left, "SUSPENDED")));
        Assert.Equal([NotIssued],
            (await RefusesAsync(Codes.VcInvalid, lender.DoAsync(new GetVC(forged), member.Caller))).Reasons);
        // A wallet's file brings in what nobody has checked.
        Assert.True(HeldCredential.TryRead(forged, out var imported));
        (await next.Node.Wallets.StoreAsync(
            WalletGateway.IdOf(lender.Tenant, member.Id), new("import"), member.Id, imported)).OrThrow();
        await RefusesAsync(Codes.IllegalState, lender.DoAsync(new RotateHolderKey(), member.Caller));
        await lender.DoAsync(new RotateHolderKey(GivesUp: true), member.Caller);

        Assert.StartsWith("FALSE", await VerdictAsync(lender, await HeldAsync(lender, member)));
        Assert.Equal("Superseded", await VerdictAsync(lender, real));
    }

    [Fact]
    public async Task A_partner_believes_and_answers_only_the_present_host()
    {
        await using var nodes = new PartnerNodes();
        await nodes.InitializeAsync();
        await using var next = new TestNode(nodes.Clock);
        var (before, partner) = (nodes.Keeper, nodes.Far);
        var keys = new FormerKeys(nodes.Home.Node.Keys, before.Tenant);
        await partner.DoAsync(new SetPartner(before.Did, [Partnering.Income, FormerKeys.Category]));
        var (_, debtor) = await before.LinkedWithAsync(partner);
        await debtor.BorrowAsync(monthly: 3_000);
        var (_, applicant) = await before.LinkedWithAsync(partner);
        var (genuine, revoked) = (await WalletAsync(before), await WalletAsync(before));
        var forged = Backdated(keys, before);
        var open = await OpenProjectAsync(partner);
        TestMove.Run(new(nodes.Home.DataFolder), before.Tenant, new(next.DataFolder), nodes.Clock);
        await next.StartAsync(TestNetwork.Trusting(nodes.Other.Node));
        var lender = new Lender(next.Gate, before.Tenant);
        await next.Gate.VisitAsync(nodes.Other.Did);
        await lender.DoAsync(new RevokeVC((await lender.AskAsync(new ListIssued())).Edges
            .Single(one => one.Node.HolderThumbprint == revoked.Holder.Key.Thumbprint()).Node.Id, StatusReason.Misuse));
        await partner.DoAsync(new SetNodeTrust(next.Did, NodeTrust.Trusted), partner.Operator);
        await next.Gate.Get<OwnManifest>().RenewAsync();
        await partner.Gate.VisitAsync(next.Did);
        Assert.Equal(" /  /  / True / told", await TryAsync());

        await partner.DoAsync(new AcceptNewHost(before.Did, next.Did), partner.Operator);

        Assert.Equal($" / Revoked / {NotIssued} / False / {Codes.Forbidden}", await TryAsync());
        Assert.Null((await AskAsync(lender)).Code);
        var loan = await applicant.SignAndCollectAsync((await applicant.ApplyAsync()).Key);
        Assert.Equal(LoanStatus.Disbursed, (await partner.LoanAsync(loan)).Status);
        // A member of a cluster need not be in its node's manifest.
        Assert.Null(await AskAsMemberAsync(next.Node));
        Assert.Equal(Codes.Forbidden, await AskAsMemberAsync(nodes.Home.Node));
        await next.StopAsync();
        Assert.Equal("IssuerUnresolved", await VerdictAsync(partner, forged, open));

        async Task<string> TryAsync() => string.Join(" / ",
            await VerdictAsync(partner, genuine, open), await VerdictAsync(partner, revoked, open),
            await VerdictAsync(partner, forged, open),
            (await partner.AskAsync(new VerifyReceipt(keys.Receipt))).IsValid, (await AskAsync(before)).Code ?? "told");

        Task<(SignedDebts? Answer, string? Code)> AskAsync(Lender asker) =>
            asker.Gate.Get<PartnerLine>().CallAsync<SignedDebts>(asker.Tenant, partner.Did, PartnerCall.Debts,
                new(Consent: DebtConsent.Sign(asker.Did, "n", nodes.Clock.GetUtcNow(), genuine.Holder).Text));

        Task<string?> AskAsMemberAsync(GrowrNode of) => keys.AskForDebtsAsync(
            nodes.Other.Address.Port, partner.Did, genuine.Holder, nodes.Clock,
            call => call.From(call.Peer!.Value, of.Get<OwnNetwork>().Signer));
    }

    [Fact]
    public async Task A_partner_forgets_the_keys_that_it_has_read_at_a_domain_that_the_lender_takes_along()
    {
        var http = new IPEndPoint(IPAddress.Loopback, FreePort.Find());
        await using var nodes = new PartnerNodes { AtHome = AtDomain };
        await nodes.InitializeAsync();
        await using var next = new TestNode(nodes.Clock) { Changed = AtDomain };
        var (before, partner) = (nodes.Keeper, nodes.Far);
        await ProvesDomainAsync(nodes.Home);
        await partner.DoAsync(new SetPartner(before.Did, [FormerKeys.Category]));
        var (open, genuine) = (await OpenProjectAsync(partner), await WalletAsync(before));
        var forged = new FormerKeys(nodes.Home.Node.Keys, before.Tenant)
            .Backdated(genuine.Issuer, nodes.Home.Node.StatusLists.UriOf(before.Tenant), nodes.Home.Node.Now);
        Assert.Null(await VerdictAsync(partner, forged, open));

        await nodes.Home.StopAsync();
        TestMove.Run(new(nodes.Home.DataFolder), before.Tenant, new(next.DataFolder), nodes.Clock);
        await next.StartAsync(TestNetwork.Trusting(nodes.Other.Node));
        await next.Gate.VisitAsync(nodes.Other.Did);
        await partner.DoAsync(new SetNodeTrust(next.Did, NodeTrust.Trusted), partner.Operator);
        await next.Gate.Get<OwnManifest>().RenewAsync();
        await ProvesDomainAsync(next);
        await partner.Gate.VisitAsync(next.Did);
        await partner.DoAsync(new AcceptNewHost(before.Did, next.Did), partner.Operator);

        Assert.Equal(NotIssued, await VerdictAsync(partner, forged, open));
        Assert.Null(await VerdictAsync(partner, genuine, open));

        NodeSettings AtDomain(NodeSettings usual) =>
            usual with { Http = http, PublicUrl = $"http://localhost:{http.Port}" };

        Task ProvesDomainAsync(TestNode host) => Wait.UntilAsync(async () =>
        {
            await nodes.Other.Node.AdvanceAsync(TestNetwork.Usual.VisitEvery);
            return await nodes.Other.Gate.Get<KnownNodes>().FindAsync(host.Did) is { Domain: not null };
        });
    }

    [Fact]
    public async Task A_partner_that_has_become_its_neighbour_believes_only_its_register()
    {
        await using var nodes = new PartnerNodes();
        await nodes.InitializeAsync();
        var (before, partner) = (nodes.Keeper, nodes.Far);
        var keys = new FormerKeys(nodes.Home.Node.Keys, before.Tenant);
        await partner.DoAsync(new SetPartner(before.Did, [FormerKeys.Category]));
        var (open, genuine) = (await OpenProjectAsync(partner), await WalletAsync(before));
        var forged = Backdated(keys, before);
        Assert.Null(await VerdictAsync(partner, forged, open));
        await nodes.Other.StopAsync();
        TestMove.Run(new(nodes.Home.DataFolder), before.Tenant, new(nodes.Other.DataFolder), nodes.Clock);
        await nodes.Other.StartAsync();
        partner = new(nodes.Other.Gate, partner.Tenant);

        Assert.Null(await VerdictAsync(partner, genuine, open));
        Assert.Equal(NotIssued, await VerdictAsync(partner, forged, open));
        Assert.Equal(Codes.Forbidden,
            await keys.AskForDebtsAsync(nodes.Other.Address.Port, partner.Did, genuine.Holder, nodes.Clock));
    }

    private static Held Backdated(FormerKeys keys, Lender old) =>
        keys.Backdated(old.Did, old.Gate.Node.StatusLists.UriOf(old.Tenant), old.Gate.Node.Now);

    /// <summary>It takes the membership of any trusted issuer.</summary>
    private static Task<ProjectKey> OpenProjectAsync(Lender lender) =>
        lender.ProjectAsync("Pumps", criteria: Lender.Criteria.Replace("SELF", "LOCAL"));

    private static async Task<Held> WalletAsync(Lender lender, string standing = "GOOD")
    {
        var member = (await Partnering.JoinAsync(lender, $"+25478{Lender.NextNumber():D7}")).Member;
        await lender.IssueAsync(member, standing);
        return await HeldAsync(lender, member);
    }

    private static async Task<Held> HeldAsync(Lender lender, Member member) =>
        Held.In(await lender.DoAsync(new ExportWallet(Held.Passphrase), member.Caller));

    /// <returns>The first reason against it. One borrower shows all wallets, so the holder is not checked.</returns>
    private static async Task<string?> VerdictAsync(Lender at, Held held, ProjectKey? project = null)
    {
        const string Phone = "+254780000000";
        var borrower = (await at.Gate.Get<UserAccounts>().FindAsync(at.Tenant, Contact.Stored(Phone)))?.Id
            ?? (await Partnering.JoinAsync(at, Phone)).Member.Id;
        var request = await at.DoAsync(new CreatePresentationRequest(project ?? at.Project, borrower));
        var result = await at.DoAsync(new ValidateVC(new()
        {
            RequestId = request.Id,
            BorrowerId = borrower,
            Presentations = [new("mem", held.Shown(request.Audience, request.Nonce, at.Gate.Node.Now))],
            Loan = new(Lender.Kes("6000"), 3, Lender.Kes("2000")),
        }));
        return result.Failures.FirstOrDefault(check => check.Check != Checks.Holder)?.Reason;
    }
}
