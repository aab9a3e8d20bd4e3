using System.Diagnostics;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Core.Wording;
using Growr.Features.Guarantees;

namespace Growr.Web.Portals;

/// <summary>Guarantees in words, and what pages and phones offer for them.</summary>
internal static class GuaranteeWords
{
    extension(GuaranteeShown given)
    {
        public bool IsOpen() => given.CanBeWithdrawn
            || given.Status is GuaranteeStatus.Signed or GuaranteeStatus.Running
            || given.Figures.Claim.IsPositive || given.Figures.Due.IsPositive;

        public bool CanBeForgiven() =>
            given is { Figures: { Claim.IsPositive: true, Refund.IsZero: true }, IsGivingUp: false };

        public bool MustSignAgain() => given is { Status: GuaranteeStatus.Asked, HasPaper: true };
    }

    /// <summary>Whether a further guarantor or item can be proposed now.</summary>
    public static bool TakesSecurity(this LoanView loan) =>
        loan is { Proposal: null, PlanOffer: null } && Joining.LoanFault(loan.Status) is null;

    public static string Of(Words T, NewCollateral item, string? identifier) =>
        T["{0}: {1}, valued on {2}. {3} of its value counts as cover.", T.Name(item.Kind), identifier, item.ValuedOn,
            T.Of(item.Cover)];

    public static string NameOf(GuaranteeShown given) => given.Guarantor?.Name ?? $"…{given.Hint}";

    public static string Of(Words T, GuaranteeShown given) => given.Status switch
    {
        GuaranteeStatus.Signed when given.Replaces is not null => T["Signed, and waits for the release of another"],
        GuaranteeStatus.Signed when given.IsPledged => T["Taken from the pledge, and the loan is not paid out yet"],
        _ when given.MustSignAgain() => T["The offer has changed, so it must be signed again."],
        GuaranteeStatus.Asked => T["Not signed yet"],
        GuaranteeStatus.Unconfirmed => T["Signed with a card, and not confirmed by an admin yet"],
        GuaranteeStatus.Signed => T["Signed, and the loan is not paid out yet"],
        GuaranteeStatus.Running => T["The guarantee is in force."],
        GuaranteeStatus.Ended => T["The guarantee has ended."],
        GuaranteeStatus.Released => T["The guarantor is released."],
        GuaranteeStatus.Listed when !given.IsOnPaper => T["Proposed, and not confirmed by a second admin yet"],
        GuaranteeStatus.Listed => T["Imported, and not confirmed by a second admin yet"],
        GuaranteeStatus.Withdrawn => T["The guarantee is withdrawn."],
        _ => throw new UnreachableException($"{given.Status}"),
    };

    /// <summary>Why the office may not want to rely on a guarantor.</summary>
    public static IEnumerable<string> DoubtsOf(Words T, GuaranteeShown given)
    {
        if (given is { IsMutual: true, IsPledged: false })
            yield return T["The borrower also guarantees a loan of this guarantor."];
        if (given.OwnDaysPastDue is > 0 and var days)
            yield return T["A loan of this guarantor is late by {0}.", T.Count(days, "{0} day", "{0} days")];
    }

    /// <summary>What somebody should know before withdrawing a guarantee.</summary>
    public static string OfWithdrawal(Words T, GuaranteeShown given) => given.IsPledged
        ? T["This cannot be undone. The pledge can then no longer cover this loan."]
        : T["This cannot be undone. The loan may then need another guarantor."];

    /// <summary>The guarantor who pays or gets this money; null if it is the borrower's.</summary>
    public static async Task<string?> GuarantorAsync(Visit visit, PaymentFacts facts) =>
        facts.Guarantee is { } number && await visit.AskAsync(new GetLoanSecurity(facts.LoanKey)) is { } security
            ? NameOf(security.Guarantees[number - 1])
            : null;

    /// <summary>Under whose name a payment is listed.</summary>
    public static async Task<string> PayerAsync(Visit visit, PaymentFacts facts, string borrower) =>
        await GuarantorAsync(visit, facts) is { } guarantor
            ? visit.Words["{0}, as guarantor for {1}", guarantor, borrower]
            : borrower;

    public static string Of(Words T, GuarantorNews news) => news switch
    {
        GuarantorNews.Pledged => T["Their pledge covers this loan. They can withdraw until the payout."],
        GuarantorNews.PaidOut => T["The loan is paid out."],
        GuarantorNews.Imported => T["Their guarantee on paper is now kept here, and they can confirm it."],
        GuarantorNews.Late => T["The borrower is behind with the loan."],
        GuarantorNews.Demanded => T["The guarantor is asked to pay."],
        GuarantorNews.Lapsed => T["The guarantor is no longer asked to pay."],
        GuarantorNews.NewPlan => T["The new schedule waits for this guarantor's signature."],
        GuarantorNews.Revived => T["An entry was taken back, so the guarantee is in force again."],
        GuarantorNews.Ended => T["The guarantee has ended."],
        _ => throw new UnreachableException($"{news}"),
    };

    /// <summary>What a proposal means for the guarantors, one sentence for each whom it concerns.</summary>
    public static async Task<List<string>> OfProposalAsync(Visit visit, LoanView loan, LoanProposal proposal)
    {
        var T = visit.Words;
        if (proposal.Correction?.Item is { } item)
            return [Of(T, item, await visit.ReasonAsync(item.Identifier))];
        if (loan.Security is null)
            return [];
        var all = (await visit.AskAsync(new GetLoanSecurity(loan.Key)))!.Guarantees;
        if (proposal.Correction is { Kind: CorrectionKind.AddGuarantor, Guarantee: { } number })
            return [.. OfJoining(T, all, all[number - 1])];
        return
        [
            .. from given in all
               where proposal.Correction?.Guarantee == given.Number || proposal.Released?.Contains(given.Number) == true
               select all.FirstOrDefault(other =>
                       other.Replaces == given.Number && other.Status == GuaranteeStatus.Signed) is { } next
                   ? T["{0} is released, and {1} guarantees {2} instead.", NameOf(given), NameOf(next),
                       next.Figures.Amount]
                   : T["{0} is released, so {1} of cover is lost.", NameOf(given), given.Figures.Exposure],
            .. from given in all
               where given.Status == GuaranteeStatus.Listed
               select T["{0} guarantees up to {1}.", NameOf(given), given.Figures.Amount],
            .. from given in all
               where proposal.Correction?.Kind == CorrectionKind.DemandGuarantees
                   && given.Figures.Demandable.IsPositive
               select T["{0} is asked for {1}.", NameOf(given), given.Figures.Demandable],
        ];
    }

    private static IEnumerable<string> OfJoining(Words T, IEnumerable<GuaranteeShown> all, GuaranteeShown joining)
    {
        yield return T["{0} is asked to guarantee up to {1}.", NameOf(joining), joining.Figures.Amount];
        var running = all.Where(given => given.Status == GuaranteeStatus.Running).ToList();
        if (running.Find(given => given.Number == joining.Replaces) is { } earlier)
            yield return T["That signature releases {0}, who could still owe {1} and is asked for {2} now.",
                NameOf(earlier), earlier.Figures.Exposure, earlier.Figures.Due];
        else if (running.Aggregate(joining.Figures.Amount, (sum, given) => sum + given.Figures.Amount)
            > joining.LoanAmount)
            yield return T["The guarantees then exceed the loan, so the shares of the others can fall for good."];
    }
}
