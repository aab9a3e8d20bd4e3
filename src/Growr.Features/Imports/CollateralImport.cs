using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Guarantees;
using Growr.Features.Loans;

namespace Growr.Features.Imports;

/// <summary>The items that the office holds for running loans.</summary>
internal sealed class CollateralImport(
    Guarantors guarantors, BorrowerTexts texts, CollateralRegister register, AlikeCollateral alike)
    : SecurityImport(SecurityKind.Collateral, ItemList.Form)
{
    public static readonly FileUse Use = new("importCollateral", Access.To(Act.MoveLoans)) { IsChange = true };

    protected override SecurityList ReaderOf(ListedLoans loans, RowRemarks remarks, DateOnly today) =>
        new ItemList(loans, remarks, today);

    protected override async Task CompareAsync(Run run)
    {
        await run.EachLoanAsync(async (loan, rows) =>
        {
            run.Known[loan.Key] = (await guarantors.OfAsync(loan.OrganizationId, loan.Key))!.Identifiers.Length;
            var items = await CollateralShown.TakenAsync(guarantors, texts, loan);
            foreach (var (at, row) in rows)
                run.Rows[at] = Compared(row, loan, items, run.People[row.Borrower!.Id].ShownNumber);
        });
        var listed = run.New.Select(one => one.Row.Item!.Identifier).ToHashSet(SecurityList.SameName);
        var numbers = run.New.Select(one => CollateralRegister.Bare(one.Row.Item!.Identifier)).ToList();
        if (numbers is not [])
            CompareWithOthers(run, await alike.HeldAsync(run.Call.Tenant, one => listed.Contains(one.Identifier)
                || numbers.Exists(number => AlikeCollateral.AreAlike(number, one.Number))));
    }

    protected override Task TakeAsync(Run run) => run.EachLoanAsync(async (loan, rows) =>
    {
        var (call, borrower) = (run.Call, rows[0].Row.Borrower!.Id);
        using var names = await call.Node.Wallets.NamesAsync(WalletGateway.IdOf(call.Tenant, borrower))
            ?? throw Borrowers.Erased;
        var items = new List<NewCollateral>();
        foreach (var item in rows.Select(one => one.Row.Item!))
        {
            var box = texts.Seal(call.Tenant, loan.Key, borrower, names, item.Identifier);
            await register.NoteAsync(
                new(register.HashOf(call.Tenant, item.Identifier), borrower.Value, call.Tenant.Value, box));
            items.Add(item with { Identifier = box });
        }
        await run.SendAsync(new CollateralCommands.ImportCollateral(
            call.IdOf(loan.Key), new(Ids.NewRandom()), call.User, run.Known[loan.Key], [.. items]), rows);
    });

    private static SecurityImportRow Compared(
        SecurityImportRow row, LoanView loan, (CollateralItem Item, string? Identifier)[] items, string memberNumber)
    {
        var typed = row.Item!.Identifier;
        var identifier = ItemList.IsDescription(typed) ? $"{typed}, {memberNumber}" : typed;
        row = row with { Item = row.Item with { Identifier = identifier } };
        string[] names = row.Listed!.BareNumber("identifier") is { Length: > 0 } bare
            ? [typed, identifier, bare]
            : [typed, identifier];
        var own = items.Where(one => names.Contains(one.Identifier ?? "", SecurityList.SameName))
            .Select(one => one.Item).ToList();
        return own.FindLast(item => item.Value == row.Amount) is { } same
            ? Known(row, same)
            : own is [.., var other] ? row.Unlike(other.Value)
            : Joining.LoanFault(loan.Status) is { } fault ? row.Refused(fault)
            : row;
    }

    private static SecurityImportRow Known(SecurityImportRow row, CollateralItem here)
    {
        var known = row.Known(here is { Status: CollateralStatus.Pledged, Number: > 0 });
        var item = row.Item!;
        var untaken = UntakenValues.In(
            row.Listed!, ("kind", item.Kind != here.Kind), ("valuedOn", item.ValuedOn != here.ValuedOn),
            ("cover", item.Cover != here.Cover));
        return known with { Warning = known.Warning ?? untaken };
    }

    // Plot 12 is a part of Plot 123, so a long list has many similar numbers. Both admins read them in the preview.
    // LIMIT: each new item is compared with every other.
    private static void CompareWithOthers(Run run, List<HeldItem> held)
    {
        var rows = run.New.ToList();
        var taken = held.ToLookup(one => one.Identifier, SecurityList.SameName);
        var listed = rows.ToLookup(one => one.Row.Item!.Identifier, SecurityList.SameName);
        var numbers = held.Select(one => one.Identifier).Concat(listed.Select(same => same.Key))
            .Select(identifier => (Text: identifier, Bare: CollateralRegister.Bare(identifier))).ToList();
        foreach (var (at, row) in rows)
        {
            var identifier = row.Item!.Identifier;
            var bare = CollateralRegister.Bare(identifier);
            if (taken[identifier].Any(one => one.IsPledged || one.Pledger != row.Borrower!.Id))
                run.Rows[at] = row.Refused(new ImportFault(Codes.Duplicate, "identifier", identifier,
                    "This item already secures a loan. If it is another one, give a number that tells them apart."));
            else if (listed[identifier].FirstOrDefault(other => other.At != at).Row is { } twin)
                run.Rows[at] = SecurityList.Twice(row, twin);
            else if (numbers.Find(other => AlikeCollateral.AreAlike(other.Bare, bare)).Text is { } similar)
                run.Rows[at] = row with
                {
                    Warning = $"{TypedText.Quoted(identifier)} is similar to {TypedText.Quoted(similar)}. Check that "
                        + $"they are two items.",
                };
        }
    }
}
