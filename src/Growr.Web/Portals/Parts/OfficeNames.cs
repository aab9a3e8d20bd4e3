using System.Collections.Immutable;
using Growr.Actors.Tenancy;

namespace Growr.Web.Portals.Parts;

/// <summary>The names of an organization's bank accounts, branches and purposes on its pages.</summary>
internal static class OfficeNames
{
    extension(Visit visit)
    {
        /// <summary>True if the reader is shown branches at all.</summary>
        public bool HasBranches => visit.Organization is { Branches.Length: > 1 } && visit.Sees(Act.MoveLoans);

        /// <summary>The branch to which the address narrows the page; null for all.</summary>
        public NamedItem? Branch => visit.HasBranches
            ? visit.Organization!.Branches.FirstOrDefault(branch => $"{branch.Number}" == visit.Asked("branch"))
            : null;

        /// <summary>An address with a query, narrowed as this page is.</summary>
        public string InBranch(string path) => visit.Branch is { } branch ? $"{path}&branch={branch.Number}" : path;

        /// <summary>The way that money took, or its bank account where there are several.</summary>
        public string AccountName(PaymentRail rail, int? bankAccount) =>
            (rail == PaymentRail.Bank ? visit.BankName(bankAccount ?? OfficeLists.FirstBankAccount) : null)
            ?? visit.Words.Name(rail);

        /// <summary>A transfer's reference, with its bank account where there are several.</summary>
        public string WithBank(string proof, int? account) =>
            account is { } number && visit.BankName(number) is { } name ? $"{proof} ({name})" : proof;

        /// <summary>Null unless an account of the ledger is one of several bank accounts.</summary>
        public string? BankName(int number) =>
            visit.Organization is { BankAccounts: { Length: > 1 } accounts } ? accounts.NameOf(number) : null;
    }

    public static string? NameOf(this ImmutableArray<NamedItem> items, int? number) =>
        items.FirstOrDefault(item => item.Number == number)?.Name;

    public static IEnumerable<(string Value, string Text)> Options(this IEnumerable<NamedItem> items) =>
        items.Select(item => ($"{item.Number}", item.Name));
}
