using System.Text.Json;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>An agent collects from the newest borrowers with sheets, and sends each sheet twice.</summary>
internal sealed class Meetings(Office office, Recorder recorder)
{
    private int _held;

    public async Task HoldAsync()
    {
        var (loans, number, command) = (office.NewestLoans, _held++, recorder.Next());
        var sheet = await OpenAsync(loans, number);
        // The same amount for the same loan and day would be held back as a double.
        List<SheetLine> lines =
            [.. loans.Select((loan, place) => new SheetLine(loan.Key, 1 + place + (2 * (number % 45))))];
        var typed = lines.Select(line => $$"""{ loanKey: "{{line.Loan}}", amount: {{Office.Kes(line.Amount)}} }""");
        var submit = Person.Mutation("submitSheet", command, $"""
            id: "{sheet}", lines: [{string.Join(", ", typed)}], total: {Office.Kes(lines.Sum(line => line.Amount))}
            """, "id");
        await office.Agent.AskAsync(submit);
        recorder.Commands.Enqueue(new Acknowledged(office.Id, office.Agent.Id, command, "submitSheet", sheet));
        lines.ForEach(recorder.LinesDue.Enqueue);
        await office.Agent.AskAsync(submit);

        var booked = await BookedAsync(sheet);
        foreach (var (loan, line) in loans.Zip(lines))
        {
            var payment = booked.All("lines").Single(one => one.Text("loanKey") == loan.Key).Text("paymentKey");
            recorder.Commands.Enqueue(new Acknowledged(office.Id, "", 0, Checker.Line, payment, line.Amount));
            recorder.NewsDue.Enqueue(new(loan.Phone, News.Received));
        }
    }

    /// <summary>A group has one sheet a day, so each meeting gets a new group.</summary>
    private async Task<string> OpenAsync(SignedLoan[] loans, int number)
    {
        var group = await office.Admin.ChangeAsync("saveGroup", $$"""
            group: { name: "Group {{number}}", agentId: "{{office.Agent.Id}}",
              memberIds: {{JsonSerializer.Serialize(loans.Select(loan => loan.Borrower))}} }
            """, "id");
        var today = await office.BusinessDateAsync();
        // Unlike an agent, an admin can still open it if midnight has passed since.
        return await office.StepAsync(
            office.Admin, "openSheet", $"groupId: \"{group.Text("id")}\", on: \"{today}\"", selection: "key: id");
    }

    private async Task<JsonElement> BookedAsync(string id)
    {
        var query = $$"""{ sheet(id: "{{id}}") { status lines { loanKey paymentKey problem } } }""";
        var sheet = default(JsonElement);
        await office.SlowlyUntilAsync(
            $"the sheet {id} is booked",
            async () => (sheet = await office.Agent.AskAsync(query)).Text("status") == "BOOKED");
        return sheet;
    }
}
