using System.Text.Json;
using Growr.Actors.Books;
using Growr.Actors.Tenancy;
using Growr.Host.Cli;

namespace Growr.Host.Books;

/// <summary>What <c>growr book audit</c> prints about the money of one organization.</summary>
internal sealed record MoneyReport(Organization Organization, MoneyAudit Audit)
{
    public bool Agrees => Audit.DifferencesTotal == 0;

    public void Print(Output print)
    {
        print.Say($"The loans, payments and funding accounts of {Organization.Label} "
            + $"{(Agrees ? "agree" : "do not agree")} (loans and applications compared: {Audit.Loans}).");
        List(Audit.Differences.Select(one => one.Text), Audit.DifferencesTotal);
        if (Audit.OpenTotal == 0) return;
        print.Say("Some steps are under way, so their money was not compared. The node finishes them when it runs.");
        List(Audit.Open.Select(one => one.Text), Audit.OpenTotal);

        void List(IEnumerable<string> sentences, int total)
        {
            foreach (var sentence in sentences) print.Say($"  {sentence}");
            if (total > MoneyAudit.ListedMax) print.Say($"  and {total - MoneyAudit.ListedMax} more");
        }
    }

    public object Json() => new
    {
        organization = Organization.Label,
        organizationId = Organization.Id.Value,
        agrees = Agrees,
        loans = Audit.Loans,
        differences = Audit.Differences.Select(one => new
        {
            project = one.Project.Value,
            loan = one.Loan.Value,
            payment = one.Payment?.Value,
            item = JsonNamingPolicy.CamelCase.ConvertName($"{one.Item}"),
            currency = one.InLoan?.Currency.Code,
            inLoan = one.InLoan?.ToDecimalString(),
            inPayment = one.InPayment?.ToDecimalString(),
            inFundingAccount = one.InFunds?.ToDecimalString(),
            text = one.Text,
        }),
        differencesTotal = Audit.DifferencesTotal,
        open = Audit.Open.Select(one => new
        {
            project = one.Project.Value,
            loan = one.Loan.Value,
            payment = one.Payment?.Value,
            text = one.Text,
        }),
        openTotal = Audit.OpenTotal,
    };
}
