using System.Globalization;
using System.Text.Json;
using Growr.Actors.Lending;
using Growr.Actors.Origination;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Features.Credentials;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Origination;
using Growr.Features.Projects;

namespace Growr.Web.Portals.Parts;

/// <summary>
/// The first two steps of an application. A form leads to an address with the wish, which shows its cost. The forms of
/// that page carry the wish and its cost, so nobody applies for another loan than the one they see.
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

    /// <summary>What the form that was sent has, or else the address; null if neither has one.</summary>
    internal LoanWish? Wish { get; private set; }

    /// <summary>Null in the first step.</summary>
    internal LoanQuote? Quote { get; private set; }

    /// <summary>Why there is no quote; null if there is one, or none was asked for.</summary>
    internal string? Obstacle { get; private set; }

    /// <summary>True if no other wish would get a quote either.</summary>
    internal bool IsClosed { get; private set; }

    /// <summary>For the first step without a wish: a tap is easier than typing.</summary>
    internal List<LoanWish> Suggestions { get; } = [];

    /// <summary>The loans of the applicant, the smallest first. The first step has them if it must.</summary>
    internal List<RunningLoan> Running { get; private set; } = [];

    /// <summary>Those that the quoted loan can settle.</summary>
    internal List<RunningLoan> Settleable => Running.FindAll(loan => Quote is not null && loan.IsSettledBy(Quote));

    /// <summary>What the applicant owes for a guarantee, which rules out a new loan; null for nothing.</summary>
    internal GuaranteeDebt? Debt { get; private set; }

    internal bool CanApply => Quote is not null && Next.IsPossible && Debt is null && IsEnough(Quote);

    /// <summary>The hidden fields that <see cref="ShownIn"/> reads.</summary>
    internal IEnumerable<(string Name, string Value)> Fields =>
    [
        (Shown + "amount", Wish!.Amount.ToDecimalString()), (Shown + "duration", $"{Wish.Duration}"),
        (Shown + "first", $"{Wish.FirstDueOn:O}"),
        (Shown + "payout", Quote!.Payout.ToDecimalString()), (Shown + "total", Quote.Total.ToDecimalString()),
        (Shown + "terms", TermsHash), (Shown + "checks", ChecksHash),
    ];

    internal ProjectOffer Offer => Project.Offer;

    private string TermsHash => HashOf(JsonSerializer.Serialize(new { Offer.LoanTerms, Offer.Security }, Wire));

    private string ChecksHash => HashOf(Offer.EligibilityCriteria);

    internal static async Task<Quoting> OpenAsync(Visit visit, string key, ActorId? borrower = null)
    {
        var project = await visit.AskAsync(new GetProject(new(key))) ?? throw RefusedError.NotFound("No such project.");
        var loans = await visit.AskAsync(
            new ListLoans(BorrowerId: borrower, OrderBy: LoanOrder.AppliedOn, Descending: true) { First = 100 });
        var made = new Quoting(visit, project, NextLoan.After(loans.Items(), project.Offer));
        made.Debt = await DebtAsync(visit, loans.Items(), isOwn: borrower is null);
        var sent = visit.Form?.Has(Shown + "amount") == true ? visit.Form : null;
        made.Wish = made.WishIn(name => sent is null ? visit.Asked(name) : sent.Optional(Shown + name));
        if (made.Wish is not null || made.Next.NeedsTopUp)
            made.Running = await made.RunningAsync(loans.Items());
        try
        {
            if (made.Wish is null)
                await made.SuggestAsync();
            else if (sent is not null || visit.Asked("change") is null)
                made.Quote = await made.OfferedAsync(made.Wish);
        }
        catch (RefusedError refused) when (!refused.Refusal.Retryable)
        {
            made.Obstacle = FormFault.Of(refused, form: null, visit.Words)[0].Text;
            made.IsClosed = refused.Refusal is { Code: not Codes.Validation, Field: not "duration" };
        }
        return made;
    }

    /// <summary>The loan that a form of the second step has shown.</summary>
    /// <exception cref="RefusedError">CONFLICT: it is no longer offered at that cost, or on those terms.</exception>
    internal LoanWish ShownIn(SentForm form)
    {
        if (Wish is null || !Money.TryParse(form[Shown + "payout"], Offer.Amount.Currency, out var payout)
            || !Money.TryParse(form[Shown + "total"], Offer.Amount.Currency, out var total))
            throw form.Unknown;
        // This very form may have applied already, and then its repeat must get the first answer.
        return Next.IsPossible && ChangeSince(form, payout, total) is { } change
            ? throw new RefusedError(Codes.Conflict, change)
            : Wish;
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
        await OfferedAsync(wish);
        _visit.GoTo(AddressOf(wish));
    }

    /// <summary>The kinds of credentials that the project asks for; with IDs of its criteria, only those.</summary>
    internal string Credentials(IReadOnlyList<string>? ids = null) => string.Join(", ",
        from wanted in Presenting.CriteriaOf(Offer.EligibilityCriteria).Credentials
        where ids?.Contains(wanted.Id) != false
        select _visit.Words.Credential(wanted.Types[0]));

    internal string AddressOf(LoanWish wish) =>
        $"{_visit.Path}?amount={wish.Amount.ToDecimalString()}&duration={wish.Duration}"
        + (wish.FirstDueOn is { } first ? $"&first={first:O}" : "");

    private string? ChangeSince(SentForm form, Money payout, Money total)
    {
        var words = _visit.Words;
        if (Quote is null)
            return words["This loan is no longer offered, so nothing was done."];
        if ((Quote.Payout, Quote.Total) != (payout, total))
            return words["The cost has changed, so nothing was done."] + " "
                + words["You now get {0} and pay back {1}, instead of {2} and {3}.",
                    Quote.Payout, Quote.Total, payout, total];
        if (form[Shown + "checks"] != ChecksHash)
            return words["The lender has changed what it checks, so nothing was done. It now checks: {0}.",
                Credentials()];
        return form[Shown + "terms"] == TermsHash
            ? null
            : words["The terms have changed, so nothing was done. Read them again on this page."];
    }

    // An agent may not read the guarantees that a member has given.
    private static async Task<GuaranteeDebt?> DebtAsync(Visit visit, IEnumerable<LoanView> loans, bool isOwn)
    {
        if (loans.Any(loan => loan.OwedToGuarantors().IsPositive))
            return GuaranteeDebt.ToGuarantors;
        var given = isOwn ? await visit.AskAsync(new ListGuarantees()) : [];
        return given.Any(one => !one.IsOnPaper && one.Figures.IsUnpaidOn(visit.Today))
            ? GuaranteeDebt.UnpaidDemand
            : null;
    }

    private static string HashOf(string text) => Convert.ToHexStringLower(ShortHashes.Sha256(text).AsSpan(0, 8));

    /// <summary>The smallest loan, a round one in the middle, and the largest, each for a time that it can have.
    /// </summary>
    private async Task SuggestAsync()
    {
        var (least, most) = (Offer.LoanMinAmount, Offer.LoanMaxAmount);
        var middle = new Money(Math.Max(1, most.MinorUnits / least.MinorUnits / 2) * least.MinorUnits, least.Currency);
        int[] durations = [Offer.LoanMaxDuration, Offer.LoanMinDuration];
        foreach (var amount in new[] { least, middle, most }.Distinct())
            foreach (var duration in amount == least && least != most ? Enumerable.Reverse(durations) : durations)
            {
                var wish = new LoanWish { Amount = amount, Duration = duration };
                if (!FitsCostCap(wish) || await QuoteAsync(wish) is not { IsAboveCap: false } quote || !IsEnough(quote))
                    continue;
                Suggestions.Add(wish);
                break;
            }
    }

    private bool FitsCostCap(LoanWish wish) =>
        CostCap.Allows(PlannedLoan.Nearest(Offer, wish.Amount, wish.Duration), _visit.Today);

    private bool IsEnough(LoanQuote quote) =>
        !Next.NeedsTopUp || Running is [] || Running.Exists(loan => loan.IsSettledBy(quote));

    private async Task<List<RunningLoan>> RunningAsync(IEnumerable<LoanView> loans)
    {
        var running = new List<RunningLoan>();
        foreach (var loan in loans.Where(loan => loan.AmountDue?.Currency == Offer.Amount.Currency))
            if (await _visit.AskAsync(new GetPayoff(loan.Key)) is { Amount: var payoff })
                running.Add(new(
                    loan.Key, await _visit.NumberAsync(loan), Settlement.AmountOf(payoff, PaymentRail.Cash),
                    await _visit.TopUpObstacleAsync(Project.Key, loan)));
        return [.. running.OrderBy(loan => loan.Payoff.MinorUnits)];
    }

    /// <exception cref="RefusedError">VALIDATION: the project does not offer this loan.</exception>
    private async Task<LoanQuote> OfferedAsync(LoanWish wish)
    {
        // A quote takes the nearest loan that is offered.
        var quote = await QuoteAsync(wish);
        if ((quote.Amount, quote.Duration) != (wish.Amount, wish.Duration))
            throw RefusedError.Invalid(
                quote.Amount != wish.Amount ? "amount" : "duration",
                _visit.Words["Stay within the limits that the field names."]);
        return quote.IsAboveCap
            ? throw RefusedError.Invalid("duration",
                _visit.Words["This loan would cost more than the legal cap. Try another amount or duration."])
            : quote;
    }

    private Task<LoanQuote> QuoteAsync(LoanWish wish) =>
        _visit.AskAsync(new QuoteLoan(Project.Key, wish.Amount, wish.Duration, wish.FirstDueOn));

    private LoanWish? WishIn(Func<string, string?> value)
    {
        var plain = CultureInfo.InvariantCulture;
        var isDated = DateOnly.TryParseExact(value("first"), "O", plain, default, out var first);
        return Money.TryParse(value("amount"), Offer.Amount.Currency, out var amount)
            && int.TryParse(value("duration"), NumberStyles.None, plain, out var duration)
                ? new() { Amount = amount, Duration = duration, FirstDueOn = isDated ? first : null }
                : null;
    }

    private const string Shown = "shown.";

    private static readonly JsonSerializerOptions Wire = WireTypes.JsonOptions();
}

/// <summary>A loan of the applicant, what settles it today, and what speaks against that.</summary>
internal sealed record RunningLoan(LoanKey Key, string Number, Money Payoff, Refusal? Obstacle)
{
    public bool IsSettledBy(LoanQuote topUp) =>
        OrganizationChecks.TopUpFailureOf(topUp.Payout, Payoff, Obstacle) is null;
}
