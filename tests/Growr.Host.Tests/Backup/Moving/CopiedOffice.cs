using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Integrations;
using Growr.Features.Investing;
using Growr.Features.Projects;
using Growr.Features.Rails;
using Growr.Features.Timelines;
using Growr.Host.Tests.Simulation;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>An office with a loan, investors and a paybill beside a neighbour, and its copy.</summary>
public sealed class CopiedOffice : IAsyncLifetime
{
    public const string InvestorEmail = "ruth@funds.example", ProviderSecret = "secret-of-the-paybill";

    internal TestHost Host { get; } = new();

    internal MpesaStandIn Mpesa { get; } = new();

    internal Lender Lender { get; private set; } = null!;

    internal Lender Neighbour { get; private set; } = null!;

    internal Member Borrower { get; private set; } = null!;

    internal LoanKey Loan { get; private set; }

    internal IntentView Signed { get; private set; } = null!;

    internal IntentView Unsigned { get; private set; } = null!;

    /// <summary>A second contract of the investor who has signed the first.</summary>
    internal SignContract Accepted { get; private set; } = null!;

    internal static CommitmentForm Terms =>
        new() { Amount = Lender.Kes("9000"), SourceId = "fund", InvestorAddress = "0110 77" };

    internal TestCopy Copy { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        await Mpesa.StartAsync();
        var gate = await Host.StartAsync();
        Neighbour = await Lender.FoundAsync(gate, number: 1);
        Lender = await Lender.FoundAsync(gate, hasProject: false);
        Lender.Project = await Lender.ProjectAsync("Dairy goats", isPublic: true);
        Borrower = await Lender.BorrowerAsync();
        await Neighbour.LendAsync(await Neighbour.BorrowerAsync());
        Loan = await Lender.LendAsync(Borrower);
        await Lender.DoAsync(new AddNote(Borrower.Id, "Sells milk."));
        await Lender.DoAsync(new RotateIssuerKey());
        await Lender.DoAsync(new LoginByPhone(Borrower.Phone, Lender.Pin), Caller.Public);
        await ConnectAsync(Lender);
        await InvestAsync();
        var admin = await Lender.AdminAsync(Lender.Admin);
        await Lender.DoAsync(new CreateApiKey("Reports", [default(ApiRight)], Host.Node.Now.AddDays(9)), admin);
        await Host.Node.IdleAsync();
        Copy = TestMove.Copy(Host.Place, Lender.Tenant, Host.Clock);
    }

    internal Task<RailView> ConnectAsync(Lender lender) =>
        lender.ConnectAsync(new ConnectRail("MPESA", $"{Mpesa.Url}/{lender.Tenant}",
        [
            new("shortCode", "600555"), new("consumerKey", "key"), new("consumerSecret", ProviderSecret),
            new("initiatorName", "clerk"), new("securityCredential", "credential"),
        ]));

    public async ValueTask DisposeAsync()
    {
        await Host.DisposeAsync();
        await Mpesa.DisposeAsync();
    }

    private async Task InvestAsync()
    {
        await Lender.DoAsync(new AddProjectFunding(Lender.Project, CapitalMoves.Source("fund", Tranche.Junior)));
        Unsigned = (await Lender.DoAsync(new InviteInvestor(Lender.Project, Email: "tom@funds.example", Name: "Tom")))
            .Intent;
        var invited = await Lender.DoAsync(new InviteInvestor(Lender.Project, Email: InvestorEmail, Name: "Ruth"));
        await Lender.DoAsync(new RegisterInvited(InvestorEmail, invited.Otp!, Office.Password), Caller.Public);
        Signed = invited.Intent;
        var investor = new Caller(Role.Investor, Signed.InvestorId, MembershipRules.Node, "test");
        var contract = await Lender.DoAsync(new AcceptInvitation(Signed.Id, Terms), investor);
        await Lender.DoAsync(new SignContract(Signed.Id, contract.Hash, Office.Password), investor);

        var project = await Lender.ProjectAsync("Bees");
        await Lender.DoAsync(new AddProjectFunding(project, CapitalMoves.Source("fund", Tranche.Junior)));
        var second = (await Lender.DoAsync(new InviteInvestor(project, Signed.InvestorId))).Intent.Id;
        var offered = await Lender.DoAsync(new AcceptInvitation(second, Terms), investor);
        Accepted = new(second, offered.Hash, Office.Password);
    }
}
