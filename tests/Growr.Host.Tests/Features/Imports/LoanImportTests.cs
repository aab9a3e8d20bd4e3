using System.Net;
using System.Text;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Imports;

public sealed class LoanImportTests(LendingHouse house)
{
    private static readonly OfficeSheet Sheet = new(
        "Running loans, balances as at 12/01/2026",
        "",
        "No|Member No|Member Name|Loan No|Loan Amount|Date Disbursed|Interest Rate|Instalments|Principal Balance|Interest Due|Penalty|Next Due Date|Total Outstanding",
        "1|K-1|Amina Otieno|L-101|20000.00|15/08/2025|18%|12|12000.00|162.50|0.00|15/01/2026|12162.50",
        "2|K-2|Juma Odhiambo|L-102|10000.00|15/06/2025|18%|12|7000.00|310.25|50.00|15/11/2025|7360.25",
        "3|K-99|Nobody Known|L-103|20000.00|15/08/2025|18%|12|12000.00|162.50|0.00|15/01/2026|12162.50",
        "4|K-3|Grace Akinyi|L-104|20000.00|15/08/2025|18%|12|12000.00|162.50|0.00|15/01/2026|12172.50",
        "5|K-3|Grace Akinyi|L-105|15000.00|31/10/2025|20%|6|10000.00|80.00|0.00|31/01/2026|10080.00",
        "6|K-1|Somebody Else|L-106|20000.00|15/08/2025|18%|12|12000.00|162.50|0.00|15/01/2026|12162.50",
        "7|K-4|Ali Hassan|L-107|5000.00|15/08/2025|18%|12|12000.00|162.50|0.00|15/01/2026|12162.50",
        "8|K-4|Ali Hassan|L-108|20000.00|15/08/2025|18%|12|12000.00|162.50|0.00||12162.50",
        "9|K-4|Ali Hassan|L 101|20000.00|15/08/2025|18%|12|12000.00|162.50|0.00|15/01/2026|12162.50",
        "10|K-4|Ali Hassan|L-110|20000.00|15/08/2025|18%|12|0.00|0.00|0.00|15/01/2026|0.00",
        "11|K-4|Ali Hassan|L-111|8000.00|20/12/2025||3|8000.00|92.00|0.00|20/01/2026|8092.00",
        "12|K-5|Faith Chepkoech|L-112|30000.00|29/02/2024|18%|24|2500.25|37.50|0.00|31/01/2026|2537.75",
        "",
        "Total|||||||||||||",
        "Checked by the treasurer"
    );

    [Theory, Slow]
    [InlineData("xlsx")]
    [InlineData("semicolons")]
    [InlineData("utf16")]
    public async Task Running_loans_go_on_with_the_balances_of_the_list(string way)
    {
        var admin = await MembersAsync();
        var project = await house.ProjectAsync($"Old loans {way}");
        var file = await new OfficeSheet([
            .. Sheet.Lines.Select(line =>
                line.Replace("|L", $"|{way}-L", StringComparison.Ordinal)
                    .Replace($"{way}-Loan", "Loan", StringComparison.Ordinal)
            ),
        ]).SavedAsync(way);

        var dry = await SendAsync(admin, file, $"?projectKey={project}");
        Assert.False(dry.GetProperty("isDone").GetBoolean());
        Assert.Equal((5, 0, 7, 2), Counts(dry));
        Assert.Equal(
            ["6 member", "7 total", "9 member", "10 principal", "11 nextDueOn", "12 number", "13 balance"],
            Rows(dry, "REFUSED")
                .Select(row => $"{row.GetProperty("line").GetInt32()} {LendingHouse.TextOf(row, "reason", "field")}")
        );
        Assert.Contains(
            "a difference of 10.00 KES",
            LendingHouse.TextOf(Rows(dry, "REFUSED").ElementAt(1), "reason", "message"),
            StringComparison.Ordinal
        );
        Assert.Equal(0, await CountAsync(admin, project));

        var done = await SendAsync(admin, file, $"?projectKey={project}&on=2026-01-12&dryRun=false");
        Assert.Equal((5, 0, 7, 2), Counts(done));
        Assert.Equal(
            JsonSerializer.Serialize(dry.GetProperty("rows")),
            JsonSerializer.Serialize(done.GetProperty("rows"))
        );
        Assert.Equal(5, await CountAsync(admin, project));
        Assert.Equal(
            (0, 5, 7, 2),
            Counts(await SendAsync(admin, file, $"?projectKey={project}&on=2026-01-12&dryRun=false"))
        );

        foreach (var row in Rows(done, "NEW"))
        {
            var loan = (
                await admin.DataAsync(
                    "query($search: String!) { loans(first: 5, search: $search) { edges { node { key reference outstandingPrincipal { amount } outstandingAmount { amount } daysPastDue status borrower { name } opening { principal { amount } nextDueOn } schedule { due settledOn } } } } }",
                    new { search = LendingHouse.TextOf(row, "reference").Replace("-", " ", StringComparison.Ordinal) }
                )
            )
                .GetProperty("loans")
                .Nodes()
                .Single();
            Assert.Equal(LendingHouse.TextOf(row, "loanKey"), LendingHouse.TextOf(loan, "key"));
            Assert.Equal(
                LendingHouse.TextOf(row, "opening", "principal", "amount"),
                LendingHouse.TextOf(loan, "outstandingPrincipal", "amount")
            );
            Assert.Equal(
                LendingHouse.TextOf(row, "outstanding", "amount"),
                LendingHouse.TextOf(loan, "outstandingAmount", "amount")
            );
            Assert.Equal(row.GetProperty("daysPastDue").GetInt32(), loan.GetProperty("daysPastDue").GetInt32());
        }
        Assert.Equal([0, 58, 0, 0, 0], Rows(done, "NEW").Select(row => row.GetProperty("daysPastDue").GetInt32()));
    }

    [Fact]
    public async Task An_imported_loan_is_repaid_stated_and_booked_like_others()
    {
        var admin = await MembersAsync();
        var project = await house.ProjectAsync("Old loans that run");
        var list =
            "member no,loan no,loan amount,paid out on,instalments,principal owed,interest owed,penalty,next due date\nK-1,RUN 7,20000,2025-08-15,12,12000,162.50,5,2026-01-15"u8.ToArray();
        var key = LendingHouse.TextOf(
            Rows(await SendAsync(admin, list, $"?projectKey={project}&on=2026-01-12&dryRun=false"), "NEW").Single(),
            "loanKey"
        );

        // What was repaid before is no missed collection, and its old number is for those who may know people.
        var seen = $$"""
            { collectionsByMonth(from: "2025-08-01", until: "2025-12-31", projectKey: "{{project}}") { due { amount } }
              loan(key: "{{key}}") { reference } }
            """;
        Assert.Contains("RUN 7", $"{await admin.DataAsync(seen)}", StringComparison.Ordinal);
        var byKey = await (await house.KeyAsync(admin, TimeSpan.FromDays(1), "READ_LOANS")).Program.DataAsync(seen);
        Assert.DoesNotContain("RUN 7", $"{byKey}", StringComparison.Ordinal);
        Assert.All(
            byKey.GetProperty("collectionsByMonth").EnumerateArray(),
            month => Assert.Equal("0.00", LendingHouse.TextOf(month, "due", "amount"))
        );

        // Payments of before are in the balance; others count.
        string Repay(string day) =>
            $$"""mutation { addRepayment(commandId: "{{house.NewCommand()}}", loanKey: "{{key}}", amount: { amount: "2000", currency: "KES" }, rail: MOBILE_MONEY, proof: "{{house.NewCommand()}}", valueDate: "{{day}}") { status allocation { lines { penalty { amount } interest { amount } } } } }""";
        Assert.Equal("VALIDATION", await admin.CodeAsync(Repay("2026-01-11")));
        var paid = (await admin.DataAsync(Repay("2026-01-12"))).GetProperty("addRepayment");
        Assert.Equal("CONFIRMED", LendingHouse.TextOf(paid, "status"));
        var line = paid.GetProperty("allocation").GetProperty("lines")[0];
        Assert.Equal(
            ("5.00", "162.50"),
            (LendingHouse.TextOf(line, "penalty", "amount"), LendingHouse.TextOf(line, "interest", "amount"))
        );

        var stated = await admin.DataAsync($$"""{ accountStatement(key: "{{key}}") { title } }""");
        Assert.Contains(key, stated.GetRawText(), StringComparison.Ordinal);
        using var journal = await admin.SendAsync(
            null,
            method: HttpMethod.Get,
            to: new Uri(admin.Endpoint, "/export/journal.csv?from=2026-01-01&until=2026-01-31")
        );
        var booked = (await journal.Content.ReadAsStringAsync())
            .Split('\n')
            .Where(row => row.Contains(key, StringComparison.Ordinal))
            .ToList();
        Assert.Contains(booked, row =>
            row.Contains("Opening balances", StringComparison.Ordinal)
            && row.Contains("12000", StringComparison.Ordinal)
        );
        Assert.DoesNotContain(booked, row => row.Contains("became principal", StringComparison.Ordinal));

        // Its principal is the project's, and free to lend when it is back.
        var available = LendingHouse.TextOf(
            await admin.DataAsync($$"""{ funding(projectKey: "{{project}}") { available { amount } } }"""),
            "funding",
            "available",
            "amount"
        );
        Assert.Equal("201832.50", available);

        // Neither the number nor the borrower are in the book.
        var rows = house.Node.BooksOf(new TenantId(house.Organization)).Read("loans");
        var text = string.Join(
            '\n',
            rows.Rows($"l/{project}/{key}").Concat(rows.Rows($"le/{key}/")).Select(row => $"{row.Value}")
        );
        Assert.Contains("\"IMPORTED\"", text, StringComparison.Ordinal);
        Assert.Contains("\"opening\"", text, StringComparison.Ordinal);
        // Not inside a word: the letters of a DID may spell it.
        Assert.DoesNotMatch(@"\bRUN", text);
    }

    [Fact]
    public async Task Who_has_a_running_loan_is_not_taken_out_and_only_admins_import()
    {
        var admin = await MembersAsync();
        var project = await house.ProjectAsync("Old loans of members");
        var list =
            "member no,loan no,loan amount,paid out on,instalments,principal owed,next due date\nK-5,KEPT,20000,2025-08-15,12,12000,2026-01-15"u8.ToArray();
        var told = await SendAsync(admin, list, $"?projectKey={project}&on=2026-01-12&dryRun=false");
        var row = Rows(told, "NEW").Single();
        var person = LendingHouse.TextOf(row, "borrower", "id");
        Assert.Equal(
            "ILLEGAL_STATE",
            await admin.CodeAsync(
                $$"""mutation { removeMember(commandId: "{{house.NewCommand()}}", userId: "{{person}}") { id } }"""
            )
        );
        foreach (
            var (by, query, status) in ((ApiClient, string, HttpStatusCode)[])
                [
                    (house.Agent, $"?projectKey={project}", HttpStatusCode.Forbidden),
                    (house.Public, "", HttpStatusCode.Unauthorized),
                    (admin, "", HttpStatusCode.BadRequest),
                    (admin, "?projectKey=none", HttpStatusCode.NotFound),
                    (admin, $"?projectKey={project}&on=2026-02-01", HttpStatusCode.BadRequest),
                    (admin, $"?projectKey={project}&dryRun=false", HttpStatusCode.BadRequest),
                ]
        )
        {
            using var answer = await by.SendAsync(
                new ByteArrayContent(list),
                to: new Uri(by.Endpoint, $"/imports/loans{query}")
            );
            Assert.Equal(status, answer.StatusCode);
        }
    }

    [Fact]
    public async Task A_list_that_comes_again_with_numbers_brings_no_loan_twice()
    {
        var admin = await MembersAsync();
        var to = $"?projectKey={await house.ProjectAsync("Old loans corrected")}&on=2026-01-12&dryRun=false";
        var first = Loans("K-1,,20000,12", "K-2,,10000,12");
        var keys = Rows(await SendAsync(admin, first, to), "NEW")
            .Select(row => LendingHouse.TextOf(row, "loanKey"))
            .ToList();

        var told = await SendAsync(admin, Loans("K-1,N-1,20000,12", "K-2,N-2,10000,12"), to);
        Assert.Equal((0, 0, 2, 0), Counts(told));
        Assert.All(Rows(told, "REFUSED").Zip(keys), one =>
        {
            var (row, key) = one;
            Assert.Equal("DUPLICATE", LendingHouse.TextOf(row, "reason", "code"));
            Assert.Equal(key, LendingHouse.TextOf(row, "otherLoanKey"));
        });
        Assert.Equal((0, 2, 0, 0), Counts(await SendAsync(admin, first, to)));

        // A second loan of the same day and amount is one when the list has both.
        told = await SendAsync(admin, Loans("K-1,,20000,12", "K-1,N-3,20000,12", "K-2,N-4,10001,12"), to);
        Assert.Equal((2, 1, 0, 0), Counts(told));
        Assert.Equal(
            [false, true],
            Rows(told, "NEW")
                .Select(row =>
                    row.TryGetProperty("warning", out var said)
                    && $"{said}".Contains("10000.00", StringComparison.Ordinal)
                )
        );
    }

    [Fact]
    public async Task A_number_that_another_loan_has_is_refused_and_another_number_is_taken()
    {
        var admin = await MembersAsync();
        string To(string project) => $"?projectKey={project}&on=2026-01-12&dryRun=false";
        var (one, other) = (To(await house.ProjectAsync("Numbers A")), To(await house.ProjectAsync("Numbers B")));
        Assert.Equal((1, 0, 0, 0), Counts(await SendAsync(admin, Loans("K-1,77001,20000,12"), one)));
        foreach (
            var (row, to) in ((string, string)[])
                [("K-1,77001,20000,12", other), ("K-2,77001,20000,12", one), ("K-1,77001,20001,12", one)]
        )
        {
            var refused = Assert.Single(Rows(await SendAsync(admin, Loans(row), to), "REFUSED"));
            Assert.Equal("DUPLICATE", LendingHouse.TextOf(refused, "reason", "code"));
            Assert.Contains("\"B-77001\"", Message(refused), StringComparison.Ordinal);
        }
        Assert.Equal((1, 0, 0, 0), Counts(await SendAsync(admin, Loans("K-1,B-77001,20000,12"), other)));
    }

    [Fact]
    public async Task Who_has_erased_the_record_or_asked_to_be_erased_stops_no_loan_of_others()
    {
        var admin = await MembersAsync();
        var project = await house.ProjectAsync("Old loans of the erased");
        var to = $"?projectKey={project}&on=2026-01-12";
        var known = Rows(await SendAsync(admin, Loans("K-6,,9000,12"), $"{to}&dryRun=false"), "NEW").Single();
        var asked = LendingHouse.TextOf(known, "borrower", "id");
        Assert.Equal(
            "ILLEGAL_STATE",
            await admin.CodeAsync(
                $$"""mutation { eraseUser(commandId: "{{house.NewCommand()}}", userId: "{{asked}}") { erasedAt } }"""
            )
        );
        var erased = await house.MemberAsync("BORROWER", "+254713500009", "Otieno Erased");
        await erased.DataAsync($$"""mutation { eraseRecord(commandId: "{{house.NewCommand()}}") }""");

        var list =
            """
            phone,loan amount,paid out on,instalments,principal owed,next due date
            0713500009,20000,2025-08-15,12,12000,2026-01-15
            0713500006,8000,2025-08-15,12,5000,2026-01-15
            0713500004,20000,2025-08-15,12,12000,2026-01-15
            """u8.ToArray();
        foreach (var way in (string[])["", "&dryRun=false"])
        {
            var told = await SendAsync(admin, list, to + way);
            Assert.Equal((1, 0, 2, 0), Counts(told));
            Assert.Equal(
                [true, true],
                Rows(told, "REFUSED")
                    .Zip(["createWallet", "withdrawErasure"], (row, remedy) =>
                        Message(row).Contains(remedy, StringComparison.Ordinal)
                    )
            );
        }
        Assert.Equal(2, await CountAsync(admin, project));
    }

    [Fact]
    public async Task An_import_is_answered_when_the_project_knows_the_loan()
    {
        var (tenant, key) = (new TenantId(house.Organization), new ProjectKey(house.Project));
        var terms = (await house.Node.Projects.Find(tenant, key))!.Offer.LoanTerms;
        var (day, paidOutOn) = (new DateOnly(2026, 1, 12), new DateOnly(2025, 8, 15));
        var (owed, none) = (new Money(1_200_000, Currency.Parse("KES")), Money.Zero(Currency.Parse("KES")));
        var nobody = new VerificationOutcome(true, [], 0, "did:key:zLender", "", DateTimeOffset.UnixEpoch);
        var import = new LoanCommands.Import(
            LendingGateway.IdOf(tenant, new LoanKey("answered")),
            new CommandId("import"),
            new ActorId("admin"),
            new LoanApplication("ref", key, owed, 12, "did:key:zA", nobody, new PayoutTo(PaymentRail.Cash), paidOutOn),
            terms,
            paidOutOn,
            new LoanOpening(day, owed, none, none, none, new DateOnly(2026, 1, 15), 8)
        );
        var loan = Loan.Empty(import.EntityId);
        var meta = new EventMeta(tenant, import.CommandId, "", import.By, house.Clock.GetUtcNow());
        var events = Assert.IsType<Decision<ILoanEvent>.Accepted>(loan.Decide(import, meta)).Events;
        var step = events.Aggregate(loan, (one, happened) => one.Apply(happened)).PendingStep!;
        Assert.IsType<ProjectCommands.ReserveLoan>(step.Message);
        Assert.False(step.InBackground); // callers wait for it
    }

    private static string Message(JsonElement row) => LendingHouse.TextOf(row, "reason", "message");

    [Theory]
    [InlineData("Instalment amount", 16, 4_000, "the loan ends sooner")]
    [InlineData("Monthly payment", 17, 12_500, "the last one takes the difference")]
    public async Task A_stated_instalment_stays_and_the_answer_says_how_the_loan_ends(
        string heading, int day, int owed, string note)
    {
        var admin = await MembersAsync();
        var project = await house.ProjectAsync($"Stated {owed}");
        var list = $"member no,loan no,loan amount,instalments,paid out on,principal owed,next due date,{heading}\n"
            + $"K-7,ST-{owed},20000,12,2025-08-{day},{owed},2026-02-16,1834";
        var query = $"?projectKey={project}&on=2026-01-12&dryRun=false";
        var row = Assert.Single(Rows(await SendAsync(admin, Encoding.UTF8.GetBytes(list), query), "NEW"));
        Assert.Contains(note, LendingHouse.TextOf(row, "instalmentNote"), StringComparison.Ordinal);
        var loan = await house.Node.Lending.Find(new(house.Organization), new(LendingHouse.TextOf(row, "loanKey")));
        Assert.Equal(1_834_00, loan!.NextDue!.Amount.MinorUnits);
    }

    private static byte[] Loans(params string[] rows) =>
        Encoding.UTF8.GetBytes(
            string.Join(
                '\n',
                rows.Select(row => $"{row},2025-08-15,5000,2026-01-15")
                    .Prepend("member no,loan no,loan amount,instalments,paid out on,principal owed,next due date")
            )
        );

    private async Task<ApiClient> MembersAsync()
    {
        var admin = house.Admin;
        var list =
            "name,phone,member no\nAmina Otieno,0713500001,K-1\nJuma Odhiambo,0713500002,K-2"
            + "\nGrace Akinyi,0713500003,K-3\nAli Hassan,0713500004,K-4\nFaith Chepkoech,0713500005,K-5"
            + "\nRuth Chebet,0713500006,K-6\nMary Atieno,0713500007,K-7";
        using var answer = await admin.SendAsync(
            new ByteArrayContent(Encoding.UTF8.GetBytes(list)),
            to: new Uri(admin.Endpoint, "/imports/members?dryRun=false")
        );
        Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync());
        return admin;
    }

    private static (int New, int Known, int Refused, int Ignored) Counts(JsonElement told)
    {
        int Of(string outcome) => told.GetProperty("counts").GetProperty(outcome).GetInt32();
        return (Of("NEW"), Of("KNOWN"), Of("REFUSED"), Of("IGNORED"));
    }

    private static IEnumerable<JsonElement> Rows(JsonElement told, string outcome) =>
        told.GetProperty("rows").EnumerateArray().Where(row => row.GetProperty("outcome").GetString() == outcome);

    private static async Task<int> CountAsync(ApiClient admin, string project) =>
        (await admin.DataAsync($$"""{ loans(first: 1, projectKey: "{{project}}") { totalCount } }"""))
            .GetProperty("loans")
            .GetProperty("totalCount")
            .GetInt32();

    private async Task<JsonElement> SendAsync(ApiClient by, byte[] file, string query)
    {
        using var answer = await by.SendAsync(
            new ByteArrayContent(file),
            to: new Uri(by.Endpoint, $"/imports/loans{query}")
        );
        var text = await answer.Content.ReadAsStringAsync();
        if (by != house.SecondAdmin && text.Contains("waits for a second admin", StringComparison.Ordinal))
            return await SendAsync(house.SecondAdmin, file, query);
        Assert.True(answer.IsSuccessStatusCode, text);
        return JsonDocument.Parse(text).RootElement;
    }
}
