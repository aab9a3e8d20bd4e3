using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Projects;

[JsonSerializable(typeof(ProjectCommands.CreateProject))]
[JsonSerializable(typeof(ProjectCommands.UpdateProject))]
[JsonSerializable(typeof(ProjectCommands.ModifyProjectParams))]
[JsonSerializable(typeof(ProjectCommands.AddProjectFunding))]
[JsonSerializable(typeof(ProjectCommands.SetFundingStatus))]
[JsonSerializable(typeof(ProjectCommands.ActivateProject))]
[JsonSerializable(typeof(ProjectCommands.DeactivateProject))]
[JsonSerializable(typeof(ProjectCommands.CloseProject))]
[JsonSerializable(typeof(ProjectCommands.EndDay))]
[JsonSerializable(typeof(ProjectCommands.ReserveLoan))]
[JsonSerializable(typeof(ProjectCommands.ReleaseLoan))]
[JsonSerializable(typeof(ProjectCommands.NoteLoanStanding))]
[JsonSerializable(typeof(ProjectEvents.ProjectCreated))]
[JsonSerializable(typeof(ProjectEvents.ProjectUpdated))]
[JsonSerializable(typeof(ProjectEvents.ProjectParamsModified))]
[JsonSerializable(typeof(ProjectEvents.FundingAdded))]
[JsonSerializable(typeof(ProjectEvents.FundingStatusChanged))]
[JsonSerializable(typeof(ProjectEvents.FundingChangeBegun))]
[JsonSerializable(typeof(ProjectEvents.FundingChangeFailed))]
[JsonSerializable(typeof(ProjectEvents.ProjectActivated))]
[JsonSerializable(typeof(ProjectEvents.ProjectDeactivated))]
[JsonSerializable(typeof(ProjectEvents.ClosingBegun))]
[JsonSerializable(typeof(ProjectEvents.ClosingFailed))]
[JsonSerializable(typeof(ProjectEvents.ProjectClosed))]
[JsonSerializable(typeof(ProjectEvents.LoanReserved), TypeInfoPropertyName = "LoanReservedEvent")]
[JsonSerializable(typeof(ProjectEvents.LoanReleased))]
[JsonSerializable(typeof(ProjectEvents.LoanStandingChanged))]
[JsonSerializable(typeof(ProjectReplies.LoanReserved), TypeInfoPropertyName = "LoanReservedReply")]
[JsonSerializable(typeof(ProjectQueries.GetProject))]
[JsonSerializable(typeof(ProjectView))]
[JsonSerializable(typeof(ProjectQueries.GetLoansOf))]
[JsonSerializable(typeof(SubjectLoansView))]
internal sealed partial class ProjectJson : JsonSerializerContext;

/// <summary>What the room says, by its names on the wire and in the journal.</summary>
public static class ProjectWire
{
    private static readonly ProjectJson Json = new(WireTypes.JsonOptions());

    public static IEnumerable<WireType> Types =>
    [
        new("projects.create", typeof(ProjectCommands.CreateProject), Json),
        new("projects.update", typeof(ProjectCommands.UpdateProject), Json),
        new("projects.modify-params", typeof(ProjectCommands.ModifyProjectParams), Json),
        new("projects.add-funding", typeof(ProjectCommands.AddProjectFunding), Json),
        new("projects.set-funding-status", typeof(ProjectCommands.SetFundingStatus), Json),
        new("projects.activate", typeof(ProjectCommands.ActivateProject), Json),
        new("projects.deactivate", typeof(ProjectCommands.DeactivateProject), Json),
        new("projects.close", typeof(ProjectCommands.CloseProject), Json),
        new("projects.end-day", typeof(ProjectCommands.EndDay), Json),
        new("projects.reserve-loan", typeof(ProjectCommands.ReserveLoan), Json),
        new("projects.release-loan", typeof(ProjectCommands.ReleaseLoan), Json),
        new("projects.note-loan-standing", typeof(ProjectCommands.NoteLoanStanding), Json),
        new("projects.created", typeof(ProjectEvents.ProjectCreated), Json),
        new("projects.updated", typeof(ProjectEvents.ProjectUpdated), Json),
        new("projects.params-modified", typeof(ProjectEvents.ProjectParamsModified), Json),
        new("projects.funding-added", typeof(ProjectEvents.FundingAdded), Json),
        new("projects.funding-status-changed", typeof(ProjectEvents.FundingStatusChanged), Json),
        new("projects.funding-change-begun", typeof(ProjectEvents.FundingChangeBegun), Json),
        new("projects.funding-change-failed", typeof(ProjectEvents.FundingChangeFailed), Json),
        new("projects.activated", typeof(ProjectEvents.ProjectActivated), Json),
        new("projects.deactivated", typeof(ProjectEvents.ProjectDeactivated), Json),
        new("projects.closing-begun", typeof(ProjectEvents.ClosingBegun), Json),
        new("projects.closing-failed", typeof(ProjectEvents.ClosingFailed), Json),
        new("projects.closed", typeof(ProjectEvents.ProjectClosed), Json),
        new("projects.loan-reserved", typeof(ProjectEvents.LoanReserved), Json),
        new("projects.loan-released", typeof(ProjectEvents.LoanReleased), Json),
        new("projects.loan-standing-changed", typeof(ProjectEvents.LoanStandingChanged), Json),
        new("projects.loan-terms", typeof(ProjectReplies.LoanReserved), Json),
        new("projects.get", typeof(ProjectQueries.GetProject), Json),
        new("projects.view", typeof(ProjectView), Json),
        new("projects.get-loans-of", typeof(ProjectQueries.GetLoansOf), Json),
        new("projects.loans-of", typeof(SubjectLoansView), Json),
    ];
}
