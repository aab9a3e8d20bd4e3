using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Imports;

/// <summary>The column with the guarantors of imported loans, such as "M-102: 3000; 0712 345678: 2000".</summary>
internal sealed partial class ListedGuarantors(
    GrowrNode node, UserAccounts users, MemberImports members, Guarantors guarantors)
{
    public const string Column = "guarantors";

    /// <summary>Under such a heading, many lists have only names or phone numbers, which make no guarantee.</summary>
    public static bool AreIn(string heading, IEnumerable<string> cells) =>
        IsAbout(heading) && cells.Any(WithAmount().IsMatch);

    /// <summary>Refuses the rows in which a guarantor is wrong, and returns the guarantors of the others.</summary>
    public async Task<List<(ReadRow Row, List<Listed> Guarantors)>> ReadAsync(TenantId tenant, List<ReadRow> rows)
    {
        var read = new List<(ReadRow Row, List<Listed> Guarantors)>();
        foreach (var row in rows.Where(IsTaken))
        {
            var cells = row.Shown.Listed!.All(Column).Where(MemberList.IsGiven).ToList();
            if (cells is [])
            {
                row.Shown = row.Shown with { GuarantorNote = NoteOn(row.Shown.Listed) };
                continue;
            }
            var cell = Cell.Of(row.Shown.Listed, Column) with { Value = string.Join("; ", cells) };
            var listed = new List<Listed>();
            foreach (var entry in Between().Split(cell.Value).Where(entry => !string.IsNullOrWhiteSpace(entry)))
                if (await AddAsync(tenant, row, entry, listed) is { } fault)
                {
                    row.Refuse(cell.Fault(fault));
                    break;
                }
            if (!IsTaken(row))
                continue;
            if (row.Shown.Outcome == LoanOutcomeOfImport.Known && await HasOthersAsync(tenant, row.Loan!.Key, listed))
            {
                row.Shown = row.Shown with
                {
                    GuarantorNote = "This loan has other guarantors already, so those of this line are not taken. "
                        + "Add them with a list of guarantors.",
                };
                continue;
            }
            row.Shown = row.Shown with { Guarantors = [.. listed.Select(one => one.Shown)] };
            read.Add((row, listed));
        }
        return read;
    }

    /// <summary>Also for loans that were here, so that a list can add them later, or go on after a crash.</summary>
    public async Task ProposeAsync(Caller caller, List<(ReadRow Row, List<Listed> Guarantors)> read)
    {
        foreach (var (row, listed) in read.Where(one => IsTaken(one.Row)))
        {
            var loan = row.Loan!;
            await guarantors.NoteAsync(caller.Tenant, loan.Borrower!.Id, loan.Key);
            var named = ImmutableArray.CreateBuilder<PaperGuarantor>();
            foreach (var (member, hint, shown) in listed)
            {
                await node.Wallets.EnsureAsync(
                    WalletGateway.IdOf(caller.Tenant, member), new($"begin:{member}"), caller.User);
                named.Add(new(await guarantors.NoteAsync(caller.Tenant, member, loan.Key), hint, shown.Amount));
            }
            if (await node.Lending.Send(new GuaranteeCommands.ListPaperGuarantors(
                LendingGateway.IdOf(caller.Tenant, loan.Key), new(Ids.NewRandom()), caller.User,
                await node.TodayAsync(caller.Tenant), named.ToImmutable())) is Replies.Refused refused)
                row.Shown = row.Shown with { Warning = refused.Refusal.Message };
        }
    }

    /// <summary>This column gives guarantors only to a loan without any.</summary>
    private async Task<bool> HasOthersAsync(TenantId tenant, LoanKey loan, List<Listed> listed)
    {
        var here = (await guarantors.OfAsync(tenant, loan))!.Guarantees
            .Where(one => one.Status != GuaranteeStatus.Withdrawn).ToList();
        return here is not [] && !listed.TrueForAll(one => here.Exists(its =>
            guarantors.IdOf(tenant, its) == one.Member && its.Figures.Amount == one.Shown.Amount));
    }

    /// <returns>What is wrong with the entry; null once it is added.</returns>
    private async Task<string?> AddAsync(TenantId tenant, ReadRow row, string entry, List<Listed> listed)
    {
        var loan = row.Loan!;
        if (entry.Split(':', Entries) is not [var number, var figure]
            || !(TypedAmount.TryRead(figure, loan.Amount.Currency, out var amount, out _)
                || row.Shown.Listed!.TryAmount(Column, figure, out amount))
            || amount.Currency != loan.Amount.Currency || !amount.IsPositive || amount > loan.Amount)
            return $"Write each guarantor like \"M-102: 3000\", with an amount up to {loan.Amount}, and put \";\" "
                + $"between them.";
        var member = await members.WithNumbersAsync(tenant, [number]) is [var id] ? await users.FindAsync(id)
            : (Contact.Card(number) ?? Contact.Phone(number, node.CountryOf(tenant))) is { } contact
                ? await users.FindAsync(tenant, contact)
                : null;
        if (member is not { Type: UserType.Borrower, Status: not (UserStatus.Erased or UserStatus.Left) })
            return $"No member has the member, phone or card number {TypedText.Quoted(number)}.";
        if (member.Id == loan.Borrower!.Id || listed.Exists(other => other.Member == member.Id))
            return $"{TypedText.Quoted(number)} is the borrower, or is listed twice.";
        listed.Add(new(member.Id, number[Math.Max(1, number.Length - 3)..], new(member.Name, amount)));
        return null;
    }

    private static string? NoteOn(ListRow row) =>
        row.Unused.FirstOrDefault(cell => IsAbout(cell.Heading) && MemberList.IsGiven(cell.Value)).Heading is { } unread
            ? $"The column {TypedText.Quoted(unread)} is not read, so this loan is imported without guarantors. To add "
                + $"them, write each like \"M-102: 3000\"."
            : null;

    public static bool IsAbout(string heading) => Guarantor().IsMatch(TypedText.WithoutAccents(heading));

    private static bool IsTaken(ReadRow row) =>
        row.Shown.Outcome is LoanOutcomeOfImport.New or LoanOutcomeOfImport.Known;

    private const StringSplitOptions Entries = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;

    [GeneratedRegex(@"guarant(?!ee\b)|\b(?:suret(?:y|ies)|garante?s?|cautions|aval(?:es|ist[ae]s?)?|fiador(?:es)?"
        + @"|burgen?|(?:m|wa)dhamini)\b", RegexOptions.IgnoreCase)]
    private static partial Regex Guarantor();

    [GeneratedRegex(@":\D{0,8}\d")]
    private static partial Regex WithAmount();

    // A comma inside an amount is followed by its last digits alone.
    [GeneratedRegex(@"[;|&\r\n]|,(?![0-9]{1,3}(?:[^0-9:]|$))|\s(?:/|and|et|y|e|und|na)\s", RegexOptions.IgnoreCase)]
    private static partial Regex Between();

    internal sealed record Listed(ActorId Member, string Hint, ImportedGuarantor Shown);
}
