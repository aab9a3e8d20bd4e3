using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Loans;
using Growr.Features.MemberFiles;
using Growr.Features.Payments;
using Growr.Features.Registers;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.MemberFiles;

/// <summary>What an office does with members' files, through the gate.</summary>
internal static class FileSteps
{
    public static readonly FileDetails Details = new()
    {
        IdNumber = "28417735",
        BirthDate = new(1984, 7, 19),
        Address = "Plot 9, Kanyagwal",
        NextOfKin = "Otieno Wafula, brother",
        NextOfKinPhone = "+254733908172",
    };

    public static byte[] Pdf(string text, int bytes = 0) =>
        Encoding.ASCII.GetBytes($"%PDF-1.4\n% {text.PadRight(bytes)}\n%%EOF\n");

    public static async Task<string> RefusalAsync(Func<Task> step) =>
        (await Assert.ThrowsAsync<RefusedError>(step)).Refusal.Code;

    extension(Lender lender)
    {
        public Caller Auditor => lender.Admin with { Role = Role.Auditor, User = new("auditor") };

        public async Task KeepFilesAsync(int years = 0)
        {
            await lender.DoAsync(new SetFileRules(new(AreKept: true, years)));
            if (lender.Gate.Node.FindOrganization(lender.Tenant)!.FileRules!.RetentionYears != years)
                await lender.DoAsync(await lender.ConfirmationAsync(), lender.SecondAdmin);
        }

        public Task<Attachment> AttachAsync(
            ActorId member, byte[] file, AttachmentKind kind = AttachmentKind.IdentityDocument, Caller? by = null) =>
            lender.Gate.HandleFileAsync(by ?? lender.Admin, Attachments.Adding, call =>
                call.Get<FileTurns>().WorkAsync(lender.Tenant, new MemoryStream(file),
                    sent => call.Get<Attachments>().AddAsync(call, member, kind, sent), CancellationToken.None));

        public async Task<byte[]> ContentAsync(ActorId member, Attachment attachment, Caller? by = null)
        {
            await using var file = (await lender.Gate.HandleFileAsync(
                by ?? lender.Admin, Attachments.Reading with { Target = member.Value, Reason = ProfileReason.Legal },
                call => call.Get<Attachments>().ReadAsync(call, member, attachment.Id, ProfileReason.Legal))).Content;
            var content = new byte[file.Length];
            await file.ReadExactlyAsync(content);
            return content;
        }

        public Task<MemberFile> FileAsync(ActorId member, Caller? by = null) =>
            lender.DoAsync(new ShowMemberFile(member, ProfileReason.Visit), by);

        public Task<RetainedFile> RetainedAsync(ActorId member, Caller? by = null) =>
            lender.DoAsync(new ShowRetainedFile(ProfileReason.Legal, member), by);

        public async Task<IEnumerable<ActorId>> SearchAsync(string text, Caller? by = null) =>
            (await lender.AskAsync(new ListMembers(Search: text), by)).Edges.Select(edge => edge.Node.Id);

        /// <summary>A borrower with all details, the photo of an identity card, and a payslip.</summary>
        public async Task<(Member Member, Attachment Card, Attachment Payslip)> FiledAsync(string idNumber = "28417735")
        {
            var member = await lender.BorrowerAsync();
            await lender.DoAsync(new UpdateMemberFile(member.Id, Details with { IdNumber = idNumber }, 0));
            return (member, await lender.AttachAsync(member.Id, Photos.JpegWithPosition),
                await lender.AttachAsync(member.Id, Pdf("Payslip of Halima"), AttachmentKind.ProofOfIncome));
        }

        public async Task<LoanKey> RepaidLoanAsync(Member member)
        {
            var loan = await lender.LendAsync(member);
            await lender.RepayAllAsync(loan, member);
            return loan;
        }

        /// <summary>In cash, which cannot bounce.</summary>
        public async Task RepayAllAsync(LoanKey loan, Member member)
        {
            var payoff = (await lender.AskAsync(new GetPayoff(loan)))!.Amount;
            var payment = await lender.DoAsync(new RequestPaymentCode(loan, payoff));
            await lender.DoAsync(new ConfirmRepayment(payment.Key, await lender.WaitingCodeAsync(member)));
        }

        /// <summary>A project without cash-back, which would have to be paid before an erasure.</summary>
        public async Task<Lender> WithPlainProjectAsync()
        {
            lender.Project = await lender.ProjectAsync("Hens", terms => terms with { CashBackRate = RateE4.Zero });
            return lender;
        }
    }
}
