using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Imports;

/// <summary>The guarantors who have signed on paper for imported loans.</summary>
internal sealed class GuarantorImport(GrowrNode node, UserAccounts users, Guarantors guarantors)
    : SecurityImport(SecurityKind.Guarantors, GuarantorList.Form)
{
    public static readonly FileUse Use = new("importGuarantors", Access.To(Act.MoveLoans)) { IsChange = true };

    protected override SecurityList ReaderOf(ListedLoans loans, RowRemarks remarks, DateOnly today) =>
        new GuarantorList(loans, remarks);

    protected override IEnumerable<Mention> MentionsIn(ListRow row) =>
        base.MentionsIn(row).Concat(GuarantorList.MentionsIn(row));

    protected override Task CompareAsync(Run run) => run.EachLoanAsync(async (loan, rows) =>
    {
        var security = (await guarantors.OfAsync(loan.OrganizationId, loan.Key))!;
        run.Known[loan.Key] = security.Guarantees.Length;
        foreach (var (at, row) in rows)
            run.Rows[at] = await ComparedAsync(loan.OrganizationId, security, row);
    });

    protected override async Task TakeAsync(Run run)
    {
        var (tenant, by) = (run.Call.Tenant, run.Call.User);
        await Run.EachAsync(run.New.Select(one => one.Row.Guarantor!.Id).Distinct(), member =>
            node.Wallets.EnsureAsync(WalletGateway.IdOf(tenant, member), new($"begin:{member}"), by));
        await run.EachLoanAsync(async (loan, rows) =>
        {
            await guarantors.NoteAsync(tenant, rows[0].Row.Borrower!.Id, loan.Key);
            var named = new List<PaperGuarantor>();
            foreach (var (_, row) in rows)
                named.Add(new(await guarantors.NoteAsync(tenant, row.Guarantor!.Id, loan.Key),
                    string.Concat(run.People[row.Guarantor.Id].Contact.TakeLast(HintLength)), row.Amount!.Value));
            await run.SendAsync(new GuaranteeCommands.ImportGuarantors(
                run.Call.IdOf(loan.Key), new(Ids.NewRandom()), by, run.Known[loan.Key], [.. named]), rows);
        });
    }

    private async Task<SecurityImportRow> ComparedAsync(TenantId tenant, SecurityView security, SecurityImportRow row)
    {
        var member = row.Guarantor!;
        var own = security.Guarantees.Where(one =>
            one.Status != GuaranteeStatus.Withdrawn && guarantors.IdOf(tenant, one) == member.Id).ToList();
        if (own.FindLast(one => one.Figures.Amount == row.Amount) is { } same)
            return row.Known(same.Status == GuaranteeStatus.Running);
        // A mistyped guarantee on paper is released, and then imported again.
        if (own.Find(one => one is not { Status: GuaranteeStatus.Released, IsOnPaper: true }) is { } other)
            return row.Unlike(other.Figures.Amount);
        if (security.PaperObstacle is { } obstacle)
            return row.Refused(obstacle);
        return await users.FindAsync(member.Id) is not { IsRestricted: false, Status: not UserStatus.Erased }
            || await node.Wallets.Find(WalletGateway.IdOf(tenant, member.Id)) is { IsErased: true }
            ? row.Refused(new ImportFault(Codes.NotEligible, "guarantor", member.Name,
                $"{member.Name} has asked to be erased, so no new guarantee can begin."))
            : row;
    }

    private const int HintLength = 3;
}
