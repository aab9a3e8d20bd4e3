using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;
using Growr.Features.Core.Store;
using Growr.Features.Network;
using Growr.Features.Network.Remote;
using Growr.Host.Tests.Web.Portals;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>What an investor's node believes of a lender who signs anything.</summary>
[Slow]
public sealed class LyingLenderTests(TwoNodes nodes) : IClassFixture<TwoNodes>
{
    [Fact]
    public async Task A_statement_that_fails_a_check_changes_nothing_and_is_counted()
    {
        var deal = await nodes.UpToAsync(Move.Fund);
        var refusals = nodes.Fund.Gate.Get<NetworkMetrics>().Refusals;
        Action[] lies =
        [
            () => nodes.Lie(deal, said => said with { Investor = deal.Lender }),
            () => nodes.Lie(deal, said => said with { Entries = [] }, nodes.Lender.Gate.Get<OwnNetwork>().Signer),
            () => nodes.Lie(deal, said => said with { Entries = [said.Entries[0] with { Amount = Kes(4000) }] }),
            () => nodes.Lie(deal, said => Invitation(said, deal.Project, "USD")),
            () => nodes.Change(deal, answer => answer["statements"] = new JsonArray("not a statement")),
        ];
        foreach (var lie in lies)
        {
            var before = refusals.GetValueOrDefault("statement");
            lie();
            await deal.WarnsAsync("BAD_ANSWER");
            Assert.Equal(["-5000.00"], await deal.FlowsAsync());
            Assert.True(refusals["statement"] > before);
            nodes.Instead = null;
            await deal.WarnsAsync();
        }
    }

    [Fact]
    public async Task A_busy_lender_is_heard_once_an_hour_before_its_papers_fill_the_day()
    {
        var (deal, store) = (await nodes.UpToAsync(Move.Fund), nodes.Fund.Gate.Get<AccountsStore>());
        await store.ChangeAsync(db => db.RemotePapers.Where(row => row.IntentId == deal.Id && row.IsContract)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.Chars, RemotePapers.CharsPerDayMax / 2)));

        await deal.TakeAsync(Move.RepayPart);
        await nodes.VisitAsync();
        await deal.LookAsync();
        Assert.Equal(["-5000.00"], await deal.FlowsAsync());
        Assert.Empty(deal.Warnings);

        await PassAnHourAsync(deal);
        await deal.ArrivesAsync(Move.RepayPart);
    }

    [Fact]
    public async Task An_answer_about_another_project_does_not_end_the_step()
    {
        var deal = await nodes.UpToAsync(Move.Approve);
        nodes.Change(deal, answer =>
        {
            if (answer["statements"] is JsonArray and [{ } text] && Statement.ReadStored($"{text}") is var said
                && said.Intents[0].Status == IntentStatus.Confirmed)
                answer["statements"] = new JsonArray(Invitation(said, "another", "KES").Sign(nodes.Signer));
        });

        await deal.TakeAsync(Move.Accept);

        await deal.WarnsAsync("BEHIND", "BAD_ANSWER");
        Assert.Equal("ACCEPT_INVITATION", deal.Seen.Text("waitingStep"));
        nodes.Instead = null;
        await deal.ArrivesAsync(Move.Accept);
    }

    [Fact]
    public async Task A_contract_with_another_hash_or_amount_cannot_be_signed()
    {
        var deal = await nodes.UpToAsync(Move.Approve);
        nodes.Change(deal, answer => answer["content"] = Convert.ToBase64String("%PDF-1.4 other terms"u8));
        await deal.GoAsync(Move.Accept, Move.Accept);

        await deal.WarnsAsync("BAD_ANSWER");
        Assert.Equal(JsonValueKind.Null, (await deal.ContractAsync()).ValueKind);
        Assert.Equal(Codes.Conflict, await deal.Investor.RefusalAsync("signRemoteContract", deal.Signing()));

        nodes.Lie(deal, said => said with { Intents = [said.Intents[0] with { Amount = Kes(50_000) }] });
        await deal.WarnsAsync("OTHER_TERMS");
        Assert.Equal(Codes.Conflict, await deal.Investor.RefusalAsync("signRemoteContract", deal.Signing()));

        nodes.Lie(deal, said => said with { Intents = [said.Intents[0] with { Status = IntentStatus.Signed }] });
        await deal.ArrivesAsync(Move.Sign);
        Assert.Equal(["OTHER_TERMS"], deal.Warnings);
    }

    [Theory]
    [InlineData("You can lose this", "You must lose the", "DIFFERS")]
    [InlineData("Text of this paper", "Text of that paper", "UNCHECKED")]
    public async Task A_contract_with_other_words_is_signed_only_by_an_investor_who_accepts_them(
        string words, string others, string wording)
    {
        var deal = await nodes.UpToAsync(Move.Accept);
        var pages = PageClient.Of(await deal.Investor.ClientAsync());
        (await pages.GetAsync($"invest/remote/{deal.Id}")).Says("Check the account and any further terms yourself.");
        var honest = await deal.Investor.AskAsync($"remoteContract(id: \"{deal.Id}\") {{ content }}");
        var forged = Encoding.Latin1.GetBytes(Encoding.Latin1.GetString(honest.GetProperty("content")
            .GetBytesFromBase64()).Replace(words, others, StringComparison.Ordinal));
        var hash = Convert.ToHexStringLower(SHA256.HashData(forged));

        nodes.Change(deal, answer =>
        {
            if (answer["statements"] is JsonArray and [{ } text] && Statement.ReadStored($"{text}") is var said)
                answer["statements"] = new JsonArray(
                    (said with { Intents = [said.Intents[0] with { ContractHash = hash }] }).Sign(nodes.Signer));
            else
                answer["content"] = Convert.ToBase64String(forged);
        });
        await deal.UntilAsync(() => deal.Seen.Text("contractHash") == hash);

        var check = await deal.Investor.AskAsync($"remoteContractCheck(id: \"{deal.Id}\") {{ wording }}");
        Assert.Equal(wording, check.Text("wording"));
        Assert.Equal(Codes.Conflict, await deal.Investor.RefusalAsync("signRemoteContract", deal.Signing()));
        (await pages.GetAsync($"invest/remote/{deal.Id}")).Says("I accept the contract as it is worded");
        var signed = await deal.Investor.DoAsync(
            "signRemoteContract", $"{deal.Signing()}, acceptsWording: true", "{ contractHash }");
        Assert.Equal(hash, signed.Text("contractHash"));
    }

    [Fact]
    public async Task A_changed_account_is_warned_about_and_both_statements_are_kept()
    {
        var deal = await nodes.UpToAsync(Move.Countersign);
        var before = await AccountsAsync(deal);

        nodes.Lie(deal, said => said with
        {
            Intents = [said.Intents[0] with { PayTo = said.Intents[0].PayTo! with { Bank = new("<b>Thief", "666") } }],
        });
        await deal.WarnsAsync("PAY_TO_CHANGED");
        nodes.Clock.Advance(TimeSpan.FromSeconds(30));
        await nodes.VisitAsync();

        Assert.Equal([Office.BankAccount], before);
        Assert.Equal([Office.BankAccount, "666"], await AccountsAsync(deal));
        var page = await PageClient.Of(await deal.Investor.ClientAsync()).GetAsync($"invest/remote/{deal.Id}");
        page.Says("The lender has changed where your money is to go.");
        page.Says("<b>Thief");
    }

    [Fact]
    public async Task A_payment_that_is_dropped_still_counts_and_one_that_is_taken_back_is_warned_about()
    {
        var deal = await nodes.UpToAsync(Move.Sign);
        var key = (await deal.TakeAsync(Move.Fund)).GetProperty("row").Text("key");
        await deal.ArrivesAsync(Move.Fund);

        nodes.Lie(deal, said => said with { Version = said.Version + 1, Entries = [] });
        await deal.WarnsAsync("BEHIND", "ENTRY_CHANGED");
        Assert.Equal(["-5000.00"], await deal.FlowsAsync());

        nodes.Instead = null;
        await nodes.Office.PostAsync("revertFunding", deal.Project,
            $"fundingKey: \"{key}\", reason: \"Never came\", enteredWrongly: false");
        await deal.WarnsAsync("TAKEN_BACK", "ENTRY_CHANGED");
        Assert.Empty(await deal.FlowsAsync());
    }

    [Fact]
    public async Task A_lender_cannot_fill_the_disk_with_statements()
    {
        var (deal, sent) = (await nodes.UpToAsync(Move.Request), 0);
        nodes.Lie(deal, said => Invitation(said, deal.Project, "KES", $"{++sent}".PadRight(700_000)));

        await deal.UntilAsync(async () =>
        {
            await PassAnHourAsync(deal);
            return deal.Warnings.SequenceEqual(["BAD_ANSWER"]);
        });

        nodes.Instead = null;
        var kept = await deal.Investor.ListAsync($"remoteStatements(id: \"{deal.Id}\")", "heardAt");
        Assert.InRange(kept.Count, 10, 16);
    }

    /// <summary>Makes the last statement an hour old. The clock is shared with the other tests.</summary>
    private Task PassAnHourAsync(Investment deal)
    {
        var (id, hourAgo) = (deal.Id, nodes.Clock.GetUtcNow().AddHours(-1));
        return nodes.Fund.Gate.Get<AccountsStore>().ChangeAsync(db => db.RemoteIntents.Where(row => row.Id == id)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.HeardAt, hourAgo)));
    }

    private static async Task<List<string>> AccountsAsync(Investment deal) =>
    [
        .. (await deal.Investor.ListAsync($"remoteStatements(id: \"{deal.Id}\")", "statement"))
            .Select(one => Statement.ReadStored(one.Text("statement")!).Intents[0].PayTo?.Bank?.Account)
            .OfType<string>().Distinct().Order(StringComparer.Ordinal),
    ];

    private static Statement Invitation(Statement said, string key, string currency, string more = "") => said with
    {
        Project = JsonSerializer.SerializeToElement(new { key, name = "Goats", currency, more }),
        Intents = [new(said.Intents[0].Id, IntentStatus.Invited)],
        Entries = [],
        Returns = null,
    };

    private static Money Kes(int amount) => Money.Parse($"{amount}", Currency.Parse("KES"));
}
