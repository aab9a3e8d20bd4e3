using System.Globalization;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Features.Credentials;
using Growr.Features.Loans;
using Growr.Features.Origination;
using Growr.Features.Projects;

namespace Growr.Web.Portals.Parts;

/// <summary>
/// The first two steps of an application. A form leads to an address with the wish, which shows its cost and has no
/// field for the amount, so nobody applies for another loan than the one they see.
/// </summary>
public sealed class Quoting
{
    private readonly Visit _visit;

    private Quoting(Visit visit, ProjectShown project, NextLoan next)
    {
        _visit = visit;
        Project = project;
        Next = next;
    }

    internal NextLoan Next { get; }

    internal ProjectShown Project { get; }

    /// <summary>What the address has; null if that is no loan of this project.</summary>
    internal LoanWish? Wish { get; private set; }

    /// <summary>Null in the first step.</summary>
    internal LoanQuote? Quote { get; private set; }

    /// <summary>The loans that a top-up could settle, the smallest first. The first step has them if it must.</summary>
    internal List<RunningLoan> Running { get; private set; } = [];

    internal ProjectOffer Offer => Project.Offer;

    internal static async Task<Quoting> OpenAsync(Visit visit, string key, ActorId? borrower = null)
    {
        var project = await visit.AskAsync(new GetProject(new(key))) ?? throw RefusedError.NotFound("No such project.");
        var loans = await visit.AskAsync(
            new ListLoans(BorrowerId: borrower, OrderBy: LoanOrder.AppliedOn, Descending: true) { First = 100 });
        var made = new Quoting(visit, project, NextLoan.After(loans.Items(), project.Offer));
        if (made.WishInAddress() is not { } wish)
        {
            if (made.Next.NeedsTopUp)
                made.Running = await made.RunningAsync(loans.Items());
            return made;
        }
        // An old address may name a day that is over; its form then asks for another one.
        var isOpen = visit.Asked("change") is not null || wish.FirstDueOn <= visit.Today;
        var quote = isOpen ? null : await made.QuoteAsync(wish);
        if (quote is null || (quote.Amount, quote.Duration) == (wish.Amount, wish.Duration))
            (made.Wish, made.Quote) = (wish, quote is { IsAboveCap: true } ? null : quote);
        if (made.Quote is not null)
            made.Running = await made.RunningAsync(loans.Items());
        return made;
    }

    /// <summary>The loan that the form of a top-up names; null where there was nothing to choose.</summary>
    internal static LoanKey? SettlesIn(SentForm form) =>
        form["isTopUp"] == "yes" && form.Optional("settles") is not null ? new(form.Id("settles")) : null;

    /// <summary>Takes the form of the first step.</summary>
    internal async Task SendAsync(SentForm form)
    {
        var wish = new LoanWish
        {
            Amount = form.Amount("amount", Offer.Amount.Currency),
            Duration = form.Number("duration"),
            FirstDueOn = form.Optional("firstDueOn") is null ? null : form.Day("firstDueOn"),
        };
        // A quote takes the nearest loan that is offered.
        var quote = await QuoteAsync(wish);
        if ((quote.Amount, quote.Duration) != (wish.Amount, wish.Duration))
            throw RefusedError.Invalid(
                quote.Amount != wish.Amount ? "amount" : "duration",
                _visit.Words["Stay within the limits that the field names."]);
        if (quote.IsAboveCap)
            throw RefusedError.Invalid("duration",
                _visit.Words["This loan would cost more than the legal cap. Try another amount or duration."]);
        _visit.GoTo(AddressOf(wish));
    }

    /// <summary>The kinds of credentials that the project asks for; with IDs of its criteria, only those.</summary>
    internal string Credentials(IReadOnlyList<string>? ids = null) => string.Join(", ",
        from wanted in Presenting.CriteriaOf(Offer.EligibilityCriteria).Credentials
        where ids?.Contains(wanted.Id) != false
        select _visit.Words.Credential(wanted.Types[0]));

    /// <summary>The smallest loan, a round one in the middle, and the largest: a tap is easier than typing.</summary>
    internal IEnumerable<LoanWish> Suggestions()
    {
        var (least, most) = (Offer.LoanMinAmount, Offer.LoanMaxAmount);
        var middle = new Money(Math.Max(1, most.MinorUnits / least.MinorUnits / 2) * least.MinorUnits, least.Currency);
        var payoff = Running.FirstOrDefault()?.Payoff;
        var amounts = new[] { least, middle, most }.Distinct().Where(amount => payoff is null || amount > payoff);
        return amounts.Select(amount => new LoanWish
        {
            Amount = amount,
            Duration = amount == least && least != most ? Offer.LoanMinDuration : Offer.LoanMaxDuration,
        });
    }

    internal string AddressOf(LoanWish wish) =>
        $"{_visit.Path}?amount={wish.Amount.ToDecimalString()}&duration={wish.Duration}"
        + (wish.FirstDueOn is { } first ? $"&first={first:O}" : "");

    private async Task<List<RunningLoan>> RunningAsync(IEnumerable<LoanView> loans)
    {
        var running = new List<RunningLoan>();
        foreach (var loan in loans.Where(loan => loan.AmountDue?.Currency == Offer.Amount.Currency))
            if (await _visit.AskAsync(new GetPayoff(loan.Key)) is { Amount: var payoff })
                running.Add(
                    new(loan.Key, await _visit.NumberAsync(loan), Settlement.AmountOf(payoff, PaymentRail.Cash)));
        return [.. running.OrderBy(loan => loan.Payoff.MinorUnits)];
    }

    private Task<LoanQuote> QuoteAsync(LoanWish wish) =>
        _visit.AskAsync(new QuoteLoan(Project.Key, wish.Amount, wish.Duration, wish.FirstDueOn));

    private LoanWish? WishInAddress()
    {
        var plain = CultureInfo.InvariantCulture;
        var isDated = DateOnly.TryParseExact(_visit.Asked("first"), "O", plain, default, out var first);
        return Money.TryParse(_visit.Asked("amount"), Offer.Amount.Currency, out var amount)
            && int.TryParse(_visit.Asked("duration"), NumberStyles.None, plain, out var duration)
                ? new() { Amount = amount, Duration = duration, FirstDueOn = isDated ? first : null }
                : null;
    }
}

/// <summary>A loan of the applicant, and what settles it today.</summary>
internal sealed record RunningLoan(LoanKey Key, string Number, Money Payoff);
