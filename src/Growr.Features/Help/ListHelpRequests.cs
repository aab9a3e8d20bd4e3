using Growr.Actors.Tenancy;

namespace Growr.Features.Help;

/// <summary>
/// Borrowers who wait to be called, oldest first. Admins see all, agents those of the borrowers they visit but no
/// complaints, and borrowers their own.
/// </summary>
[Named("helpRequests"), Needs(Act.ReadLoans)]
internal sealed record ListHelpRequests : ListQuery<Page<HelpRequest>>
{
    protected override async Task<Page<HelpRequest>> RunAsync(Call call) =>
        this.PageOf(await HelpRequest.WaitingAsync(call), "help/", one => $"{one.AskedAt.UtcTicks:D20}/{one.Id}");
}
