using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Features.Ledgers;
using Growr.Features.Network.Remote;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>A fund's own ledger of an investment of 5,000 on another node.</summary>
[Slow]
public sealed class RemoteLedgerTests(TwoNodes nodes) : IClassFixture<TwoNodes>
{
    private static readonly DateOnly Day = new(2025, 6, 2);

    private TwoNodes _nodes = nodes;
    private Investment _deal = null!;

    [Fact]
    public async Task A_settled_debt_is_only_stated_until_the_fund_confirms_and_a_dispute_reaches_the_lender()
    {
        _deal = await _nodes.UpToAsync(Move.RepayRest);
        await UntilAsync(ledger => ledger.Stated == Kes("5000"));
        Assert.Equal(["UNCONFIRMED"], (await ViewAsync()).Warnings.AsEnumerable());
        (await PageAsync("invest/portfolio")).Says("Stated by the lender");

        var refund = await KeyAsync("3000");
        await DoAsync(new DisputeRemoteEntry(_deal.Id, refund, "Nothing has come."));
        await DoAsync(new ConfirmRemoteRefund(_deal.Id, Kes("2000"), Day, await KeyAsync("2000")));
        await EchoedAsync(2);
        (await OfficeAsync("office")).Says("Heron Fund disputes an entry of");
        await RevertAsync(refund);

        // The lender's investment hears of the reverted entry in a step of its own, so a statement can come between.
        await _deal.UntilAsync(async () =>
            await ViewAsync() is { Status: IntentStatus.Funded, Ledger.Warnings.IsEmpty: true });
        Assert.Equal(Kes("2000"), (await LedgerAsync()).Confirmed);
        Assert.DoesNotContain("disputes an entry", (await OfficeAsync("office")).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_payment_waits_for_both_signatures_then_reaches_the_lender_and_keeps_its_papers_after_the_end()
    {
        _deal = await _nodes.UpToAsync(Move.Sign);
        Assert.DoesNotContain("Send the money", (await PageAsync()).Text, StringComparison.Ordinal);
        await _deal.GoAsync(Move.Countersign, Move.Countersign);
        await Wait.UntilAsync(async () => (await PageAsync()).Text.Contains("Send the money"));

        var sent = await PageClient.Of(await _deal.Investor.ClientAsync())
            .DoAsync($"invest/remote/{_deal.Id}", "paid", "amount=5000", $"on={WeekAgo:O}", "reference=FT 91");

        Assert.DoesNotContain("Send the money", sent.Text, StringComparison.Ordinal);
        await EchoedAsync(1);
        (await OfficeAsync("office")).Says("Heron Fund has sent");
        Assert.Contains("value=\"FT 91\"", (await OfficeAsync($"office/projects/{_deal.Project}/investors")).Html);
        _nodes.Lie(_deal, said => said with { Intents = [said.Intents[0] with { Status = IntentStatus.Expired }] });
        await _deal.UntilAsync(() => _deal.Seen.Text("status") == "EXPIRED");
        Assert.Equal(["NOT_BOOKED"], _deal.Warnings);
        (await PageAsync()).Says("Contract (PDF)");
        (await PageAsync("invest/portfolio")).Says("On its way");
    }

    [Fact]
    public async Task The_pages_ask_for_the_rest_of_a_part_payment_and_for_nothing_once_all_is_settled()
    {
        _deal = await _nodes.UpToAsync(Move.Countersign);
        await _deal.PayAsync("fund", 3000);
        await _deal.ArrivesAsync(Move.Fund);
        var partly = await PageAsync();
        partly.Reads("Partly funded", "Send the money KES 2,000.00", Office.BankAccount, "I have sent money");
        partly.Omits("Ask for an invitation");
        (await PageAsync("invest/remote")).Reads("Partly funded");

        await _deal.PayAsync("fund", 2000);
        await _deal.UntilAsync(async () => (await ViewAsync()).Funded == Kes("5000"));
        var funded = await PageAsync();
        funded.Omits("Partly funded");
        funded.Omits("Send the money");

        await _deal.GoAsync(Move.RepayPart, Move.RepayRest);
        var settled = await PageAsync();
        settled.Reads("Settled");
        settled.Omits("I have sent money");
    }

    [Fact]
    public async Task An_entry_is_not_missed_while_its_statement_is_being_stored()
    {
        _deal = await _nodes.UpToAsync(Move.Fund);
        var (gate, kept) = (_nodes.Fund.Gate, (await ViewAsync()).Kept!);
        var deal = (await gate.Get<RemoteIntents>().FundedAsync()).Single(one => one.Id == _deal.Id);
        var later = kept.Entries[0] with { Key = new("later"), Proof = "FT 99" };

        await gate.Get<RemoteLines>().LearnAsync(deal, kept with { Entries = [.. kept.Entries, later] });

        Assert.Empty((await ViewAsync()).Warnings);
    }

    [Fact]
    public async Task A_payment_beyond_the_contract_is_owed_back_until_its_return_is_confirmed()
    {
        _deal = await _nodes.UpToAsync(Move.Countersign);
        await _deal.PayAsync("fund", 3000, "FT 92");
        await _deal.PayAsync("fund", 5000, "FT 93");
        await UntilAsync(ledger => ledger.OwedBack == Kes("5000"));
        (await PageAsync("invest/portfolio")).Says("Owed back");

        await RevertAsync(await KeyAsync("5000"));
        await _deal.WarnsAsync("TAKEN_BACK", "ENTRY_CHANGED");
        var back = await DoAsync(new ConfirmRemoteRefund(_deal.Id, Kes("5000"), Day, await KeyAsync("5000")));

        Assert.True(back is { Warnings: [], Ledger.OwedBack.IsZero: true });
    }

    [Fact]
    public async Task The_fund_sees_what_cash_covers_and_its_own_value_closes_a_year_that_adds_up()
    {
        _deal = await _nodes.UpToAsync(Move.RepayPart);
        await UntilAsync(ledger => ledger.Stated.IsPositive);
        await DoAsync(
            new ConfirmRemoteRefund(_deal.Id, Kes("1650"), Day, await KeyAsync("2000"), Kes("300"), Kes("50")));
        await DoAsync(new ValueRemoteInvestment(_deal.Id, Kes("1200"), Day.AddMonths(3), "Most loans are late."));
        await EchoedAsync(1);

        (await PageAsync("invest/portfolio")).Says("cash covers");
        Assert.Equal(Kes("3000"), (await ViewAsync()).Kept!.Returns!.Covered);
        var rows = (await PageAsync("invest/statements/2025/csv")).Html
            .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(line => line.Replace("\"", "", StringComparison.Ordinal).Split(',')).ToList();
        Assert.Equal(["Organization", "Project", "Kind", "Amount", "Currency", "Entry"], rows[0][1..7]);
        Assert.Equal([-3000m, 1650m, 300m, 50m, 1200m, 1200m],
            ((string[])["Amount", "Confirmed", "Withheld tax", "Charges", "Value", "Closing value"]).Select(SumOf));
        Assert.Equal(("Dairy goats", (await LedgerAsync()).Items[0].Reference), (rows[1][7], rows[1][8]));

        decimal SumOf(string column) => rows.Skip(1).Select(row => row[Array.IndexOf(rows[0], column)])
            .Sum(cell => cell == "" ? 0 : decimal.Parse(cell, CultureInfo.InvariantCulture));
    }

    [Fact]
    public async Task Lines_stay_here_until_the_lender_takes_their_action_and_are_the_investors_alone()
    {
        _deal = await _nodes.UpToAsync(Move.Accept);
        var note = new NoteRemotePayment(_deal.Id, Kes("5000"), WeekAgo, "FT 94");
        Assert.Equal(Codes.IllegalState, await CodeAsync(DoAsync(note)));
        await _deal.GoAsync(Move.Sign, Move.Sign);
        var stranger = Investor with { User = new((await _nodes.OfferAsync()).Investor.Id) };
        Assert.Equal(Codes.NotFound, await CodeAsync(_nodes.Fund.Gate.DoAsync(stranger, "other", note)));
        Assert.Equal(Codes.Validation, await CodeAsync(DoAsync(note with { On = Day })));
        _nodes.Lie(_deal, said => said with { Actions = null });
        var (old, actions) = (_nodes.Instead!, new ConcurrentBag<InvestAction>());
        _nodes.Instead = (call, honest) =>
        {
            actions.Add(call.Action);
            return old(call, honest);
        };
        await _deal.UntilAsync(async () => (await ViewAsync()).Latest!.Actions is null);

        Assert.Equal(Kes("5000"), (await DoAsync(note)).Ledger.OnItsWay);
        await _nodes.VisitAsync();

        Assert.DoesNotContain(InvestAction.Paid, actions);
        _nodes.Instead = null;
        await EchoedAsync(1);

        static async Task<string> CodeAsync(Task refused) =>
            (await Assert.ThrowsAsync<RefusedError>(() => refused)).Refusal.Code;
    }

    [Fact]
    public async Task A_refund_that_the_lenders_restore_loses_is_named_and_a_restored_fund_gets_its_lines_back()
    {
        await using var own = _nodes = new TwoNodes();
        _deal = await _nodes.UpToAsync(Move.Fund);
        await AbsenceTests.BackUpAsync(_nodes.Lender);
        await AbsenceTests.BackUpAsync(_nodes.Fund);
        await _deal.PayAsync("refund", 2000, "FT 95");
        await UntilAsync(ledger => ledger.Stated.IsPositive);
        await DoAsync(new ConfirmRemoteRefund(_deal.Id, Kes("2000"), Day, await KeyAsync("2000")));
        await EchoedAsync(1);

        await AbsenceTests.RestoreAsync(_nodes, _nodes.Fund);
        await UntilAsync(ledger => ledger.Confirmed == Kes("2000"));

        await AbsenceTests.RestoreAsync(_nodes, _nodes.Lender);
        await _deal.PayAsync("refund", 100, "FT 96");
        await UntilAsync(ledger => ledger.Stated == Kes("100"));
        await EchoedAsync(1);
        await _deal.UntilAsync(() => !_deal.Warnings.Contains("BEHIND"));
        Assert.Contains(new("ENTRY_CHANGED", (await KeyAsync("2000")).Value), (await LedgerAsync()).Warnings);
        (await OfficeAsync("office")).Says("that we have not entered");

        await _deal.PayAsync("refund", 2000, "FT 95");
        await UntilAsync(ledger => ledger.Warnings is [{ Code: "UNCONFIRMED" }]);
        Assert.Equal(Kes("2000"), (await LedgerAsync()).Confirmed);
    }

    [Fact]
    public async Task A_dispute_sends_the_lender_a_letter_and_its_silence_sends_the_fund_one()
    {
        await using MailInbox atFund = new(), atLender = new();
        await using var own = _nodes = new TwoNodes();
        _deal = await _nodes.UpToAsync(Move.Fund);
        _nodes.FundSettings = usual => usual.With(new DeliverySettings(atFund.Settings, null));
        _nodes.LenderSettings = usual => usual.With(new DeliverySettings(atLender.Settings, null));
        await _nodes.RestartAsync(_nodes.Fund, () => Task.CompletedTask);
        await _nodes.RestartAsync(_nodes.Lender, () => Task.CompletedTask);

        await DoAsync(new DisputeRemoteEntry(_deal.Id, await KeyAsync("5000"), "We paid a week earlier."));
        Assert.Contains("An investor disputes an entry", await atLender.NextAsync(), StringComparison.Ordinal);
        Assert.Equal(["DISPUTED"], await ToldAsync());
        var warning = await atFund.NextAsync();
        Assert.All(["Dairy goats, Lakeside Growers", "You and the lender disagree about an entry.", "KES 5,000.00"],
            part => Assert.Contains(part, warning, StringComparison.Ordinal));

        await _nodes.Lender.StopAsync();
        _nodes.Clock.Advance(TimeSpan.FromDays(6));
        Assert.Equal(["DISPUTED"], await ToldAsync());
        _nodes.Clock.Advance(TimeSpan.FromDays(1.1));
        Assert.Equal(["DISPUTED", "NOT_HEARD"], (await ToldAsync()).Take(2));
        Assert.Contains("An investment needs your attention", await atFund.NextAsync(), StringComparison.Ordinal);
        _nodes.Clock.Advance(TimeSpan.FromDays(180));
        Assert.Equal(["DISPUTED", "NOT_HEARD", "GONE"], await ToldAsync());
        (await PageAsync("invest/portfolio")).Says("No statement has come from the lender");

        async Task<List<string>> ToldAsync()
        {
            await _nodes.Fund.Gate.Get<WarningJob>().RunNowAsync(MembershipRules.Node);
            return [.. _nodes.Fund.Node.Journal.Read(MembershipRules.Node, 0, 10_000).Select(one => one.Event)
                .OfType<WarningRaised>().Select(one => one.Warning.Code)];
        }
    }

    [Fact]
    public async Task Each_new_warning_of_a_fund_reaches_its_webhook()
    {
        await using var inbox = await WebhookInbox.OpenAsync();
        await using var own = new TwoNodes { FundSettings = usual => usual with { AsksLoopback = true } };
        await own.OfferAsync();
        var fund = await own.FundAsync("STRICT");
        await fund.Admin.DoAsync("createWebhook", $"url: \"{inbox.Url}\", topics: [WARNINGS]");
        var deal = await (await own.Office.OfferAsync(fund.Admin, own.VisitAsync)).GoAsync(Move.Request, Move.Accept);
        await (deal with { Investor = await fund.ColleagueAsync() }).TakeAsync(Move.Sign);

        await deal.GoAsync(Move.Sign, Move.RepayRest);

        Heard[] heard = [await inbox.NextAsync(), await inbox.NextAsync()];
        Assert.All(heard, one => Assert.Equal(("investment.warning", "UNCONFIRMED", deal.Id),
            (one.Type, one.Data.Text("warning"), one.Data.Text("remoteIntentId"))));
        Assert.NotEqual(heard[0].Data.Text("about"), heard[1].Data.Text("about"));
    }

    private DateOnly WeekAgo => DateOnly.FromDateTime(_nodes.Clock.GetUtcNow().UtcDateTime).AddDays(-7);

    private Caller Investor => new(Role.Investor, new(_deal.Investor.Id), MembershipRules.Node, "test");

    private Task<RemoteIntentView> DoAsync(Command<RemoteIntentView> line) =>
        _nodes.Fund.Gate.DoAsync(Investor, Ids.NewRandom(), line);

    private Task<RemoteIntentView> ViewAsync() => _nodes.Fund.Gate.AskAsync(Investor, new FindRemoteIntent(_deal.Id));

    private async Task<Ledger> LedgerAsync() => (await ViewAsync()).Ledger;

    private async Task<FundingKey> KeyAsync(string amount) =>
        (await LedgerAsync()).Items.Single(item => item.Amount == Kes(amount)).FundingKey!.Value;

    private Task UntilAsync(Func<Ledger, bool> isSo) => _deal.UntilAsync(async () => isSo(await LedgerAsync()));

    private Task EchoedAsync(int lines) =>
        _deal.UntilAsync(async () => (await ViewAsync()).Latest?.Echoed().Count() == lines);

    private async Task<PageClient.Shown> PageAsync(string? place = null) =>
        await PageClient.Of(await _deal.Investor.ClientAsync()).GetAsync(place ?? $"invest/remote/{_deal.Id}");

    private async Task<PageClient.Shown> OfficeAsync(string place) =>
        await PageClient.Of(await _deal.Office.Admin.ClientAsync()).GetAsync(place);

    private Task<JsonElement> RevertAsync(FundingKey key) => _deal.Office.PostAsync(
        "revertFunding", _deal.Project, $"fundingKey: \"{key}\", reason: \"It went back.\", enteredWrongly: false");
}
