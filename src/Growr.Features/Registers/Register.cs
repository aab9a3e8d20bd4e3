using System.Text.Json.Nodes;
using Growr.Actors.Lending;

namespace Growr.Features.Registers;

/// <summary>All loans and people of an organization at once.</summary>
internal sealed class Register(GrowrNode node, People people, TenantId tenant)
{
    public TenantId Tenant => tenant;

    public Task<Dictionary<string, LoanEntry>> LoansAsync() => LoansTodayAsync(_ => true);

    public async Task<Dictionary<string, LoanEntry>> LoansTodayAsync(Func<LoanEntry, bool> isWanted) =>
        (await (await node.ListsAsync(tenant)).AgedAsync()).Loans(new()).Where(isWanted).ToDictionary(one => one.Id);

    public async Task<Dictionary<string, PaymentEntry>> PaymentsAsync() =>
        (await node.ListsAsync(tenant)).Payments(new()).ToDictionary(one => one.Id);

    public async Task<IReadOnlyDictionary<ActorId, PersonEntry>> PeopleAsync()
    {
        var all = new Dictionary<ActorId, PersonEntry>();
        await foreach (var person in people.AllAsync(tenant))
            all[person.Id] = person;
        return all;
    }

    public Task<IReadOnlyDictionary<string, PersonEntry>> BorrowersAsync(IEnumerable<string> subjectDids) =>
        people.BorrowersAsync(tenant, subjectDids);
}

internal sealed class OfficeRegisters(GrowrNode node, People people)
{
    public Register Of(TenantId tenant) => new(node, people, tenant);
}

internal static class LoanRows
{
    extension(LoanEntry)
    {
    /// <summary>A row of the organization's loan book.</summary>
    public static LoanEntry Of(JsonObject row)
    {
        var (currency, status) = (Currency.Parse(row.Text("currency")), row.Code<LoanStatus>("status"));
        return new LoanEntry(
            new LoanKey(row.Text("key")),
            new ProjectKey(row.Text("projectKey")),
            row.Text("userDid"),
            status,
            row.Amount("contractAmount", currency),
            row.Amount("repaidAmount", currency),
            row.Amount("outstandingAmount", currency),
            row.Amount("outstandingPrincipal", currency),
            row.Amount("recoveredAfterWriteOff", currency),
            row["daysPastDue"]!.GetValue<int>(),
            row.Day("appliedOn"),
            row["disbursement"] is not null,
            row["isRescheduledNotCured"]!.GetValue<bool>(),
            status is LoanStatus.Disbursed or LoanStatus.Defaulted ? NextDueOf(row) : null
        )
        {
            Position = null!,
            IsImported = row["opening"] is not null && status != LoanStatus.Cancelled,
        };
    }

    }

    private static DateOnly? NextDueOf(JsonObject row) =>
        row["schedule"]
            ?.AsArray()
            .OfType<JsonObject>()
            .Where(line =>
                line["settledOn"] is null && Parts.Any(part => line.Text(part).Any(c => c is >= '1' and <= '9'))
            )
            .Select(line => (DateOnly?)line.Day("due"))
            .Min();

    private static readonly string[] Parts = ["principal", "interest", "fee", "penalty"];
}
