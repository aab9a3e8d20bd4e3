using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Core;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Sheets;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>Loans of 6,000 over three months, which need one guarantor and a cover of 50 %.</summary>
internal static class GuaranteeDesk
{
    extension(Lender lender)
    {
        public async Task<Lender> WithGuaranteesAsync(string criteria = Criteria, int cover = 50)
        {
            lender.Project = await lender.ProjectAsync("Guaranteed", terms => terms with { CurrencyMultiple = 100 },
                criteria, isPublic: true, security: new(1, RateE4.FromPercent(cover)));
            return lender;
        }

        public async Task<LoanKey> DraftAsync(Member borrower) =>
            (await lender.ApplyAsync(borrower, lender.Project)).Key;

        /// <returns>The number of the guarantee.</returns>
        public async Task<int> NameAsync(LoanKey loan, Member guarantor, string amount = "3000") =>
            (await lender.DoAsync(new NameGuarantor(loan, guarantor.Phone, Kes(amount)))).Guarantees[^1].Number;

        public async Task<SignGuarantee> SignatureAsync(LoanKey loan, int number, Member guarantor) =>
            new(loan, number,
                (await lender.AskAsync(new GetGuaranteePaper(loan, number), guarantor.Caller))!.Hash, Pin);

        public async Task<GuaranteeShown> GuaranteeAsync(LoanKey loan, Member guarantor, string amount = "3000") =>
            await lender.DoAsync(
                await lender.SignatureAsync(loan, await lender.NameAsync(loan, guarantor, amount), guarantor),
                guarantor.Caller);

        /// <summary>A group of the lender's agent that asks for pledges. Sheets are turned on.</summary>
        public async Task<GroupView> GroupAsync(string total, params Member[] members)
        {
            var version = (int)lender.Gate.Node.FindOrganization(lender.Tenant)!.Version;
            await lender.DoAsync(new UpdateOrganization(new() { AgentCashMax = Kes("50000") }, version));
            var group = await lender.DoAsync(
                new SaveGroup(new("Umoja", lender.Agent.Id, [.. members.Select(member => member.Id)])));
            return total is "" ? group : await lender.DoAsync(new AskForPledges(group.Id, Kes(total)));
        }

        public async Task<SignPledge> PledgeSignatureAsync(Member member) =>
            new((await lender.AskAsync(new GetPledgePaper(), member.Caller))!.Hash, Pin);

        public async Task PledgeAsync(params Member[] members)
        {
            foreach (var member in members)
                await lender.DoAsync(await lender.PledgeSignatureAsync(member), member.Caller);
        }

        public async Task TellAllAsync(LoanKey loan)
        {
            foreach (var given in (await lender.AskAsync(new GetLoanSecurity(loan)))!.Guarantees)
                if (given.Untold is { } untold)
                    await lender.DoAsync(new NoteGuarantorTold(loan, given.Number, untold.News));
        }

        public async Task PayOutAsync(LoanKey loan, Member borrower)
        {
            await lender.DoAsync(new ApproveLoan(loan));
            var agreement = await lender.AskAsync(new GetLoanAgreement(loan), borrower.Caller);
            await lender.DoAsync(new SignLoan(loan, agreement!.Hash, Pin), borrower.Caller);
            var payout = await lender.DoAsync(new AddDisbursement(loan));
            await lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: $"OUT{loan.Value[^8..]}"),
                lender.SecondAdmin);
        }

        public async Task<LoanKey> GuaranteedAsync(Member borrower, Member guarantor)
        {
            var loan = await lender.DraftAsync(borrower);
            await lender.GuaranteeAsync(loan, guarantor);
            await lender.PayOutAsync(loan, borrower);
            return loan;
        }

        /// <summary>On a node without text messages: two instalments are missed, and the guarantor is asked.</summary>
        public async Task DemandAsync(LoanKey loan, PortalNode node)
        {
            await node.PassAsync(45);
            await lender.DoAsync(new NoteGuarantorTold(loan, 1, GuarantorNews.Late));
            await node.PassAsync(20);
            await lender.AgreeAsync(new DemandGuarantees(loan, "Does not answer"));
        }

        public async Task AgreeAsync(Command<LoanView> proposal)
        {
            var loan = await lender.DoAsync(proposal);
            await lender.DoAsync(new ConfirmLoanChange(loan.Key, loan.Proposal!.Number), lender.SecondAdmin);
        }

        public async Task<GuaranteeFigures> FiguresAsync(LoanKey loan, int number = 1) =>
            (await lender.AskAsync(new GetLoanSecurity(loan)))!.Guarantees[number - 1].Figures;

        /// <summary>The borrower pays the loan, and this much more.</summary>
        public async Task PayOffAsync(LoanKey loan, string more = "0") => await lender.DoAsync(new AddRepayment(
            loan, (await lender.AskAsync(new GetPayoff(loan)))!.Amount + Kes(more), PaymentRail.Bank, $"ALL{more}X"));
    }
}
