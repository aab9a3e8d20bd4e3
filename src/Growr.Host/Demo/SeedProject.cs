using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Projects;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Projects;
using Growr.Web.Portals.Office;

namespace Growr.Host.Demo;

/// <summary>
/// The second project of a served demo. It asks only for a membership, which the office issues and the node keeps, and
/// an admin decides on each application.
/// </summary>
internal sealed class SeedProject(Stage stage, Visits visits)
{
    public Visits Visits => visits;

    /// <summary>Opens it with the cooperative's own capital, and a little dearer than another project.</summary>
    public static async Task<SeedProject> OpenAsync(Stage stage, ProjectKey like, int capital)
    {
        var model = (await stage.AskAsync(stage.Admin, new GetProject(like)))!.Offer;
        var seeds = await OpenAsync(stage, capital, "RF18 AHERO 2", ForMembers(model) with
        {
            Name = "Seeds and fertilizer",
            Description = "For the next planting, for every member of the cooperative.",
            LoanTerms = model.LoanTerms with { InterestRate = RateE4.FromPercent(20) },
            Impact = model.Impact! with { Sector = "Crops" },
        });
        await stage.DoAsync(stage.Admin, new SetVCOffer(Membership, IsOpen: true));
        return seeds;
    }

    /// <summary>Opens a private project like this one for large loans, each of which needs a guarantor and
    /// a proof of income.</summary>
    public async Task<SeedProject> OpenGuaranteedAsync() => await OpenAsync(stage, 160_000, "RF18 AHERO 3",
        (await stage.AskAsync(stage.Admin, new GetProject(visits.Project)))!.Offer with
        {
            Name = "Water pumps",
            Description = "A solar pump and pipes. Another member guarantees a quarter of the loan.",
            IsPublic = false,
            IsOpenToNewcomers = false,
            LoanMinAmount = Shillings.Of(30_000),
            LoanMaxAmount = Shillings.Of(80_000),
            Security = new(Guarantors: 1, Cover: RateE4.FromPercent(25)),
            DecisionDays = 14,
            EligibilityCriteria = CriteriaForm.Asking(Membership, CriteriaForm.Income),
        });

    /// <summary>An offer with the criteria and the approval of such a project.</summary>
    public static ProjectOffer ForMembers(ProjectOffer offer) =>
        offer with { ApprovalMode = ApprovalMode.Manual, EligibilityCriteria = CriteriaForm.Asking(Membership) };

    /// <summary>The office issues the credential that the project asks for.</summary>
    public async Task AdmitAsync(Caller member) => await stage.DoAsync(stage.Admin, new IssueVC(new()
    {
        Category = Membership,
        BorrowerId = member.User,
        Claims = new JsonObject
        {
            ["organization_did"] = stage.Node.Verifiers.SignerOf(stage.Tenant).Did(),
            ["role"] = "MEMBER",
            ["member_since"] = "2024-03-11",
            ["standing"] = "GOOD",
        },
    }));

    /// <summary>A member gets a fresh credential and applies with it.</summary>
    public async Task<Borrowed> ApplyAsync(Caller member, Money amount, int duration)
    {
        await AdmitAsync(member);
        return await visits.ApplyAsync(member, amount, duration);
    }

    /// <summary>A member applies, and the admin approves.</summary>
    public async Task<Borrowed> LendAsync(Caller member, Money amount, int duration)
    {
        var loan = await ApplyAsync(member, amount, duration);
        await stage.DoAsync(stage.Admin, new ApproveLoan(loan.Key));
        return loan;
    }

    private static async Task<SeedProject> OpenAsync(Stage stage, int capital, string proof, ProjectOffer offer)
    {
        var key = (await stage.DoAsync(stage.Admin, new CreateProject(offer with { StartDate = stage.Today }))).Key;
        await stage.DoAsync(stage.Admin, new AddProjectFunding(key, OwnSource.For(offer)));
        await stage.DoAsync(stage.Admin, new ActivateProject(key));
        await stage.DoAsync(stage.Admin, new Fund(key,
            new() { SourceId = OwnSource.Id, Amount = Shillings.Of(capital), Proof = proof, ValueDate = stage.Today }));
        return new SeedProject(stage, new Visits(stage, key));
    }

    private const string Membership = "community-membership";
}
