using System.Security.Cryptography;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Loans;
using Growr.Features.Registers;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Growr.Features.MemberFiles;

/// <summary>
/// Erases members' files, and first seals what their agreements let the organization retain. The member's signed paper
/// decides, and not the present setting, so no admin can lengthen or shorten the time afterwards.
/// </summary>
internal sealed class RetainedFiles(
    GrowrNode node, FileStore files, UserAccounts users, LoanLookup lookup, BorrowerTexts texts,
    Guarantors guarantors, ILogger<RetainedFiles> log) : IBorrowerData
{
    /// <summary>
    /// The day on which nothing may be left: as many years after the last loan or guarantee as the newest signed
    /// agreement says. Null if that promises deletion, or no loan was paid out.
    /// </summary>
    public static DateOnly? EndOf(IReadOnlyList<LoanView> loans, IEnumerable<GivenGuarantee> given, DateOnly today) =>
        loans.Where(loan => loan.Signature is not null).MaxBy(loan => loan.Signature!.At)?.AgreementClauses
            is { RetentionYears: > 0 and var years }
        && loans.Where(WasPaidOut).Max(loan => LastDayOf(loan, today)) is { } last
            ? given.Where(one => one.IsOnRecord).Select(one => LastDayOf(one.Guarantee, today)).Append(last).Max()
                .AddYears(years)
            : null;

    /// <summary>
    /// Keeps what is retained when the organization goes back. An erased member's own file does not return, because
    /// the repeated erasure would retain its older details. Their account stays, also if they joined after the backup.
    /// </summary>
    public static void CarryOver(MovingData data) => data.Tables.Run("""
        CREATE TEMP TABLE retained AS SELECT "Id", "UserId" FROM present.member_files WHERE "RetainedUntil" IS NOT NULL;
        CREATE TEMP TABLE erased AS
            SELECT "Id" FROM present.users WHERE "Status" = 'ERASED' AND "Id" IN (SELECT "UserId" FROM retained);
        CREATE TEMP TABLE replaced AS
            SELECT "Id" FROM main.member_files WHERE "UserId" IN erased OR "Id" IN (SELECT "Id" FROM retained);
        DELETE FROM main.attachments WHERE "FileId" IN replaced;
        DELETE FROM main.member_files WHERE "Id" IN replaced;
        INSERT OR IGNORE INTO main.users SELECT * FROM present.users WHERE "Id" IN erased;
        INSERT INTO main.member_files SELECT * FROM present.member_files WHERE "Id" IN (SELECT "Id" FROM retained);
        INSERT INTO main.attachments SELECT * FROM present.attachments WHERE "FileId" IN (SELECT "Id" FROM retained);
        """);

    public Task EraseAsync(User borrower) => files.InTurnAsync(borrower.Id, async () =>
    {
        await SealAsync(borrower, takesScans: true);
        await files.DestroyAsync(borrower.Tenant, FileRow.OwnId(borrower.Id));
        return true;
    });

    /// <summary>Runs before a credit record is erased, because the loans lead to nobody afterwards.</summary>
    public Task RetainLoansAsync(ActorId member) => files.InTurnAsync(member, async () =>
    {
        if (await users.FindAsync(member) is { Status: not (UserStatus.Erased or UserStatus.Left) } borrower)
            await SealAsync(borrower, takesScans: false);
        return true;
    });

    /// <summary>Null if nothing is retained.</summary>
    public async Task<DateOnly?> UntilAsync(ActorId member) =>
        (await files.FindAsync(FileRow.RetainedId(member)))?.RetainedUntil;

    /// <summary>Null if nothing is retained.</summary>
    public async Task<RetainedFile?> OpenAsync(ActorId member) =>
        await files.FindAsync(FileRow.RetainedId(member)) is { } row && row.Open(node.PersonKeys) is { } content
            ? Shown(row, content)
            : null;

    /// <summary>Opens them all, because nothing else may lead to them. Of several, it is the one that ends last.
    /// </summary>
    public async Task<RetainedFile?> FindAsync(TenantId tenant, string number) =>
        MemberImports.Canonical(number) is { Length: > 0 } sought
            ? await files.AllAsync(tenant, areRetained: true)
                .Where(one => NumbersIn(one.Content).Select(MemberImports.Canonical).Contains(sought))
                .Select(one => Shown(one.Row, one.Content)).MaxByAsync(one => one.RetainedUntil)
            : null;

    /// <summary>Adds to what is retained already, so a repeat after any step loses nothing.</summary>
    private async Task SealAsync(User borrower, bool takesScans)
    {
        var id = FileRow.RetainedId(borrower.Id);
        // Only then can an agreement have the clause.
        if (node.FindOrganization(borrower.Tenant)?.FileRules is null)
            return;
        var earlier = await OpenAsync(borrower.Id);
        var loans = await LoansOfAsync(borrower, isRetained: earlier is not null);
        var today = await node.Dates.OfAsync(borrower.Tenant) ?? DateOnly.FromDateTime(node.Now.UtcDateTime);
        var end = EndOf(loans, loans is [] ? [] : await guarantors.GivenAsync(borrower.Tenant, borrower.Id), today);
        if (((DateOnly?[])[end, earlier?.RetainedUntil]).Max() is not { } until || until <= today)
        {
            // A restore with newer keys can bring a key without its file.
            await files.DestroyAsync(borrower.Tenant, id);
            return;
        }
        var kept = await files.OpenAsync(id) ?? FileContent.Empty;
        var own = await files.OpenAsync(FileRow.OwnId(borrower.Id)) ?? FileContent.Empty;
        var scans = own.Attachments.Where(one => takesScans && one.Shown.Kind == AttachmentKind.IdentityDocument);
        var numbers = await Task.WhenAll(
            loans.Where(WasPaidOut).Select(async loan => new RetainedLoan(loan.Key, await texts.NumberAsync(loan))));
        var content = new FileContent
        {
            // The name belongs to the loans. After going back, an erased member has neither.
            Name = loans is [] ? kept.Name : borrower.Name,
            Details = new FileDetails { IdNumber = own.Details.IdNumber, Address = own.Details.Address }
                .Or(kept.Details),
            Attachments = [.. kept.Attachments.UnionBy(scans, one => one.Shown.Id)],
            Loans = [.. kept.Loans.UnionBy(numbers, one => one.Key)],
        };
        await files.WriteAsync(borrower, content, TakeScans, until);

        void TakeScans(AccountsDb db)
        {
            List<string> ids = [.. scans.Select(one => one.Shown.Id)];
            db.AtStoring(() => db.Attachments.Where(row => ids.Contains(row.Id))
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.FileId, id)));
        }
    }

    private async Task<IReadOnlyList<LoanView>> LoansOfAsync(User borrower, bool isRetained)
    {
        try
        {
            return await lookup.LoansOfAsync(borrower.Tenant, borrower.Id);
        }
        // An erasure is repeated after a restore with only newer keys, which lack the record's. On a running node, the
        // guards have read these loans just before.
        catch (CryptographicException lost)
        {
            if (!isRetained)
                log.LogWarning(lost, "{Person} is erased again, and nothing of their loans can be retained. If the law "
                    + "demands that, restore again with the archive's own key file beside it.", borrower.Id);
            return [];
        }
    }

    private static bool WasPaidOut(LoanView loan) => loan.StartDate is not null && loan.Status != LoanStatus.Cancelled;

    // Only a restored backup has a loan that still runs at an erasure.
    private static DateOnly? LastDayOf(LoanView loan, DateOnly today) => LoanLookup.IsOpen(loan)
        ? today
        : loan.Payments.Select(paid => (DateOnly?)paid.On).Append(loan.StartDate).Append(loan.WrittenOffOn).Max();

    private static DateOnly LastDayOf(GuaranteeView guarantee, DateOnly today) =>
        guarantee is { Status: not GuaranteeStatus.Running, EndedAt: { } at }
            ? DateOnly.FromDateTime(at.UtcDateTime)
            : today;

    private static IEnumerable<string> NumbersIn(FileContent file) => file.Loans
        .SelectMany(loan => (string[])[loan.Number, loan.Key.Value, ShortNumber.Of(loan.Key.Value)])
        .Append(file.Details.IdNumber ?? "");

    private static RetainedFile Shown(FileRow row, FileContent content) => new(
        new(row.UserId), content.Name, content.Details.IdNumber, content.Details.Address,
        [.. content.Attachments.Select(one => one.Shown)], content.Loans, row.RetainedUntil!.Value);
}
