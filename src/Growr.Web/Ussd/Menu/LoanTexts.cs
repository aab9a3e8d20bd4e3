using Growr.Features.Loans;
using Growr.Features.Texts;

namespace Growr.Web.Ussd.Menu;

/// <summary>Offers and waiting codes as a phone shows them.</summary>
internal static class LoanTexts
{
    /// <summary>An offer in a list, with its effective yearly rate and the total cost of an example.</summary>
    public static string Offer(this PhoneTexts texts, string name, LoanQuote example, LoanTerms terms) => texts.Say(
        "apply.offer",
        ("project", Gsm.Plain(name, PhoneTexts.ProjectMax)),
        ("apr", example.YearlyRateWithoutCashBack),
        ("amt", Gsm.Plain(texts.Words.Round(example.Amount))),
        ("term", Gsm.Plain(texts.Words.Time(example.Duration, terms))),
        ("total", example.Cost.TotalCost.IsZero ? "0" : Gsm.Plain(texts.Words.Number(example.Cost.TotalCost))));

    /// <summary>What a code confirms, in the words of the pages.</summary>
    public static string PurposeOf(this PhoneTexts texts, WaitingCode code) => Gsm.Plain(code.Purpose switch
    {
        CodePurpose.MoneyReceived => texts.Words["Say this code only when you have {0} in your hand.", code.Amount],
        CodePurpose.MoneyPaid when code.Guarantee is not null =>
            texts.Words["Say this code if you have paid {0} as a guarantor.", code.Amount],
        CodePurpose.MoneyPaid => texts.Words["Say this code if you have paid {0}.", code.Amount],
        CodePurpose.ServiceReceived =>
            texts.Words["Say this code only if you have received: {0}.", Gsm.Plain(code.Service!, PhoneTexts.ItemMax)],
        _ => texts.Words["Say this code only if you want a loan of {0}.", code.Amount],
    });
}
