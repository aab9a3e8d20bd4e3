using System.IO.Compression;
using System.Text;
using Growr.Actors.Common;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Erasures;
using Growr.Features.Newcomers;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;
using static Growr.Host.Tests.Features.Tenancy.TenancyCalls;

namespace Growr.Host.Tests.Features.Newcomers;

public sealed class JoinRequestTests(LendingHouse house) : IClassFixture<LendingHouse>
{
    private NewOffice _office = null!;
    private string _key = "";

    private ApiClient Admin => _office.Admin;

    private AccountsStore Store => house.Gate.Get<AccountsStore>();

    [Fact]
    public async Task Only_a_public_project_that_is_open_to_newcomers_takes_requests()
    {
        await OpenAsync("Opening");
        foreach (var (isPublic, isOpen) in ((string, string)[])[("yes", ""), ("", "yes"), ("yes", "yes")])
        {
            await _office.DoAsync($"office/projects/{_key}/edit/publishing", "texts",
                $"isPublic={isPublic}", $"isOpenToNewcomers={isOpen}");
            var page = await PageClient.Of(house.Public).GetAsync($"borrow/{_key}");
            Assert.Equal(isPublic == isOpen ? (200, null) : (404, "NOT_FOUND"), (page.Status, await AskAsync(1)));
        }
        Assert.Equal("VALIDATION", await house.Public.CodeAsync(Join("12")));
        Assert.Equal("VALIDATION", await house.Public.CodeAsync(Join("0733000009").Replace("Amina", "\u200b")));
        await house.Operator.SuspendAsync((await RowsAsync())[0].TenantId);
        Assert.Equal("NOT_FOUND", await AskAsync(2));
    }

    [Fact]
    public async Task A_loan_above_the_lenders_cap_is_not_offered()
    {
        await OpenAsync("Capped");
        var guest = PageClient.Of(house.Public);
        (await guest.GetAsync($"borrow/{_key}")).Says("With all costs, that is 12.");
        var version = house.Node.Organizations.Single(one => one.Name == "Capped").Version;
        await Admin.DataAsync(
            Change("updateOrganization", $$"""changes: { yearlyRateMax: "12" }, expectedVersion: {{version}}"""));
        (await guest.GetAsync($"borrow/{_key}")).Says("There is no offer for this amount and time.");
    }

    [Fact]
    public async Task A_member_and_a_repeat_get_a_strangers_answer_and_no_other_office_hears_of_it()
    {
        await OpenAsync("Discreet");
        await house.MemberAsync("BORROWER", "+254733100001", by: Admin);
        var ofRival = await house.MemberAsync("BORROWER", "+254733100002");
        foreach (var phone in (string[])["0733100001", "0733100002", "0733100003", "+254733100003"])
            Assert.Equal("""{"askToJoin":true}""", $"{await ofRival.DataAsync(Join(phone))}");
        Assert.Equal(["+254733100001", "+254733100002", "+254733100003"], await ListAsync("phone"));
        Assert.False(await Store.DoAsync(db => db.Set<AuditRow>().AnyAsync(row => row.Action == "askToJoin")));
        Assert.Empty(await house.Admin.ListAsync("joinRequests", "id"));
        Assert.Equal("NOT_FOUND", await house.Admin.CodeAsync(Admit((await ListAsync("id"))[0])));
        Assert.Equal("NOT_FOUND", await house.Admin.CodeAsync(Decline((await ListAsync("id"))[0])));
    }

    [Fact]
    public async Task One_address_can_ask_five_times_a_day_whatever_the_numbers()
    {
        await OpenAsync("Limited");
        for (var count = 1; count <= 5; count++) Assert.Null(await AskAsync(1, "one", $"try-{count}"));
        Assert.Null(await AskAsync(1, "one", "try-5"));
        Assert.Equal(("RATE_LIMITED", "RATE_LIMITED"), (await AskAsync(1, "one"), await AskAsync(2, "one")));
        Assert.Null(await AskAsync(2, "another"));
    }

    [Fact]
    public async Task Beyond_200_open_requests_everybody_is_sent_to_the_public_contact()
    {
        await OpenAsync("Crowded");
        await _office.DoAsync($"office/projects/{_key}/edit/publishing", "contact", "text=Market Road 4");
        var answers = await Task.WhenAll(Enumerable.Range(0, 203).Select(number => AskAsync(number)));
        Assert.Equal(3, answers.Count(code => code == "LIMIT_EXCEEDED"));
        var known = (await ListAsync("phone"))[0];
        var page = await PageClient.Of(house.Public).PostAsync($"borrow/{_key}", "join", "name=A", $"phone={known}");
        Assert.All(["cannot take your request here now", "Market Road 4"], page.Says);
        await Admin.DataAsync(Decline((await ListAsync("id"))[0]));
        Assert.Null(await AskAsync(300));
    }

    [Fact]
    public async Task A_request_is_decided_once_and_the_decision_can_be_repeated()
    {
        await OpenAsync("Deciding");
        await Task.WhenAll(AskAsync(401), AskAsync(402));
        var ids = await ListAsync("id");
        Assert.Equal("NOT_FOUND", await Admin.CodeAsync(Change("admitInvestor", $"id: \"{ids[0]}\"")));
        foreach (var decision in (string[])[Admit(ids[0]), Decline(ids[1])])
            Assert.Equal($"{await Admin.DataAsync(decision)}", $"{await Admin.DataAsync(decision)}");
        foreach (var late in ids.SelectMany(id => (string[])[Admit(id), Decline(id)]))
            Assert.Equal("NOT_FOUND", await Admin.CodeAsync(late));
        Assert.Empty(await ListAsync("id"));

        var admitted = Assert.Single(await RowsAsync(), row => row.Person is not null);
        await Admin.DataAsync(Change("eraseUser", $"userId: \"{admitted.UserId}\""));
        Assert.True(await RowsAsync() is [{ Person: null, ContactHash: null }]);
    }

    [Fact]
    public async Task A_request_is_encrypted_outlives_a_new_key_is_exported_and_goes_with_its_organization()
    {
        await OpenAsync("Leaving");
        await AskAsync(1);
        await Admin.DataAsync("""mutation { rotateDataKey(commandId: "rotate") }""");
        var row = Assert.Single(await RowsAsync());
        Assert.DoesNotMatch("Amina Said|733000001", Encoding.Latin1.GetString(row.Person!) + row.ContactHash);
        using var export = await Admin.ExportAsync();
        await using var archive = new ZipArchive(await export.Content.ReadAsStreamAsync());
        using var lines = new StreamReader(await archive.GetEntry("join-requests.jsonl")!.OpenAsync());
        Assert.Matches("Amina Said.*254733000001", await lines.ReadToEndAsync());

        await house.Operator.DeleteAsync(row.TenantId, "Leaving");
        Assert.Empty(await RowsAsync());
        Assert.Equal("NOT_FOUND", await AskAsync(2));
    }

    [Fact]
    public async Task A_request_ends_after_30_days_and_its_number_can_ask_again()
    {
        await OpenAsync("Slow");
        await Task.WhenAll(AskAsync(1), AskAsync(2));
        foreach (var (days, open) in ((int, int)[])[(29, 2), (30, 0)])
        {
            var then = house.Node.Now.AddDays(-days);
            await Store.ChangeAsync(db => db.Set<JoinRow>().Where(row => row.ProjectKey == _key)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.AskedAt, then)));
            Assert.Equal(open, (await ListAsync("id")).Count);
        }
        await AskAsync(1);
        await house.Gate.Get<Retention>().CleanAsync();
        Assert.Equal(await ListAsync("id"), [Assert.Single(await RowsAsync()).Id]);
    }

    [Fact]
    public async Task A_guest_sees_term_and_capital_asks_to_invest_and_is_invited()
    {
        await OpenAsync("Funded");
        var (guest, page) = (PageClient.Of(house.Public), $"impact/projects/{_key}");
        await _office.DoAsync($"office/projects/{_key}/capital", "source",
            "id=Bank", "interestRate=9", "fundingMinAmount=1000", "account=0110 2233 4455");
        await FundAsync("123456");
        var reversal = await Admin.DataAsync(Change("revertFunding", $$"""
            projectKey: "{{_key}}", fundingKey: "{{await FundAsync("50000")}}", reason: "Bounced",
            enteredWrongly: false
            """, "row { key }"));
        await Admin.DataAsync(Change("confirmFunding", $$"""
            projectKey: "{{_key}}", fundingKey: "{{LendingHouse.TextOf(reversal, "revertFunding", "row", "key")}}",
            approval: { password: "{{ApiClient.Password}}", reason: "Bounced" }
            """));
        await house.Node.BooksOf(house.Node.Organizations.Single(one => one.Name == "Funded").Id).CaughtUpAsync();
        Assert.All(["Longest loan", "Capital raised (rounded) KES 120,000"], (await guest.GetAsync("projects")).Says);

        (await guest.DoAsync(page, "ask", "name=Lake Fund", "email=desk@lake.example")).Says("has your request");
        (await _office.Pages.GetAsync("office/inbox")).Says("Lake Fund asks to become an investor");
        await guest.DoAsync($"borrow/{_key}", "join", "name=Amina Said", "phone=+254733000917");
        Assert.Matches(@"Amina Said\s+\+254733000917\s*Give this code",
            (await _office.Pages.PostAsync("office/newcomers", "member:")).Text);
        var admitted = await _office.Pages.PostAsync("office/newcomers", "investor:");
        Assert.Matches(@"Lake Fund\s+desk@lake.example\s*Give this code", admitted.Text);
        var code = admitted.Code;
        var investor = await house.Public.SignedInAsync(
            "registerInvestor", $"""email: "desk@lake.example", otp: "{code}", password: "{ApiClient.Password}" """);
        (await PageClient.Of(investor).GetAsync("invest")).Says("Funded: Choose your amount");

        async Task<string> FundAsync(string amount) => LendingHouse.TextOf(await Admin.DataAsync(Change("fund", $$"""
            projectKey: "{{_key}}", funding: { sourceId: "own", proof: "SLIP-{{amount}}", valueDate: "2026-01-12",
              amount: { amount: "{{amount}}", currency: "KES" } }
            """, "row { key }")), "fund", "row", "key");
    }

    private async Task OpenAsync(string name)
    {
        _office = await NewOffice.OpenAsync(house, name);
        _key = NewOffice.KeyOf(await _office.ProjectAsync("open=yes", "isPublic=yes", "isOpenToNewcomers=yes"));
    }

    /// <returns>The code of the refusal; null if there was none.</returns>
    private async Task<string?> AskAsync(int number, string? from = null, string? command = null) =>
        await Record.ExceptionAsync(() => house.Gate.DoAsync(Caller.Public with { From = from },
            command ?? house.NewCommand(), new AskToJoin(new ProjectKey(_key), "Amina Said", $"0733{number:D6}")))
            is { } fault
            ? Assert.IsType<RefusedError>(fault).Refusal.Code
            : null;

    private Task<List<string>> ListAsync(string field) => Admin.ListAsync("joinRequests", field);

    private Task<List<JoinRow>> RowsAsync() =>
        Store.DoAsync(db => db.Set<JoinRow>().AsNoTracking().Where(row => row.ProjectKey == _key).ToListAsync());

    private string Join(string phone) => $$"""
        mutation { askToJoin(commandId: "join", projectKey: "{{_key}}", name: "Amina", phone: "{{phone}}") }
        """;

    private string Admit(string id) =>
        $$"""mutation { admitApplicant(commandId: "{{house.NewCommand()}}", id: "{{id}}") { otp user { id } } }""";

    private string Decline(string id) =>
        $$"""mutation { declineApplicant(commandId: "{{house.NewCommand()}}", id: "{{id}}") }""";
}
