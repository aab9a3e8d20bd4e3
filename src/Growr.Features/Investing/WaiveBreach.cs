using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Funding;

namespace Growr.Features.Investing;

/// <summary>
/// Lets a project go on lending although it breaks its senior terms. It takes effect while the holders of more than
/// half of the senior principal have done so. It moves no due day, and cannot be taken back.
/// </summary>
/// <param name="IntentId">ID of the intent.</param>
/// <param name="Until">The last day of the waiver, at most 90 days from today.</param>
/// <param name="Password">Your password, if your account has one.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record WaiveBreach(IntentId IntentId, DateOnly Until, string? Password = null) : Command<ProjectHealth>
{
    protected override async Task<ProjectHealth> RunAsync(Call call)
    {
        call.Needs(Scope.Own);
        var (id, intent) = await call.Get<IntentDesk>().IntentAsync(call, IntentId);
        var (node, lender) = (call.Node, id.Tenant);
        if (await node.Funding.Find(lender, intent.ProjectKey) is not { Senior: { } before })
            throw new RefusedError(SeniorRules.NoTerms);
        // A guest has signed the call with their key.
        if (!call.Caller.IsGuest && await call.Get<Profiles>().HasSecretAsync(call.User))
            (await call.Get<Logins>().ProveAsync(call.User, Input.Required(Password, "password"))).OrThrow();
        (await node.Funding.Send(new SeniorCommands.WaiveBreach(
            FundingGateway.IdOf(lender, intent.ProjectKey), call.Command, call.User, IntentId.Value, Until))).OrThrow();
        var account = (await node.Funding.Find(lender, intent.ProjectKey))!;
        if (account.Senior!.State != before.State)
            await call.Get<HealthLetters>().TellAsync(lender, account);
        return await ProjectHealth.OfAsync(node, lender, account, IntentId);
    }
}
