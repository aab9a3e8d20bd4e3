using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Microsoft.AspNetCore.Components;

namespace Growr.Web.Portals.Office.Lending;

/// <summary>A part of a loan's page. <see cref="ChangeForms"/> and <see cref="PaymentForms"/> take its forms.</summary>
public abstract class LoanPart : LoadingPart
{
    [Parameter, EditorRequired] public LoanView Loan { get; set; } = null!;

    /// <summary>True for admins, unless the organization is suspended.</summary>
    internal bool MayDecide => Visit.May(Act.MoveLoans) && !Visit.Caller.IsSuspended;

    internal Currency Currency => Loan.ContractAmount.Currency;

    internal async Task<string> NameOfAsync(ActorId staff) =>
        await Visit.AskAsync(new GetUser(staff)) is { Name: not "" } person ? person.Name : T["Name erased"];
}
