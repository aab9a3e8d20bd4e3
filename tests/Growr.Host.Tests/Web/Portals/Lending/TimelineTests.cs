using System.IO.Compression;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Timelines;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Web.Portals.Office;

namespace Growr.Host.Tests.Web.Portals.Lending;

public sealed class TimelineTests(LendingHouse house, PostgresServer server)
{
    [Fact]
    public async Task It_says_who_did_what_how_much_and_why_by_business_date()
    {
        var desk = await LoanDesk.OpenAsync(house);
        await desk.Sandbox.MoveAsync(new(2026, 2, 20));
        await desk.Admin.DoAsync(desk.Loan, "waive", "charge=Penalty", "amount=40", "reason=In hospital");
        (await desk.Agent.GetAsync(desk.Loan)).Omits("In hospital");
        await desk.Second.DoAsync(desk.Loan, "accept");
        await desk.Admin.DoAsync(desk.Loan, "transfer", LoanDesk.Transfer("900", "LINE-1", "2026-02-18"));
        await desk.Sandbox.MoveAsync(new(2026, 2, 21));
        (await desk.Agent.DoAsync($"{desk.Loan}/history", "note:", "text=Pays on Friday")).Says("The note is saved.");
        foreach (var place in (string[])[desk.Loan, $"office/people/{await desk.Member.IdAsync()}/history"])
            (await desk.Admin.GetAsync(place)).Reads(
                "Note 21 Feb 2026 · Some One Pays on Friday",
                "KES 40.00 waived 20 Feb 2026 · Some Admin · confirmed by Baraka In hospital",
                "KES 900.00 received 18 Feb 2026 · Bank · Some Admin",
                "KES 100.00 charged for lateness 16 Feb 2026",
                "KES 20,000.00 paid out 12 Jan 2026 · Cash · Some Admin · confirmed by Some One",
                "Agreement signed 12 Jan 2026 · Chebet Koech", "Approved 12 Jan 2026 · Some Admin",
                "Applied for KES 20,000.00 12 Jan 2026 · Chebet Koech");
        for (var call = 0; call < 2; call++)
            await desk.Agent.DoAsync($"{desk.Loan}/history", "note:", "text=No answer");
        var earlier = await desk.Admin.GetAsync((await desk.Admin.GetAsync(desk.Loan)).LinkTo($"{desk.Loan}/history"));
        earlier.Says("Applied for");
        earlier.Omits("Approved");
    }

    [Fact]
    public async Task Notes_and_complaints_reach_only_those_they_are_for()
    {
        var desk = await LoanDesk.OpenAsync(house);
        var (id, page) = (await desk.Member.IdAsync(), $"{desk.Loan}/history");
        await desk.Borrower.DoAsync("my/help", "ask", "kind=Complaint");
        var removal = (await desk.Admin.DoAsync(page, "note:", "text=Agent was rude", "isForAdmins=yes"))
            .Form("unnote:");
        Assert.All(["rude", "Complaint"], (await desk.Agent.GetAsync(page)).Omits);
        await desk.Sandbox.DoAsync(
            "removeNote", $"borrowerId: \"{id}\", noteId: \"{removal["noteId"]}\"", "", desk.Sandbox.Agent);
        Assert.All(["rude", "Complaint"], (await desk.Second.GetAsync(page)).Says);
        (await desk.Second.DoAsync(page, "unnote:")).Omits("rude");

        var colleague = await house.MemberAsync("ORIGINATOR_AGENT", LoanDesk.NewPhone(), by: desk.Sandbox.Admin);
        string[] asked =
        [
            $$"""{ timeline(borrowerId: "{{id}}") { edges { cursor } } }""",
            $$"""{ timeline(loanKey: "{{desk.Key}}") { edges { cursor } } }""",
            desk.Sandbox.Command("addNote", $"borrowerId: \"{id}\", text: \"x\"", ""),
        ];
        foreach (var document in asked)
            Assert.Equal("NOT_FOUND NOT_FOUND FORBIDDEN FORBIDDEN", string.Join(' ', await Task.WhenAll(
                new[] { colleague, house.Admin, desk.Member, house.Investor }.Select(one => one.CodeAsync(document)))));
    }

    [Fact]
    public Task A_note_is_stored_once_and_encrypted_and_is_erased_with_the_person() => FollowNoteAsync(house);

    [Fact, Slow, Requires(Need.PostgreSql)]
    public async Task The_same_holds_on_PostgreSql()
    {
        await using var own = new LendingHouse { Database = await server.NewDatabaseAsync() };
        await FollowNoteAsync(own);
    }

    [Fact]
    public async Task Late_charges_of_days_in_a_row_are_one_entry()
    {
        var lender = await Lender.FoundAsync(house.Gate, number: Lender.NextNumber());
        var key = await lender.LendAsync(await lender.BorrowerAsync(), lender.Project);
        var id = LendingGateway.IdOf(lender.Tenant, key);
        var paidOut = house.Gate.Node.Journal.ReadOf([id], long.MaxValue);
        var year = (await lender.LoanAsync(key)).StartDate!.Value.Year + 1;
        var aged = Array.ConvertAll([1, 2, 3, 9], day => new StoredEvent(day, id, day, new LoanEvents.LoanAged(
            EventMeta.OfStep(id, day, default), key, new(year, 3, day), day, ArrearsBucket.UpTo30,
            Lender.Kes("900"), Lender.Kes("2"))));
        Assert.Equal(
            ["1 3 6.00 KES", " 9 2.00 KES"],
            new LoanTimeline([.. paidOut, .. aged], _ => default).Entries()
                .SkipWhile(one => one.Kind != TimelineKind.PaidOut).Skip(1)
                .Select(one => $"{one.FromOn?.Day} {one.On.Day} {one.Amount}"));
    }

    [Fact]
    public void Every_kind_of_entry_has_words_of_its_own() => Assert.Distinct(Enum.GetValues<TimelineKind>()
        .Select(kind => TimelineWords.Of(WordsTests.In("en"), new(kind, default, default))));

    private static async Task FollowNoteAsync(LendingHouse on)
    {
        var desk = await LoanDesk.OpenAsync(on);
        var (id, page) = (await desk.Member.IdAsync(), $"{desk.Loan}/history");
        var form = await desk.Agent.FillAsync(page, "note:", "text=NoteCanary");
        await Task.WhenAll(desk.Agent.PostAsync(page, form), desk.Agent.PostAsync(page, form));
        var payout = (await desk.Admin.GetAsync(page)).LinkTo("receipts/");
        await desk.Admin.DoAsync(LoanDesk.PaymentOf(payout), "reverse", "reason=NoteCanary, too", "enteredWrongly=no");
        await desk.Second.DoAsync(desk.Loan, "reverse:");
        await desk.Admin.DoAsync(desk.Loan, "cancel", "reason=Not wanted");
        Assert.Empty(new Remains(on.DataFolder, on.Database).Tables("NoteCanary"));
        await desk.Sandbox.DoAsync("rotateDataKey", "", "");
        Assert.Contains("NoteCanary", Assert.Single(await ExportedAsync()), StringComparison.Ordinal);

        await desk.Sandbox.DoAsync("eraseUser", $"userId: \"{id}\"", "{ __typename }");
        Assert.Equal("NOT_FOUND", await desk.Sandbox.Admin.CodeAsync(
            desk.Sandbox.Command("addNote", $"borrowerId: \"{id}\", text: \"x\"", "")));
        Assert.Empty(await ExportedAsync());
        foreach (var place in (string[])[desk.Loan, payout, $"office/people/{id}/history"])
            Assert.All(["NoteCanary", "Chebet"], (await desk.Admin.GetAsync(place)).Omits);

        async Task<string[]> ExportedAsync()
        {
            using var answer = await desk.Sandbox.Admin.ExportAsync();
            await using var archive = new ZipArchive(await answer.Content.ReadAsStreamAsync());
            using var lines = new StreamReader(await archive.GetEntry("notes.jsonl")!.OpenAsync());
            return (await lines.ReadToEndAsync()).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        }
    }
}
