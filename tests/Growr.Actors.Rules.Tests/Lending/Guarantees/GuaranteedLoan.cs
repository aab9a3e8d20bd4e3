using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A loan with guarantors, and its days. By default it is 60,000 at 18 % over 12 months: 5,501 each.</summary>
internal sealed class GuaranteedLoan
{
    public const int Amina = 1, Beth = 2;

    public static readonly LoanTerms Declining = new()
    {
        Type = LoanType.Declining,
        InterestRate = RateE4.FromPercent(18),
        CurrencyMultiple = 100,
    };

    private int _payments;

    public GuaranteedLoan(LoanTerms? terms = null, RequiredSecurity? security = null)
    {
        var application = Application with
        {
            Amount = Kesh("60000"),
            Duration = 12,
            On = PaidOutOn,
            Security = security ?? new(2, RateE4.FromPercent(80)),
        };
        Loan = Story.Do(Loan.Empty(Id), new Apply(Id, Story.NextId, Borrower, application));
        Loan = Story.Do(Loan, Story.Held(ApprovalMode.Auto) with { Terms = terms ?? Declining });
    }

    public LoanStories Story { get; } = new();
    public Loan Loan { get; private set; }
    public DateOnly Today { get; private set; } = PaidOutOn;
    public CommandId NextId => Story.NextId;
    public LoanView View => LoanViews.On(Loan, Today);
    public SecurityView Security => GuaranteeViews.Of(Loan, Today);
    public Money Payoff => Loan.Account!.PayoffOn(Today);
    public ProposeCorrection Demand => Story.Correct(new(CorrectionKind.DemandGuarantees), Today);
    public Approve Approval => new(Id, NextId, Admin, Today);
    public BeginPayout Order => Story.Begin("out") with { Amount = Loan.Contract!.Payout };

    private DateTimeOffset At => Now.AddDays(Today.DayNumber - PaidOutOn.DayNumber);

    public GuaranteeView this[int number] => Security.Guarantees[number - 1];

    /// <summary>Amina guarantees 30,000, and Beth 18,000.</summary>
    public static GuaranteedLoan Signed(LoanTerms? terms = null) => new GuaranteedLoan(terms).By("30000").By("18000");

    public static GuaranteedLoan Running(LoanTerms? terms = null) => Signed(terms).Agreed().PaidOut();

    /// <summary>Four instalments are paid, and three are missed.</summary>
    public static GuaranteedLoan Late(LoanTerms? terms = null)
    {
        var loan = Running(terms);
        for (var month = 1; month <= 4; month++)
            loan.Until(PaidOutOn.AddMonths(month)).Pay("5501");
        return loan.Until(new(2026, 8, 20));
    }

    public static GuaranteedLoan Demanded(LoanTerms? terms = null)
    {
        var loan = Late(terms);
        return loan.Agree(loan.Demand);
    }

    public GuaranteedLoan By(string amount) => Do(Name(amount)).Do(Sign(Loan.Guarantees.Count));

    public GuaranteedLoan Agreed()
    {
        Loan = Story.Do(Do(Approval).Loan, Story.Funded);
        return Do(new Sign(Id, NextId, Borrower, Hash, SignatureMethod.Pin));
    }

    public GuaranteedLoan PaidOut(string key = "out") =>
        Do(Story.PayOut(key) with { Amount = Loan.Contract!.Payout, On = Today });

    /// <summary>Ends each day before this one. Guarantors are told their news on the next morning.</summary>
    public GuaranteedLoan Until(DateOnly day, bool tells = true)
    {
        while (Today < day)
        {
            Try(Story.End(Today));
            Today = Today.AddDays(1);
            if (tells)
                Tell();
        }
        return this;
    }

    public GuaranteedLoan After(int days) => Until(Today.AddDays(days));

    public GuaranteedLoan Tell()
    {
        foreach (var guarantee in Loan.Guarantees)
            foreach (var untold in guarantee.Notices)
                Do(new NoteGuarantorTold(Id, NextId, Admin, guarantee.Number, untold, Today));
        return this;
    }

    public NameGuarantor Name(string amount) => new(Id, NextId, Borrower, "sealed:her", "123", Kesh(amount));

    public SignGuarantee Sign(int number, bool isByCard = false) =>
        new(Id, NextId, Guaranteeing.Guarantor, number, Hash, this[number].ToSign, isByCard);

    public WithdrawGuarantee Withdraw(int number) => new(Id, NextId, Guaranteeing.Guarantor, number);

    public EndClaim EndClaim(int number, string amount) =>
        new(Id, NextId, Guaranteeing.Guarantor, number, Kesh(amount));

    public ProposeCorrection Release(int number, Money? writeOff = null) =>
        Story.Correct(new(CorrectionKind.ReleaseGuarantor) { Guarantee = number, Amount = writeOff }, Today);

    public RegisterRepayment Payment(Money amount, int? guarantee = null) =>
        new(Id, NextId, Admin, new($"p{++_payments}"), amount, Today) { Guarantee = guarantee };

    public PaymentKey Pay(string amount, int? guarantee = null) => Pay(Kesh(amount), guarantee);

    public PaymentKey Pay(Money amount, int? guarantee = null)
    {
        var payment = Payment(amount, guarantee);
        Do(payment);
        return payment.PaymentKey;
    }

    public RegisterReturn Refund(Money amount, int? guarantee) =>
        new(Id, NextId, Admin, new($"r{++_payments}"), PaymentDirection.Refund, amount, Today)
        {
            Guarantee = guarantee,
        };

    public GuaranteedLoan Bounce(PaymentKey payment) => Do(new ReverseRepayment(Id, NextId, Admin, payment, "bounced"));

    public GuaranteedLoan Agree(ILoanCommand proposal) =>
        Do(proposal).Do(new ConfirmProposal(Id, NextId, Other, Today));

    public GuaranteedLoan Do(ILoanCommand command)
    {
        Loan = Story.Do(Loan, command, At);
        return this;
    }

    /// <summary>Signs as release 1.5.0 did, whose papers rounded a shrunken amount down.</summary>
    public GuaranteedLoan SignedEarlier(int number)
    {
        var meta = Loan.Guarantees[number - 1].Named.Meta;
        Loan = Loan.Apply(new GuaranteeEvents.GuaranteeSigned(
            meta, Loan.Key, number, Hash, this[number].ToSign!, IsByCard: false));
        return this;
    }

    public bool Try(ILoanCommand command)
    {
        var isGranted = Story.Decide(Loan, command, At) is Decision<ILoanEvent>.Accepted;
        if (isGranted)
            Do(command);
        return isGranted;
    }

    public string Refusal(ILoanCommand command) => Story.Refused(Loan, command, At).Message;
}
