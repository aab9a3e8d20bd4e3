using Growr.Actors.Tenancy;

namespace Growr.Features.Sheets;

/// <summary>A collection sheet; null if there is none. Agents get only those that were opened for them.</summary>
/// <param name="Id">ID of the sheet.</param>
[Named("sheet"), Needs(Act.ReadLoans, InSuspension = true)]
internal sealed record GetSheet(string Id) : Query<ShownSheet?>
{
    protected override async Task<ShownSheet?> RunAsync(Call call) =>
        await call.FindSheetAsync(Id) is { } sheet ? await ShownSheet.OfAsync(call, sheet) : null;
}
