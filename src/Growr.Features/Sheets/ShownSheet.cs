using System.Collections.Immutable;
using Growr.Actors.Books;
using Growr.Actors.Payments;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Sheets;

/// <summary>A collection sheet: what the members of a group pay their agent in cash at one meeting.</summary>
/// <param name="Id">ID of the sheet. It follows from the group and the day.</param>
/// <param name="GroupId">ID of the group.</param>
/// <param name="GroupName">Name of the group.</param>
/// <param name="AgentId">The agent whose cash it is, whoever types it.</param>
/// <param name="On">The day of the meeting, from which its payments count.</param>
/// <param name="Status">How far it has come.</param>
/// <param name="Due">What was due on all lines. A guarantor's part counts once, if its loan has a line too.</param>
/// <param name="Total">What was paid on all lines; null while the sheet is open.</param>
/// <param name="Lines">One for each loan, in the order of the borrowers' names.</param>
internal sealed record ShownSheet(
    string Id, string GroupId, string GroupName, ActorId AgentId, DateOnly On, SheetStatus Status, Money Due,
    Money? Total, ImmutableArray<ShownLine> Lines)
{
    /// <summary>True if it waits, or has a problem or a conflict that an admin must settle.</summary>
    public bool NeedsAdmin { get; init; }

    /// <summary>Why it waits.</summary>
    public ImmutableArray<SheetHold> Holds { get; init; } = [];

    /// <summary>The admins who have typed or corrected it, and so cannot approve that.</summary>
    public ImmutableArray<ActorId> EnteredBy { get; init; } = [];

    /// <summary>Other amounts that were sent for it.</summary>
    public ImmutableArray<SheetConflict> Conflicts { get; init; } = [];

    /// <summary>The admin who has proposed to cancel it; null if no such proposal waits.</summary>
    public ActorId? CancelProposedBy { get; init; }

    /// <summary>Why it was cancelled, or is proposed to be; otherwise null.</summary>
    public string? Reason { get; init; }

    /// <summary>The day to which its meeting was moved; otherwise null.</summary>
    public DateOnly? MovedTo { get; init; }

    /// <summary>Version of the sheet, to send as `expectedVersion` with `approveSheet`.</summary>
    public long Version { get; init; }

    internal static async Task<ShownSheet> OfAsync(Call call, SheetView sheet)
    {
        var rows = sheet.Lines.Select(RowOf).Distinct().ToList();
        var loans = (await call.Node.ListsAsync(call.Tenant)).Read(sql => Tables.Loans.Find(sql, rows));
        var people = await call.Get<People>().BorrowersAsync(call.Tenant, loans.Values.Select(loan => loan.UserDid));
        var (isOpen, lines) = (sheet.Status == SheetStatus.Open, new List<ShownLine>());
        foreach (var line in sheet.Lines)
            lines.Add(new(line.LoanKey, people.GetValueOrDefault(loans[RowOf(line)].UserDid)?.Name, line.Loan.Due,
                line.Loan.LastPaid, sheet.SentBy is null ? null : line.Sent, isOpen ? null : line.Paid, line.PaymentKey,
                line.Problem is { } problem ? call.Caller.Language.Say(problem.ToPhrase()) : null,
                line.Reason is { } box ? await call.Get<BorrowerTexts>().OpenedAsync(call.Tenant, box) : null)
            {
                LoanNumber = await NumberAsync(call, loans[RowOf(line)]),
                MemberNumber = people.GetValueOrDefault(loans[RowOf(line)].UserDid)?.ShownNumber,
            });
        foreach (var (at, line) in sheet.Lines.Index())
            if (line.Loan.Guarantee is { } guarantee)
                lines[at] = await OfGuarantorAsync(call, lines[at], guarantee,
                    isOpen || (sheet.Status == SheetStatus.Waiting && line.PaymentKey is null));
        var due = Counted(lines).Aggregate(Money.Zero(sheet.Currency), (sum, line) => sum + line.Due);
        return new(sheet.Id, sheet.GroupId, await call.Get<Groups>().NameAsync(call.Tenant, sheet.GroupId),
            sheet.AgentId, sheet.On, sheet.Status, due, isOpen ? null : sheet.Sum(line => line.Paid),
            [.. lines.OrderBy(line => SearchText.Folded(line.Name ?? ""), StringComparer.Ordinal)])
        {
            NeedsAdmin = sheet.NeedsAdmin,
            Holds = sheet.Holds,
            EnteredBy = sheet.EnteredBy,
            Conflicts = sheet.Conflicts,
            CancelProposedBy = sheet.CancelProposedBy,
            Reason = sheet is { Status: SheetStatus.Cancelled, MovedTo: null } or { CancelProposedBy: not null }
                ? call.Get<AccountKeys>().OpenReason(call.Tenant, sheet.Reason!)
                : null,
            MovedTo = sheet.MovedTo,
            Version = sheet.Version,
        };

        static string RowOf(SheetLine line) => BookKeys.Loan(line.Loan.ProjectKey, line.LoanKey.Value);
    }

    /// <summary>The lines whose dues add up. A guarantor's part is within that of the loan's own line.</summary>
    internal static IEnumerable<ShownLine> Counted(IReadOnlyList<ShownLine> lines)
    {
        var owing = lines.Where(line => line.Guarantee is null).Select(line => line.LoanKey).ToHashSet();
        return lines.Where(line => line.Guarantee is null || !owing.Contains(line.LoanKey));
    }

    private static async Task<ShownLine> OfGuarantorAsync(Call call, ShownLine line, int guarantee, bool isUnpaid)
    {
        var loan = (await call.Node.Lending.Find(call.Tenant, line.LoanKey))!;
        var person = await call.Get<Guarantors>().PersonAsync(loan, guarantee);
        return line with
        {
            Due = isUnpaid ? (await call.Get<Guarantors>().OfAsync(loan, guarantee)).Figures.Due : line.Due,
            Guarantee = guarantee,
            BorrowerName = line.Name,
            Name = person?.Name,
            MemberNumber = person is null ? null : ShortNumber.Of(person),
        };
    }

    // Only an imported loan can have another number, so the others need not be loaded.
    private static async Task<string> NumberAsync(Call call, LoanEntry loan) => loan.IsImported
        ? await call.Get<BorrowerTexts>().NumberAsync((await call.Node.Lending.Find(call.Tenant, loan.Key))!)
        : ShortNumber.Of(loan.Key.Value);
}

/// <summary>One loan on a collection sheet.</summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Name">Name of the borrower, or of the guarantor; null once their record has been erased.</param>
/// <param name="Due">What was due by the sheet's day, when the sheet was opened. An open or waiting sheet has what
/// a guarantor owes now.</param>
/// <param name="LastPaid">The last payment before the sheet's day; null if there was none.</param>
/// <param name="Sent">The amount that was submitted; null if the sheet never was.</param>
/// <param name="Paid">The same after corrections; null while the sheet is open.</param>
/// <param name="PaymentKey">Key of the payment that counts; null if there is none.</param>
/// <param name="Problem">Why the line is not booked; null if nothing is wrong.</param>
/// <param name="Reason">Why it was last corrected; null if it never was, and after an erasure.</param>
internal sealed record ShownLine(
    LoanKey LoanKey, string? Name, Money Due, Money? LastPaid, Money? Sent, Money? Paid, PaymentKey? PaymentKey,
    string? Problem, string? Reason)
{
    /// <summary>The number by which people know the loan.</summary>
    public required string LoanNumber { get; init; }

    /// <summary>The payer's member number; null once their record has been erased.</summary>
    public string? MemberNumber { get; init; }

    /// <summary>For the line of a guarantor: the number of the guarantee. Otherwise null.</summary>
    public int? Guarantee { get; init; }

    /// <summary>For the line of a guarantor: the name of the borrower. Otherwise null, and after an erasure.</summary>
    public string? BorrowerName { get; init; }

    public override string ToString() => $"line of {LoanKey}";
}
