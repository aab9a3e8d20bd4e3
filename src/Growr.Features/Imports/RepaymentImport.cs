using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Registers;
using Growr.Features.Sheets;

namespace Growr.Features.Imports;

/// <summary>An employer or another payer sends one transfer for many members, and a list that divides it.</summary>
internal sealed class RepaymentImport(
    People people, PeopleIndex peopleIndex, MemberImports imports, LoanLookup lookup, Groups groups,
    UndividedTransfers transfers)
{
    public static readonly FileUse Use = new("importRepayments", Access.To(Act.MoveLoans)) { IsChange = true };

    // By the transfer's proof, so that a list is divided and posted once.
    private readonly KeyedLock _turns = new();

    /// <exception cref="RefusedError">VALIDATION: the list cannot be read. Unless it is a dry run, also its
    /// <see cref="DividedList.Problem"/>, and ILLEGAL_STATE while it waits for a second admin.</exception>
    public async Task<ImportAnswer> RunAsync(Call call, SentFile file, ImportForm form, ListedTransfer sent)
    {
        var (lender, today) = (call.Organization, await call.TodayAsync());
        var accounts = lender.BankList();
        if ((sent.FaultOn(today) ?? accounts.BankFault(sent.BankAccount, isAtBank: true, "bankAccount")) is { } fault)
            throw new RefusedError(fault);
        sent = sent with { BankAccount = accounts.BankAccountOf(sent.BankAccount, isAtBank: true) };
        var list = await file.ReadListAsync(RepaymentList.Form, form.Hints(lender.Currency, today, lender.TimeZone));
        if (form.IsAskedAbout(list))
            return ImportAnswer.Asking(list);
        using var turn = await _turns.AcquireAsync([$"{sent.ProofIn(lender.Id)}"]);
        await call.Books.CaughtUpAsync();
        await call.Node.ListsAsync(lender.Id);
        var index = await peopleIndex.LinkedAsync(lender.Id);
        var reader = new RepaymentList(
            await BorrowerSearch.OfAsync(lender, list.Rows, people, peopleIndex, imports, form.Confirmed),
            new(new IndexedLoans(index, lookup).NumberedAndLent),
            new(form.Confirmed, lender.Currency),
            lender.Currency);
        var rows = list.Rows.Select(reader.Read).ToList();
        var listed = rows.Select(row => row.Borrower?.Id).OfType<ActorId>().ToHashSet();
        var absent = call.ReadBranch(sent.Branch) is { } branch
            ? index.Find(index.MembersOf(branch).Except(listed).Cast<ActorId?>())
            : await AbsentAsync(call, sent.GroupId, listed);

        var (transfer, debts) = await StateAsync(call, index, [.. listed, .. absent.Keys], sent);
        if (transfer is { IsIncoming: false } || transfer?.Total.Currency is { } other && other != lender.Currency)
            throw new RefusedError(Actors.Payments.Proof.Used);
        var held = (await CashBook.OfAsync(call.Node, call.FloatOf(null)))
            .Where(entry => entry.HoldsReference() && entry.Facts.IsOfTransfer).Select(entry => entry.Facts).ToList();
        var plan = new ListPlan(rows, debts, transfer is null ? [] : held.Where(transfer.Includes), lender.Currency);
        var total = sent.Total ?? transfer?.Total ?? plan.Sum;
        var used = (transfer?.Total - transfer?.Rest) + plan.NewMoney ?? plan.NewMoney;
        var posting = new ListPosting(call, plan, sent, total, today, hasParts: transfer is not null);
        var problem = FaultOf(plan, sent, transfer, total, used) ?? await posting.ObstacleAsync()
            ?? (transfer is null && !sent.IsSeparate ? EarlierList.FaultOf(plan, sent.On, index, held) : null);

        var isDone = !form.IsDryRun
            && !(form.IsAllOrNothing && plan.Rows.Any(row => row.Outcome == LoanOutcomeOfImport.Refused));
        if (isDone && problem is not null)
            throw new RefusedError(problem);
        if (isDone && plan.NewMoney.IsPositive)
        {
            await (lender.ApprovalPolicy == ApprovalPolicy.Strict
                ? new RepaymentListProposal(posting.RunAsync).SubmitAsync(call, sent, total, rows)
                : posting.RunAsync());
            used = total - (await transfers.FindAsync(sent.ProofIn(lender.Id), sent.On))?.Rest ?? used;
        }
        var missing = absent.Values.Select(person => plan.WithoutRow(BorrowerName.Of(person), debts))
            .Where(member => member.Asked.IsPositive).OrderBy(member => member.Borrower.Name, StringComparer.Ordinal);
        return new(isDone, list.Headings, ImportAnswer.Count([.. plan.Rows.Select(row => row.Outcome)]), plan.Rows)
        {
            Sent = list.Columns,
            Notes = list.Notes,
            Transfer = new(plan.Sum, total, total - used, [.. plan.Members], [.. missing])
            {
                Problem = problem is null ? null : new(problem.Code, problem.Field ?? "proof", "", problem.Message),
            },
        };
    }

    // After a crash, a part can finish by itself meanwhile. It joins the transfer before it reaches its loan.
    private async Task<(JointTransfer?, MemberDebts)> StateAsync(
        Call call, IndexedPeople index, List<ActorId> members, ListedTransfer sent)
    {
        var transfer = await transfers.FindAsync(sent.ProofIn(call.Tenant), sent.On);
        var debts = MemberDebts.Of(call, index, members, sent.On, sent.LastDueOn, transfer);
        return (await transfers.FindAsync(sent.ProofIn(call.Tenant), sent.On))?.Parts.Length == transfer?.Parts.Length
            ? (transfer, debts)
            : await StateAsync(call, index, members, sent);
    }

    /// <summary>The members of the payer's groups who have no row.</summary>
    private async Task<IReadOnlyDictionary<ActorId, PersonEntry>> AbsentAsync(
        Call call, string? groupId, HashSet<ActorId> listed)
    {
        var found = await groups.ReadAsync(call.Tenant, groupId, agent: null);
        if (groupId is not null && found is [])
            throw Groups.Unknown;
        return await people.FindAsync(call.Tenant, found
            .Where(group => groupId is not null || group.MemberIds.Any(listed.Contains))
            .SelectMany(group => group.MemberIds).Except(listed));
    }

    private static Refusal? FaultOf(
        ListPlan plan, ListedTransfer sent, JointTransfer? transfer, Money total, Money used)
    {
        if (transfer is not null && transfer.Total != total)
            return new(Codes.Conflict, $"This reference belongs to a transfer of {transfer.Total} on "
                + $"{ValueDate.Text(transfer.On)}. Give that total and that day for each of its parts.");
        if (transfer?.AccountFault(sent.BankAccount) is { } elsewhere)
            return elsewhere;
        var unread = plan.Rows.FirstOrDefault(row => row is { Outcome: LoanOutcomeOfImport.Refused, Amount: null })
            ?? plan.FindPossibleTotal();
        if (transfer is null && sent.Total is null && unread is not null)
            return Refusal.Invalid("transferTotal", $"Line {unread.Line} leaves it open how much money came, so the "
                + $"list has no sum. Correct it, or give the amount of the whole transfer.");
        if (Money.Max(plan.Sum, used) is var needed && needed > total)
            return Refusal.Invalid("transferTotal", $"This list needs {needed}, but the transfer has only {total}. Ask "
                + $"the payer for the rest, or for a corrected list.");
        // Only its parts record a transfer.
        return transfer is null && plan.NewParts is []
            ? Refusal.Invalid("file", "No line of this list repays a loan. Correct it, or hold the money for others.")
            : null;
    }
}
