using Growr.Actors.Tenancy;

namespace Growr.Features.Registers;

/// <summary>The name of a borrower, for people who deal with them.</summary>
/// <param name="Id">ID of the borrower's account.</param>
/// <param name="Name">Name of the borrower.</param>
internal sealed record BorrowerName(ActorId Id, string Name)
{
    /// <summary>What it takes to read such names.</summary>
    public static readonly Access Right = Access.To(Act.ReadLoans) with { ForKeys = ApiRight.ReadPeople };

    public override string ToString() => $"user {Id}";

    public static BorrowerName Of(PersonEntry person) => new(person.Id, person.Name);

    /// <summary>The borrowers whom the caller may know, by their names in projects.</summary>
    public static async Task<IReadOnlyDictionary<string, BorrowerName>> OfSubjectsAsync(
        Call call,
        IEnumerable<string> subjectDids
    )
    {
        if (call.Scope is not (Scope.OwnOrganization or Scope.AssignedBorrowers) || !call.Node.Has(call.Tenant))
            return new Dictionary<string, BorrowerName>();
        return (await call.Get<People>().BorrowersAsync(call.Tenant, subjectDids))
            .Where(one => call.Scope == Scope.OwnOrganization || one.Value.AgentId == call.User)
            .ToDictionary(one => one.Key, one => Of(one.Value));
    }

    /// <summary>The same by the keys of their loans' rows in the book.</summary>
    public static async Task<IReadOnlyDictionary<string, BorrowerName>> OfLoansAsync(
        Call call,
        IReadOnlyCollection<string> rows
    )
    {
        if (!call.Node.Has(call.Tenant))
            return new Dictionary<string, BorrowerName>();
        var loans = (await call.Node.ListsAsync(call.Tenant)).Read(sql => Tables.Loans.Find(sql, rows));
        var subjects = rows.Where(loans.ContainsKey).ToDictionary(row => row, row => loans[row].UserDid);
        var people = await OfSubjectsAsync(call, subjects.Values);
        return subjects.Where(one => people.ContainsKey(one.Value))
            .ToDictionary(one => one.Key, one => people[one.Value]);
    }
}
