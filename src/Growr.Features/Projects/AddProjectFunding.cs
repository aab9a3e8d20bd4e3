using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Projects;

/// <summary>Adds a source of capital to a project.</summary>
/// <param name="Key">Key of the project.</param>
/// <param name="Source">A source through which capital comes to a project.</param>
[Needs(Act.ManageProjects), OnRepeat(Repeat.RunAgain)]
internal sealed record AddProjectFunding(ProjectKey Key, FundingSource Source) : Command<ProjectShown>
{
    protected override async Task<ProjectShown> RunAsync(Call call)
    {
        // Contracts print the terms, which can name an account too.
        if (Source is not { Bank: null, FundingAddress: null, RepaymentAddress: null, ArbiterKey: null, Terms: "" })
            await call.RequireNoResetAsync();
        if (Source.Tranche == Tranche.Senior && GivenFields?["source"] is { } given)
            Input.Required(given["interestRate"]?.ToString(), "source.interestRate");
        Input.Plain(Source.Bank?.Name, "source.bank.name");
        Input.Plain(Source.Bank?.Account, "source.bank.account");
        foreach (var (field, problem) in FundingPlace.FaultsOf(Source))
            throw RefusedError.Invalid($"source.{field}", problem);
        if (Source.NetworkName != FundingNetwork.Bank && call.Node.IsSandbox(call.Tenant))
            throw RefusedError.Invalid("source.networkName",
                $"{Source.NetworkName.ToString().ToUpperInvariant()} would "
                + $"take real money, and a sandbox has none. Name BANK; what comes in is entered by hand.");
        AddressChecksum.Require(Source, Source.FundingAddress, "source.fundingAddress");
        await call.Get<IWatchedSources>().CheckAsync(call.Tenant, Key, Source);
        foreach (var guard in call.All<ISourceGuard>())
            await guard.CheckAsync(call.Tenant, Source);
        var project = await call.Get<FundingAddresses>().AddAsync(ProjectGateway.IdOf(call.Tenant, Key), Source, () =>
            call.ChangeAsync(Key, id => new ProjectCommands.AddProjectFunding(id, call.Command, call.User, Source)));
        await call.Get<IWatchedSources>().WatchAsync(call, Key);
        return project;
    }
}
