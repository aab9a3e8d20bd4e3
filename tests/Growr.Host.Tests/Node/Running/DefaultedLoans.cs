using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

internal static class DefaultedLoans
{
    public static LoanKey DefaultedLoanOf(this GrowrNode node, TenantId tenant)
    {
        var prefix = BookKeys.Index("status", "DEFAULTED", "");
        return LoanKey.From(node.BooksOf(tenant).Read("loans").Rows(prefix).First().Key[prefix.Length..]);
    }
}
