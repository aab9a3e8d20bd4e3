using Akka.Actor;
using Akka.Cluster;
using Akka.DistributedData;
using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Status;
using Growr.Actors.Tenancy;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Live;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.OpenId;
using Growr.Hypercore.Crypto;
using Growr.Node.Clustering;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>What is done on one member counts on the other.</summary>
[Requires(Need.PostgreSql)]
public sealed class MemberNewsTests(TwoMembers members) : IClassFixture<TwoMembers>
{
    private static readonly ActorId Admin = new("admin");

    private LendingHouse House => members.House;

    private TenantId Lender => new(House.Organization);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Revocations_keys_and_trust_count_everywhere_also_when_the_news_is_lost(bool isLost)
    {
        await members.LearnByAsync(news: !isLost, looks: isLost);
        var (home, away) = await members.PlacesOfAsync(Lender);
        var (_, kyc) = await CheckedBorrowerAsync(isLost ? "+254733000011" : "+254733000012");
        var place = Assert.IsType<IssuerReplies.Issued>(await home.Issuing.SetStateAsync(Revoke(kyc))).Credential;
        await Wait.UntilAsync(() => away.StatusLists.ListOf(Lender)?[place.StatusIndex] == CredentialStatus.Revoked);

        await home.Issuers.RotateKeyAsync(Lender, new CommandId(House.NewCommand()), Admin);
        var key = home.Identities.IssuerOf(Lender, DateTimeOffset.MaxValue).KeyId;
        Assert.DoesNotContain("#key-1", key);
        await Wait.UntilAsync(() => away.Identities.IssuerOf(Lender, DateTimeOffset.MaxValue).KeyId == key);

        var did = $"did:web:{House.NewCommand()}.example";
        await House.Admin.DataAsync(
            Change("setTrustedIssuer", $$"""issuer: { did: "{{did}}", categories: ["kyc"], level: LOCAL }""")
        );
        await Wait.UntilAsync(() => away.Verifiers.Of(Lender).Environment.Issuers.Issuers.Any(one => one.Did == did));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Organizations_that_are_made_or_suspended_are_known_everywhere(bool isLost)
    {
        await members.LearnByAsync(news: !isLost, looks: isLost);
        var (one, other, id) = (members.Nodes[0], members.Nodes[1], new TenantId(House.NewCommand()));
        await one.AddOrganizationAsync(other.Organizations[0] with { Id = id, Name = id.Value });
        await Wait.UntilAsync(() => other.Has(id) && other.Verifiers.IssuerHere(one.Identities.WebNameOf(id)!) == id);
        one.ChangeOrganization(id, Suspend());
        await Wait.UntilAsync(() => other.IsSuspended(id));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_investor_follows_a_project_that_lives_on_another_member(bool isLost)
    {
        await members.LearnByAsync(news: !isLost, looks: isLost);
        var (tenant, admin) = await members.ApartFromAsync(MembershipRules.Node);
        var project = await House.ProjectAsync("Followed", by: admin);
        using var stream = await EventStream.OpenAsync(
            House.Investor,
            $$"""subscription { projectChanged(key: "{{project}}") { organizationId funding { source { id } } } }"""
        );
        Assert.Equal(tenant.Value, TextOf(await stream.DataAsync(), "projectChanged", "organizationId"));
        await admin.DataAsync(AddSource(project, House.NewCommand()));
        var changed = await stream.DataAsync();
        Assert.Equal(2, changed.GetProperty("projectChanged").GetProperty("funding").GetArrayLength());
    }

    [Fact]
    public async Task A_payout_is_refused_before_the_news_of_a_revocation_has_come()
    {
        await members.LearnByAsync(news: false, looks: false);
        var (borrower, kyc) = await CheckedBorrowerAsync("+254733000013");
        var project = await House.ProjectAsync(
            "Checked people",
            criteria: """
            { "version": 1, "credentials": [{ "id": "kyc", "categories": ["kyc"] }],
              "rule": { "==": [{ "var": "kyc.aml_clear" }, true] } }
            """
        );
        var application = await House.KeptApplicationAsync(borrower, project);
        var loan = TextOf(await borrower.DataAsync(Apply, new { id = "apply", application }), "applyForLoan", "key");
        await House.SignedAsync(borrower, loan);
        await (await members.PlacesOfAsync(Lender)).Away.Issuing.SetStateAsync(Revoke(kyc));
        Assert.Equal("VC_REVOKED", await House.Admin.CodeAsync(Change("addDisbursement", $"loanKey: \"{loan}\"")));
    }

    [Fact]
    public async Task No_session_begins_before_the_news_of_a_suspension_has_come()
    {
        await members.LearnByAsync(news: false, looks: false);
        var (id, _) = await House.OrganizationAsync("Siaya");
        members.Nodes[0].ChangeOrganization(new TenantId(id), Suspend());
        var code = await members.PublicAt(members.Nodes[1]).CodeAsync(
            Change("loginByEmail", $"email: \"admin@siaya.example\", password: \"{ApiClient.Password}\"")
        );
        Assert.Equal(Suspension.Refusal.Code, code);
    }

    [Fact]
    public async Task Investors_and_operators_see_right_after_an_answer_what_changed_on_another_member()
    {
        await members.LearnByAsync(news: false, looks: false);
        var (tenant, admin) = await members.ApartFromAsync(MembershipRules.Node);
        var (investor, key) = (House.Investor, await House.ProjectAsync("Far away", by: admin));
        var asked = await investor.DataAsync(
            Change("requestInvitation", $"projectKey: \"{key}\", message: \"Hello\"", "id status")
        );
        var intent = TextOf(asked, "requestInvitation", "id");
        Assert.Equal(TextOf(asked, "requestInvitation", "status"), await Deals.StatusAsync(investor, intent));
        await admin.DataAsync(
            Change("inviteInvestor", $"projectKey: \"{key}\", investorId: \"{await Deals.IdAsync(investor)}\"")
        );
        var hash = TextOf(await House.AcceptedAsync(investor, intent), "hash");
        await investor.DataAsync(Deals.Sign(House, intent, hash, $"password: \"{ApiClient.Password}\""));
        Assert.Equal("SIGNED", await Deals.StatusAsync(investor, intent));

        await House.ProjectAsync("Just begun", by: admin);
        await House.Operator.DataAsync(Change("suspendOrganization", $"id: \"{tenant}\", reason: \"Unpaid\""));
        var listed = await House.Operator.DataAsync(
            $$"""{ projectSummaries(organizationId: "{{tenant}}") { edges { node { status } } } }"""
        );
        Assert.Equal(
            ["DEACTIVATED", "DEACTIVATED"],
            listed.GetProperty("projectSummaries").Nodes().Select(one => TextOf(one, "status"))
        );
        Assert.False(await admin.IsInAsync());
    }

    [Fact]
    public async Task Two_members_do_not_give_one_funding_address_to_two_projects()
    {
        var (_, admin) = await members.ApartFromAsync(Lender);
        var (here, there) = (await House.DraftAsync("Here"), await House.DraftAsync("There", by: admin));
        var answers = await Task.WhenAll(
            House.Admin.AskAsync(AddSource(here, "till-4711")),
            admin.AskAsync(AddSource(there, "till-4711"))
        );
        Assert.Equal("DUPLICATE", ApiClient.CodeOf(Assert.Single(answers, one => one.TryGetProperty("errors", out _))));
    }

    [Fact]
    public async Task A_forged_entry_is_not_believed_and_the_member_publishes_its_own_again()
    {
        var (owner, other) = (members.Nodes[0], members.Nodes[1]);
        await Wait.UntilAsync(() => other.Gossip!.Directory.Entries.Count == 2);
        var good = other.Gossip!.Directory.Entries[0];
        using var wrong = KeyPair.FromSeed(new byte[KeyPair.SeedBytes]);
        var forged = (good with { Key = wrong.PublicKey.ToHex(), Sequence = long.MaxValue }).Sign(wrong, wrong);
        var (data, key) = (DistributedData.Get(other.Actors), DirectoryActor.KeyOf(owner.Settings.Member!.Name));
        var self = Cluster.Get(other.Actors).SelfUniqueAddress;
        var replaced = (await data.GetAsync(key, ReadLocal.Instance)).Clear(self).Add(self, forged).ResetDelta();
        await data.UpdateAsync(key, replaced, WriteLocal.Instance);
        await Wait.UntilAsync(async () =>
            await data.GetAsync(key, ReadLocal.Instance) is { Count: 1 } set && !set.Contains(forged)
        );
        await Wait.UntilAsync(() => other.Gossip.Directory.Entries[0].Sequence > good.Sequence);
        Assert.All(members.Nodes, node => Assert.Equal(good.Key, node.Gossip!.Directory.Entries[0].Key));
    }

    [Fact]
    public async Task The_fullest_status_list_fits_into_one_message_between_members()
    {
        var (from, to) = (members.Nodes[0].Actors, members.Nodes[1].Actors);
        var places = Enumerable.Range(0, IdentityLimits.StatusEntries).TakeLast(IdentityLimits.StatusEntriesUsedMax);
        var full = new StatusEntries([.. places.Select(at => new StatusEntry(at, CredentialStatus.Revoked))], 1);
        using var inbox = Inbox.Create(to);
        from.ActorSelection(inbox.Receiver.Path.ToSerializationFormatWithAddress(Cluster.Get(to).SelfAddress))
            .Tell(full, ActorRefs.NoSender);
        var received = Assert.IsType<StatusEntries>(await inbox.ReceiveAsync(TimeSpan.FromMinutes(1)));
        Assert.True(full.Entries.SequenceEqual(received.Entries));
    }

    [Fact]
    public void Only_the_oldest_member_is_in_charge() =>
        Assert.Equal([true, false], members.Nodes.Select(node => node.Gossip!.IsOldest));

    private async Task<(ApiClient Borrower, string Kyc)> CheckedBorrowerAsync(string phone)
    {
        var borrower = await House.MemberAsync("BORROWER", phone);
        var id = TextOf(await borrower.DataAsync("{ me { id } }"), "me", "id");
        return (borrower, await House.IssueAsync("kyc", id, TestWallet.Kyc()));
    }

    private string Change(string field, string arguments, string selection = "__typename") =>
        $$"""mutation { {{field}}(commandId: "{{House.NewCommand()}}", {{arguments}}) { {{selection}} } }""";

    private string AddSource(string project, string address) =>
        Change(
            "addProjectFunding",
            $$"""
            key: "{{project}}", source: { id: "{{address}}", type: BANK, networkName: BANK, tokenName: "KES",
              tranche: JUNIOR, fundingAddress: "{{address}}", fundingMinAmount: { amount: "100", currency: "KES" },
              fundingMaxAmount: { amount: "9000", currency: "KES" } }
            """
        );

    private IssuerCommands.SetCredentialState Revoke(string credential) =>
        new(
            IssuingGateway.IdOf(Lender),
            new CommandId(House.NewCommand()),
            Admin,
            credential,
            CredentialState.Revoked,
            StatusReason.IssuedInError
        );

    private OrganizationChange.Suspend Suspend() => new("Unpaid") { Command = new CommandId(House.NewCommand()) };
}
