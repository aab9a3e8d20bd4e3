using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Actors.Books;

/// <summary>
/// Monthly figures of one project. Sums are exact and about five persons or more, and so is what changed since they were last said:
/// the difference of two months must not be one person's either. When one sum may not be said, none is, for they are tied to
/// each other; the next month says more at once.
/// </summary>
/// <remarks>LIMIT: sums are guarded one by one and against their own past; someone who knows the plan of every loan can still
/// estimate how a payment was split into interest and principal.</remarks>
internal sealed class PublicFigures
{
    private Items<string, LoanAmounts> _said = new();

    /// <summary>The figures after a day; null while fewer than five borrowers stand behind the project.</summary>
    public JsonObject? Of(
        ProjectKey project, string month, BusinessDayEvents.DayClosed closed, Items<LoanKey, PublicLoan> all,
        Items<LoanKey, SecuredPrincipal> secured)
    {
        var loans = all.Select(one => Count(one.Key, one.Value, closed)).ToList();
        var paidOut = loans.Where(known => known.Loan.IsPaidOut).ToList();
        if (Persons(paidOut) < Coarse.PersonsMin) return null;
        var figures = new JsonObject
        {
            ["projectKey"] = project.Value,
            ["month"] = month,
            ["currency"] = CurrencyOf(paidOut).Code,
            ["loans"] = paidOut.Count,
            ["borrowers"] = Persons(paidOut),
            ["v"] = 1,
        };
        SayPunctuality(figures, paidOut);
        SaySums(figures, loans, paidOut);
        var lost = paidOut.FindAll(known => known.Loan.IsWrittenOff);
        if (Coarse.MayBeSaid(Persons(lost))) figures["writtenOffLoans"] = lost.Count;
        if (closed.WithBands) SayBands(figures, paidOut);
        if (closed.WithRisk)
            SayRisk(figures, paidOut,
                PortfolioRisk.Of(CurrencyOf(paidOut), all.Values.SelectMany(one => one.Exposures), closed.On));
        var parts = secured.ToDictionary();
        SaySecured(figures, "guaranteedPercent", paidOut, one => parts.GetValueOrDefault(one.Key)?.Guaranteed);
        SaySecured(figures, "pledgedPercent", paidOut, one => parts.GetValueOrDefault(one.Key)?.Pledged);
        return figures;
    }

    /// <summary>A secured share needs a crowd behind it, and behind the rest of the principal.</summary>
    private static void SaySecured(JsonObject figures, string name, List<Counted> paidOut, Func<Counted, Money?> part)
    {
        var none = Money.Zero(CurrencyOf(paidOut));
        if (Sum(Secured).IsPositive && MaySay(Secured) && MaySay(one => one.Risk.Principal - Secured(one)))
            figures[name] = SecuredShares.PercentOf(Sum(Secured), Sum(one => one.Risk.Principal));

        Money Secured(Counted one) => Money.Min(part(one) ?? none, one.Risk.Principal);
        Money Sum(Func<Counted, Money> amount) => paidOut.Aggregate(none, (sum, one) => sum + amount(one));
        bool MaySay(Func<Counted, Money> amount) =>
            KAnonymity.MaySay(paidOut.Select(one => (one.Loan.UserDid, amount(one).MinorUnits)));
    }

    private static Counted Count(string key, PublicLoan loan, BusinessDayEvents.DayClosed closed)
    {
        var (share, risk) = (loan.Share, PortfolioRisk.Of(loan.Share.Currency, loan.Exposures, closed.On));
        if (closed.WithRisk)
            share = share with { Amounts = share.Amounts with { Outstanding = risk.Principal.MinorUnits } };
        return new(key, share, loan.DueBy(closed.On, closed.WithRisk), risk);
    }

    /// <summary>The exact share needs a crowd behind each of its parts, and behind what it adds to PAR 30.</summary>
    private static void SayRisk(JsonObject figures, List<Counted> paidOut, PortfolioRisk all)
    {
        if (figures["par30Percent"] is not null && MaySay(one => one.Risk.WrittenOff)
            && MaySay(one => one.Risk.Principal - Running(one))
            && MaySay(one => IsAtRisk(one, DaysAtRisk[0]) ? one.Risk.Principal - Running(one) : Running(one)))
            figures["atRiskPercent"] = all.AtRiskPercent;
        else
            figures["atRiskBand"] =
                Rows.Of(Band.Around(all.AtRisk.MinorUnits, (all.Principal + all.WrittenOff).MinorUnits));

        static Money Running(Counted one) => one.Risk.AtRisk - one.Risk.WrittenOff;
        bool MaySay(Func<Counted, Money> part) =>
            KAnonymity.MaySay(paidOut.Select(one => (one.Loan.UserDid, part(one).MinorUnits)));
    }

    /// <summary>
    /// Sums are kept back most often when few people pay, so silence would hide just the bad months. A band is much
    /// coarser than the public rows of the loans, which have each one's rounded amount and lateness.
    /// </summary>
    private static void SayBands(JsonObject figures, List<Counted> paidOut)
    {
        var all = paidOut.ConvertAll(known => known.Loan.Amounts);
        var (lent, owed) = (all.Sum(one => one.Disbursed), all.Sum(one => one.Outstanding));
        Say("outstandingPrincipal", "outstandingBand", owed, lent);
        Say("writtenOff", "writtenOffBand", all.Sum(one => one.WrittenOff), lent);
        foreach (var days in DaysAtRisk)
            Say($"par{days}Percent", $"par{days}Band",
                paidOut.Where(known => IsAtRisk(known, days)).Sum(known => known.Loan.Amounts.Outstanding), owed);

        void Say(string exact, string name, long part, long whole)
        {
            if (figures[exact] is null) figures[name] = Rows.Of(Band.Around(part, whole));
        }
    }

    private void SaySums(JsonObject figures, List<Counted> loans, List<Counted> paidOut)
    {
        var said = _said.ToDictionary();
        if (!Array.TrueForAll(LoanAmounts.Parts, part => KAnonymity.MaySay(loans.Select(known =>
                (known.Loan.UserDid, part(known.Loan.Amounts) - part(said.GetValueOrDefault(known.Key))))))) return;
        foreach (var known in loans.Where(known => known.Loan.Amounts != said.GetValueOrDefault(known.Key)))
            _said = _said.SetItem(known.Key, known.Loan.Amounts);
        Say("disbursed", amounts => amounts.Disbursed);
        Say("repaid", amounts => amounts.Repaid);
        Say("outstandingPrincipal", amounts => amounts.Outstanding);
        Say("writtenOff", amounts => amounts.WrittenOff);
        Say("recovered", amounts => amounts.Recovered);
        // The mean would give the sum away where the sum is left out.
        if (figures["disbursed"] is not null)
            figures["averageSize"] = Rows.Value(Coarse.Amount(
                new Money(loans.Sum(known => known.Loan.Amounts.Disbursed) / paidOut.Count, CurrencyOf(paidOut))));
        if (figures["outstandingPrincipal"] is not null) SayAtRisk(figures, paidOut);

        void Say(string name, Func<LoanAmounts, long> part)
        {
            if (KAnonymity.MaySay(paidOut.Select(known => (known.Loan.UserDid, part(known.Loan.Amounts)))))
                figures[name] =
                    Rows.Value(new Money(paidOut.Sum(known => part(known.Loan.Amounts)), CurrencyOf(paidOut)));
        }
    }

    /// <summary>
    /// The share at risk in whole percent, so that a month's change does not tell a balance. Each group lies in the one before, and
    /// what lies between two that are said must be able to stand alone.
    /// </summary>
    private static void SayAtRisk(JsonObject figures, List<Counted> paidOut)
    {
        var around = paidOut.FindAll(known => Balance(known) > 0);
        var whole = around.Sum(Balance);
        foreach (var days in DaysAtRisk)
        {
            var late = around.FindAll(known => IsAtRisk(known, days));
            if (!MaySay(late) || !MaySay(around.Except(late))) continue;
            figures[$"par{days}Percent"] = whole == 0 ? 0 : (int)((Int128)late.Sum(Balance) * 100 / whole);
            around = late;
        }

        long Balance(Counted known) => known.Loan.Amounts.Outstanding;
        bool MaySay(IEnumerable<Counted> group) =>
            KAnonymity.MaySay(group.Select(known => (known.Loan.UserDid, Balance(known))));
    }

    /// <summary>How many of the instalments due so far were paid on time, and how much of what was due is paid.</summary>
    private static void SayPunctuality(JsonObject figures, List<Counted> paidOut)
    {
        var due = paidOut.FindAll(known => known.Due.Instalments > 0);
        if (Persons(due) < Coarse.PersonsMin) return;
        figures["onTimePercent"] =
            (int)(due.Sum(known => known.Due.OnTime) * 100L / due.Sum(known => known.Due.Instalments));
        var (owed, paid) = (due.Sum(known => known.Due.Owed), due.Sum(known => known.Due.Paid));
        if (owed > 0) figures["repaymentRatePercent"] = (int)((Int128)paid * 100 / owed);
    }

    private static bool IsAtRisk(Counted known, int days) => known.Loan.DaysPastDue > days
        || (known.Loan.IsRescheduledNotCured && (days <= DaysAtRisk[0] || known.Loan.KeepsDefault));

    private static int Persons(IEnumerable<Counted> loans) =>
        loans.Select(known => known.Loan.UserDid).Distinct().Count();

    private static Currency CurrencyOf(List<Counted> loans) => loans[0].Loan.Currency;

    private static readonly int[] DaysAtRisk = [30, 60, 90];

    /// <summary>What the figures of one day need of a loan.</summary>
    private sealed record Counted(string Key, LoanShare Loan, Punctuality Due, PortfolioRisk Risk);
}
