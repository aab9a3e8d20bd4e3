using Growr.Actors.Common;

namespace Growr.Actors.Projects;

/// <summary>What the room says, by its names on the wire and in the journal.</summary>
public static class ProjectWire
{
    public static IEnumerable<WireType> Types =>
    [
        new("projects.create", typeof(ProjectCommands.CreateProject)),
        new("projects.update", typeof(ProjectCommands.UpdateProject)),
        new("projects.modify-params", typeof(ProjectCommands.ModifyProjectParams)),
        new("projects.change-terms", typeof(ProjectCommands.ChangeTerms)),
        new("projects.add-funding", typeof(ProjectCommands.AddProjectFunding)),
        new("projects.set-funding-status", typeof(ProjectCommands.SetFundingStatus)),
        new("projects.activate", typeof(ProjectCommands.ActivateProject)),
        new("projects.deactivate", typeof(ProjectCommands.DeactivateProject)),
        new("projects.close", typeof(ProjectCommands.CloseProject)),
        new("projects.end-day", typeof(ProjectCommands.EndDay)),
        new("projects.reserve-loan", typeof(ProjectCommands.ReserveLoan)),
        new("projects.lower-loan", typeof(ProjectCommands.LowerLoan)),
        new("projects.release-loan", typeof(ProjectCommands.ReleaseLoan)),
        new("projects.note-loan-standing", typeof(ProjectCommands.NoteLoanStanding)),
        new("projects.created", typeof(ProjectEvents.ProjectCreated)),
        new("projects.updated", typeof(ProjectEvents.ProjectUpdated)),
        new("projects.params-modified", typeof(ProjectEvents.ProjectParamsModified)),
        new("projects.funding-added", typeof(ProjectEvents.FundingAdded)),
        new("projects.funding-status-changed", typeof(ProjectEvents.FundingStatusChanged)),
        new("projects.funding-change-begun", typeof(ProjectEvents.FundingChangeBegun)),
        new("projects.funding-change-failed", typeof(ProjectEvents.FundingChangeFailed)),
        new("projects.activated", typeof(ProjectEvents.ProjectActivated)),
        new("projects.deactivated", typeof(ProjectEvents.ProjectDeactivated)),
        new("projects.closing-begun", typeof(ProjectEvents.ClosingBegun)),
        new("projects.closing-failed", typeof(ProjectEvents.ClosingFailed)),
        new("projects.closed", typeof(ProjectEvents.ProjectClosed)),
        new("projects.loan-reserved", typeof(ProjectEvents.LoanReserved)),
        new("projects.loan-lowered", typeof(ProjectEvents.LoanLowered)),
        new("projects.loan-released", typeof(ProjectEvents.LoanReleased)),
        new("projects.loan-standing-changed", typeof(ProjectEvents.LoanStandingChanged)),
        new("projects.loan-terms", typeof(ProjectReplies.LoanReserved)),
        new("projects.get", typeof(ProjectQueries.GetProject)),
        new("projects.view", typeof(ProjectView)),
        new("projects.get-loans-of", typeof(ProjectQueries.GetLoansOf)),
        new("projects.loans-of", typeof(SubjectLoansView)),
        new("projects.get-source-author", typeof(ProjectQueries.GetSourceAuthor)),
        new("projects.source-author", typeof(SourceAuthor)),
    ];
}
