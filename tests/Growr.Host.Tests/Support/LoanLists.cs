using System.Text;
using Growr.Features.Core;
using Growr.Features.Imports;
using Growr.Node.Running;

namespace Growr.Host.Tests.Support;

internal static class LoanLists
{
    /// <summary>Sends a list of running loans, and again as the second admin if it waits for one.</summary>
    public static async Task<ImportAnswer> ImportLoansAsync(this Lender lender, string list, ImportForm form)
    {
        try
        {
            return await SendAsync(lender.Admin);
        }
        catch (RefusedError waits) when (waits.Message.Contains("waits for a second admin", StringComparison.Ordinal))
        {
            return await SendAsync(lender.SecondAdmin);
        }

        Task<ImportAnswer> SendAsync(Caller by) => lender.Gate.Get<FileTurns>().WorkAsync(
            lender.Tenant, new MemoryStream(Encoding.UTF8.GetBytes(list)),
            file => lender.Gate.Get<LoanImport>().RunAsync(by, file, form), CancellationToken.None);
    }
}
