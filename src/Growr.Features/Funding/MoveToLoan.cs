using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Features.Funding;

/// <summary>
/// Repays a loan with money that the organization has already. Held money waits until a second admin confirms it with
/// `confirmRepayment` and its reference. The borrower's money on another loan counts at once: an overpayment, or
/// their refund as its guarantor. Reversing the repayment puts the money back.
/// </summary>
/// <param name="LoanKey">Key of the loan that is repaid.</param>
/// <param name="Amount">More than zero, and at most 10 % above the payoff. With `guarantee`, it is at most that
/// guarantee's `payable`.</param>
/// <param name="HeldKey">Key of an entry in `heldMoney`. Give either this or `fromLoanKey`.</param>
/// <param name="FromLoanKey">Key of the loan whose `creditBalance` or deposit is moved.</param>
/// <param name="ValueDate">Only for held money: the day from which it counts. By default it is the day on which the
/// money came, or on which the loan began if that is later. An overpayment, and by default a guarantor's money, counts
/// from the business date.</param>
/// <param name="Guarantee">Only for held money: number of the guarantee whose guarantor pays with it.</param>
/// <param name="IsDeposit">True moves the risk deposit of `fromLoanKey`, once its project is closed. That can be the
/// loan itself, whose guarantors then get the money.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record MoveToLoan(
    LoanKey LoanKey, Money Amount, string? HeldKey = null, LoanKey? FromLoanKey = null, DateOnly? ValueDate = null,
    int? Guarantee = null, bool IsDeposit = false) : Command<PaymentView>
{
    protected override async Task<PaymentView> RunAsync(Call call)
    {
        var loan = await call.LoanAsync(LoanKey);
        var key = call.NewPayment();
        // A repeat is not checked again, because the first command may have taken the money.
        var facts = (await call.Node.Payments.Find(call.Tenant, key))?.Facts ?? await FactsAsync(call, loan);
        (await call.Node.Payments.Send(new PaymentCommands.AddMove(call.IdOf(key), call.Command, call.User, facts)))
            .OrThrow();
        if (facts.Move is { IsDeposit: true, ProjectKey: { } project })
            await call.UseDepositsAsync(project);
        await call.ShownAsync(LoanKey);
        if (facts.Move?.LoanKey is { } source)
        {
            await call.ShownAsync(source);
            await call.ShownAsync(Settlement.KeyOf(key));
        }
        return await call.ShownAsync(key);
    }

    private async Task<PaymentFacts> FactsAsync(Call call, LoanView loan)
    {
        var repayment = new PaymentFacts(PaymentDirection.Repayment, LoanKey, loan.ProjectKey, PaymentRail.Bank, Amount,
            await call.TodayAsync(), call.User, Target: null, Proof: null, NeedsChecker: false);
        return (HeldKey, FromLoanKey) switch
        {
            (not null, null) when !IsDeposit => await FromHeldAsync(call, loan, repayment),
            (null, { } source) => await FromCreditAsync(call, loan, source, repayment),
            _ => throw RefusedError.Invalid("heldKey", "Name either held money or another loan of the borrower."),
        };
    }

    private async Task<PaymentFacts> FromHeldAsync(Call call, LoanView loan, PaymentFacts repayment)
    {
        var book = await CashBook.OfAsync(call.Node, call.FloatOf(null));
        var held = book.FirstOrDefault(entry => entry.Key == HeldKey)?.Facts
            ?? throw new RefusedError(HeldMoney.NotFound);
        var cameOn = loan.StartDate > held.On ? loan.StartDate.Value : held.On;
        var facts = repayment with
        {
            Rail = held.Account,
            On = ValueDate ?? (Guarantee is null ? cameOn : repayment.On),
            Proof = held.Reference,
            NeedsChecker = true,
            Move = new(HeldKey),
            Guarantee = Guarantee,
        };
        var fault = ValueDates.Fault(facts.On, repayment.On) ?? HeldMoney.UseFault(book, HeldMoney.UseBy(facts));
        if (fault is null && Guarantee is { } number
            && (await call.Get<Guarantors>().OfAsync(loan, number)).RefusalOf(Amount) is { } notDue)
            throw notDue;
        return fault is null ? facts : throw new RefusedError(fault);
    }

    private async Task<PaymentFacts> FromCreditAsync(Call call, LoanView loan, LoanKey from, PaymentFacts repayment)
    {
        if (ValueDate is not null)
            throw RefusedError.Invalid("valueDate", "Leave the day out: an overpayment moves today.");
        if (Guarantee is not null)
            throw RefusedError.Invalid("guarantee", "A guarantor can pay only with held money.");
        await call.Node.Payments.Lapse(await call.LoanAsync(from));
        var source = await call.LoanAsync(from);
        var move = await MoveAsync(call, loan, source);
        if (IsDeposit)
            await call.CheckDepositReturnAsync(source, Amount);
        if (!loan.OwedToGuarantors().IsPositive)
            await call.Get<Guarantors>().RequireNoClaimsAsync(loan);
        return source.PayoutUnderWay is null
            ? repayment with { Move = move }
            : throw new RefusedError(Codes.IllegalState,
                "Money of this loan is on its way out. Confirm or stop that payment first.");
    }

    private async Task<MoneyMove> MoveAsync(Call call, LoanView loan, LoanView source)
    {
        var lookup = call.Get<LoanLookup>();
        var move = new MoneyMove(HeldKey: null, source.Key, source.ProjectKey) { IsDeposit = IsDeposit };
        var borrower = await lookup.BorrowerOfAsync(call.Tenant, loan);
        if (borrower is null || (source.Key == LoanKey && !IsDeposit))
            throw NotOwn;
        if ((await lookup.BorrowerOfAsync(call.Tenant, source))?.Id == borrower.Id)
            return move;
        var given = await call.Get<Guarantors>().GivenAsync(call.Tenant, borrower.Id);
        return given.Find(one => one.Loan.Key == source.Key && one.Guarantee.Figures.Refund.IsPositive) is { } owed
            ? move with { Guarantee = owed.Guarantee.Number }
            : throw NotOwn;
    }

    private static RefusedError NotOwn =>
        RefusedError.Invalid("loanKey", "An overpayment can move only to another loan of the same borrower.");
}
