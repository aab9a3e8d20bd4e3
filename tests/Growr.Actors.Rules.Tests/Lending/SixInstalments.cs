using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>12,000 flat at 12 %, paid out on 15 January: 2,000 and 120 of interest on the 15th of six months.</summary>
internal static class SixInstalments
{
    public static readonly LoanTerms Flat = new() { Type = LoanType.Flat, InterestRate = RateE4.FromPercent(12) };
    public static readonly LoanTerms WithLateFee = Flat with { Penalty = new() { LateFee = Kesh("300") } };
    public static readonly LoanTerms InterestFree = Flat with { InterestRate = RateE4.Zero };

    public static DateOnly Day(int month, int day) => new(2026, month, day);

    public static BookedLoan Lent(LoanTerms? terms = null) => BookedLoan.Lent(terms ?? Flat, "12000", 6, PaidOutOn);

    public static LoanAccount Opened(LoanTerms terms) => LoanAccount.Open(new(terms, Kesh("12000"), 6), PaidOutOn);

    public static LoanAccount Paid(this LoanAccount account, string key, string amount, DateOnly on) =>
        account.Add(new AccountFact.Repaid(on, new(key), Kesh(amount)));

    public static LoanAccount Waiving(this LoanAccount account, WaivedCharge charge, string amount, DateOnly on) =>
        account.Add(new AccountFact.Waived(on, charge, Kesh(amount), account.Waivers.Length + 1));

    public static LoanCommands.ProposeCorrection Waiver(
        this BookedLoan loan, WaivedCharge charge, string amount, DateOnly? on = null) => loan.Story
        .Correct(new(CorrectionKind.Waive) { Charge = charge, Amount = Kesh(amount), ValueDate = on }, loan.Today);

    public static LoanCommands.ProposeWriteOff EarlyWriteOff(this BookedLoan loan, DateOnly? on = null) =>
        new(Id, loan.Story.NextId, Admin, loan.Today, "gone") { IsEarly = true, ValueDate = on };

    public static LoanCommands.ProposeCorrection Correction(this BookedLoan loan, CorrectionKind kind) =>
        loan.Story.Correct(new(kind), loan.Today);

    public static Refusal Refusal(this BookedLoan loan, ILoanCommand command) => loan.Story.Refused(loan.Loan, command);
}
