using Growr.Actors.Accounting;

namespace Growr.Features.Exports;

/// <summary>What the parameters of an export choose. The default gives the files of release 1.2.0.</summary>
/// <param name="IsFullChart">Also uses the accounts that were added since.</param>
/// <param name="IsCashBasis">Leaves out accruals and provisions.</param>
/// <param name="IsByOwnDate">Lists each loan, payment and entry of capital once, by its own date and as it stands
/// today, as release 1.1.0 did.</param>
internal readonly record struct ExportForm(bool IsFullChart = false, bool IsCashBasis = false, bool IsByOwnDate = false)
{
    public LedgerView View => new(!IsFullChart, IsCashBasis);
}
