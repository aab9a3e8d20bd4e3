using System.Text.Json.Nodes;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Features.Projects;

/// <summary>Creates a project in status DRAFT.</summary>
[Needs(Act.ManageProjects), OnRepeat(Repeat.RunAgain)]
internal sealed record CreateProject(ProjectOffer Offer) : Command<ProjectShown>
{
    protected override async Task<ProjectShown> RunAsync(Call call)
    {
        Input.Plain(Offer.Name, "offer.name");
        Input.Plain(Offer.Impact?.Sector, "offer.impact.sector");
        Input.Plain(Offer.Impact?.Region, "offer.impact.region");
        var key = new ProjectKey(call.NewId("project"));
        await ProjectAccess.RequireCostFitsAsync(call, key, Offer);
        return await call.ChangeAsync(key, id => new ProjectCommands.CreateProject(id, call.Command, call.User, Offer));
    }

    internal override UseCase WithDefaults(JsonObject given) =>
        this with { Offer = Offer.WithDefaults(given["offer"]!.AsObject()) };
}
