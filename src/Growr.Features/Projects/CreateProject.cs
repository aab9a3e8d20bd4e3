using System.Text.Json.Nodes;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Features.Projects;

/// <summary>Creates a project in status DRAFT.</summary>
[Needs(Act.ManageProjects), OnRepeat(Repeat.RunAgain)]
internal sealed record CreateProject(ProjectOffer Offer) : Command<ProjectShown>
{
    protected override Task<ProjectShown> RunAsync(Call call)
    {
        Input.Plain(Offer.Name, "offer.name");
        Input.Plain(Offer.Impact?.Sector, "offer.impact.sector");
        Input.Plain(Offer.Impact?.Region, "offer.impact.region");
        return call.ChangeAsync(
            new ProjectKey(call.NewId("project")),
            id => new ProjectCommands.CreateProject(id, call.Command, call.User, Offer));
    }

    /// <summary>Where nothing was said about rounding, amounts are what people can pay in cash.</summary>
    internal override UseCase WithDefaults(JsonObject given)
    {
        if (given["offer"]!["loanTerms"]?["currencyMultiple"] is not null
            || Offer.LoanTerms is not { InstalmentMultiple: null, ContractInstalment: null })
            return this;
        var terms = Offer.LoanTerms with { CurrencyMultiple = CashUnit.Of(Offer.Amount.Currency) };
        return new CreateProject(Offer with { LoanTerms = terms });
    }
}
