using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Imports;

/// <summary>
/// Under STRICT, a list of repayments is posted when two admins have sent it. The statement shows only its total, and
/// not whose money that was. Its subject is the transfer.
/// </summary>
internal sealed class RepaymentListProposal(Func<Task> post)
    : ProposalKind<SentRepaymentList>(ApprovalRule.RecordingRepayment)
{
    public const string KindName = "ImportingRepayments";

    public override string Name => KindName;

    /// <exception cref="RefusedError">
    /// ILLEGAL_STATE: the list now waits for a second admin. FORBIDDEN: the caller cannot be that admin.
    /// </exception>
    public async Task SubmitAsync(Call call, ListedTransfer sent, Money total, List<RepaymentImportRow> rows)
    {
        var subject = $"{sent.ProofIn(call.Tenant).Key}:{sent.On.DayNumber}";
        var lines = rows.Where(row => row.Borrower is not null)
            .Select(row => $"{row.Borrower!.Id} {row.LoanKey} {row.Amount!.Value.MinorUnits}")
            .Order(StringComparer.Ordinal)
            .Append($"{subject} {total.MinorUnits} {sent.LastDueOn.DayNumber} {sent.BankAccount}");
        var digest = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines))));
        var list = new SentRepaymentList(digest, sent.Proof, sent.On, total, sent.LastDueOn, sent.BankAccount);
        // An upload has no command ID, so an interrupted run is recognized by its list.
        var upload = call with { ClientId = digest };
        if (await call.Get<Proposals>().SubmitAsync(upload, this, subject, list) == ProposalOutcome.Waits)
            throw new RefusedError(Codes.IllegalState, "This list now waits for a second admin, who must send the same "
                + "file with the same reference, days, total and bank account.");
    }

    public override SentRepaymentList? Combine(SentRepaymentList proposed, SentRepaymentList sent) =>
        proposed.Digest == sent.Digest ? sent : null;

    public override Task CarryOutAsync(Call call, Agreed<SentRepaymentList> agreed) => post();
}

internal sealed record SentRepaymentList(
    string Digest, string Proof, DateOnly On, Money Total, DateOnly DueBy, int? BankAccount);
