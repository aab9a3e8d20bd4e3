using System.Text.Json.Nodes;
using Growr.Actors.Accounting;
using Growr.Actors.Books;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Payments;
using Growr.Features.Registers;

namespace Growr.Features.Accounting;

/// <summary>The double-entry journal of an organization, made from its books as they are now.</summary>
internal sealed class Ledger(GrowrNode node, UnmatchedPostings unmatched, OfficeRegisters registers)
{
    /// <returns>All postings, in the order of their days.</returns>
    public async Task<List<Posting>> ReadAsync(Organization organization)
    {
        var (register, books) = (registers.Of(organization.Id), node.BooksOf(organization.Id));
        await books.CaughtUpAsync();
        var floats = await CashSlips.OfAsync(node, organization.Id,
            from person in (await register.PeopleAsync()).Values
            where person.Type is UserType.OriginatorAgent or UserType.OriginatorAdmin
            select person.Id);
        var booked = Of(
            books.Read("loans"), books.Read("payments"), books.Read("funding"),
            floats.SelectMany(one => one.Deposits), await node.Dates.DaysOfAsync(organization));
        // Cash is drawn before it is paid out.
        return
        [
            .. floats.SelectMany(one => one.Withdrawals ?? []).Select(OfficePostings.OfWithdrawal).Concat(booked)
                .Concat(await unmatched.ReadAsync(organization.Id, booked))
                .OrderBy(posting => posting.On),
        ];
    }

    /// <param name="loans">The book of loans.</param>
    /// <param name="payments">The book of payments.</param>
    /// <param name="funding">The book of capital.</param>
    /// <param name="deposits">Cash that was brought to the bank.</param>
    /// <param name="dayOf">The day of an instant where the organization is.</param>
    /// <returns>All postings, in the order of their days.</returns>
    public static List<Posting> Of(
        BookReader loans,
        BookReader payments,
        BookReader funding,
        IEnumerable<CashDeposit> deposits,
        Func<DateTimeOffset, DateOnly> dayOf
    )
    {
        var ofLoans = payments
            .Rows(BookKeys.AllPayments)
            .ToLookup(row => row.Value.Text("loanKey"), row => LedgerRows.PaymentOf(row.Value));
        var ofProjects = funding
            .Rows(BookKeys.AllFunding)
            .ToLookup(row => row.Value.Text("projectKey"), row => LedgerRows.CapitalOf(row.Value));
        var postings = loans
            .Rows(BookKeys.AllLoans)
            .Select(row => LedgerRows.LoanOf(row.Value))
            .SelectMany(loan => LoanPostings.Of(loan, [.. ofLoans[loan.Key.Value]], DaysOf(loans, loan.Key, dayOf)))
            .Concat(funding.Rows(BookKeys.AllDepositsUsed).Select(LedgerRows.DepositsUsedOf))
            .Concat(ofProjects.SelectMany(project => CapitalPostings.Of(new ProjectKey(project.Key), [.. project])))
            .Concat(deposits.Select(deposit => CapitalPostings.Of(deposit)));
        return
        [
            .. postings
                .Where(posting => !posting.Lines.IsEmpty)
                .OrderBy(posting => posting.On)
                .ThenBy(posting => posting.Document, StringComparer.Ordinal),
        ];
    }

    /// <summary>
    /// What each account had before a period, what came to it and went in it, and what it had after it.
    /// </summary>
    public static IEnumerable<LedgerBalance> Balances(IEnumerable<Posting> postings, DateOnly from, DateOnly until) =>
        from line in postings
            .Where(posting => posting.On <= until)
            .SelectMany(posting => posting.Lines.Select(line => (posting.On, line.Account, line.Amount)))
        group line by (line.Account, line.Amount.Currency) into same
        orderby same.Key.Account.Number, same.Key.Currency.Code
        let none = Money.Zero(same.Key.Currency)
        select new LedgerBalance(
            same.Key.Account,
            Sum(same.Where(line => line.On < @from).Select(line => line.Amount), none),
            Sum(same.Where(line => line.On >= @from && line.Amount.IsPositive).Select(line => line.Amount), none),
            -Sum(same.Where(line => line.On >= @from && line.Amount.IsNegative).Select(line => line.Amount), none)
        );

    private static Money Sum(IEnumerable<Money> amounts, Money none) =>
        amounts.Aggregate(none, (sum, one) => sum + one);

    // Read only where a payment was taken back or principal changed: few loans have such days.
    private static LedgerDays DaysOf(BookReader loans, LoanKey loan, Func<DateTimeOffset, DateOnly> dayOf)
    {
        var events = new Lazy<List<JsonObject>>(() =>
            [.. loans.Rows(BookKeys.LoanEvents(loan)).Select(row => row.Value)]
        );
        return new LedgerDays(
            payment =>
                LastOf(one =>
                    one.Text("type") == "REVERSAL" && one["data"]!["paymentKey"]?.GetValue<string>() == payment.Value
                ),
            () => LastOf(one => one.Text("type") is "RESCHEDULED" or "REST_WAIVED")
        );

        DateOnly? LastOf(Func<JsonObject, bool> isMeant) =>
            events.Value.LastOrDefault(isMeant) is { } found ? dayOf(found["at"]!.GetValue<DateTimeOffset>()) : null;
    }
}

/// <summary>An account over a period; debits are above zero.</summary>
/// <param name="Account">Which.</param>
/// <param name="Opening">Before the period.</param>
/// <param name="Debit">In the period.</param>
/// <param name="Credit">In the period.</param>
internal sealed record LedgerBalance(LedgerAccount Account, Money Opening, Money Debit, Money Credit)
{
    /// <summary>After the period.</summary>
    public Money Closing => Opening + Debit - Credit;
}
