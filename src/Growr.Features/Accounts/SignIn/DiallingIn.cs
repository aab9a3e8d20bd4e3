using System.Collections.Immutable;
using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>What is known of somebody who dials, before any PIN.</summary>
[Anyone, ForDiallers]
internal sealed record GreetDialler(ActorId Id) : Query<Greeting>
{
    protected override Task<Greeting> RunAsync(Call call) => call.Get<DialIns>().GreetAsync(Id);
}

/// <summary>Those among the accounts of one number that a PIN opens. No organization's log notes this.</summary>
[Anyone, TakesSecret, ForDiallers]
internal sealed record MatchPin(ImmutableArray<ActorId> Accounts, string Pin) : Query<List<DialledIn>>
{
    protected override async Task<List<DialledIn>> RunAsync(Call call) =>
        (await call.Get<DialIns>().MatchAsync(Accounts, Input.Pin(Pin))).OrThrow();
}

/// <summary>The one among the accounts of a number that a code was made for.</summary>
[Anyone, TakesSecret, ForDiallers]
internal sealed record MatchCode(ImmutableArray<ActorId> Accounts, string Otp) : Query<ActorId>
{
    protected override async Task<ActorId> RunAsync(Call call) =>
        new((await call.Get<DialIns>().ProveCodeAsync(Accounts, Input.Code(Otp))).OrThrow().Row.Id);
}

/// <summary>Signs somebody in for one dialogue, by their PIN or by the stamp from <see cref="MatchPin"/>.</summary>
[TakesSecret, ForDiallers, Undated]
internal sealed record LoginByUssd(ActorId Id, string? Pin, string? Stamp = null) : WayIn<DialledIn>
{
    protected override async Task<DialledIn> RunAsync(Call call)
    {
        var dialIns = call.Get<DialIns>();
        return await dialIns.SignInAsync(Pin is null
            ? (await dialIns.MatchedAsync(Id, Stamp!)).OrThrow()
            : (await dialIns.MatchAsync([Id], Input.Pin(Pin))).OrThrow()[0]);
    }
}

/// <summary>Takes the code of an invitation, or one for a new PIN.</summary>
[TakesSecret, ForDiallers]
internal sealed record ProveCodeByUssd(ActorId Id, string Otp) : WayIn<ProvenCode>
{
    protected override async Task<ProvenCode> RunAsync(Call call) =>
        (await call.Get<DialIns>().ProveCodeAsync([Id], Input.Code(Otp))).OrThrow();
}

/// <summary>A PIN that is good enough, as it would be stored.</summary>
[Anyone, TakesSecret, ForDiallers]
internal sealed record HashNewPin(ActorId Id, string Pin) : Query<string>
{
    protected override Task<string> RunAsync(Call call) => SecretRules.PinFault(Input.NewPin(Pin)) is { } fault
        ? throw new RefusedError(fault)
        : call.Get<DialIns>().HashAsync(Id, Input.NewPin(Pin));
}

/// <summary>Whether a PIN is the one that <see cref="HashNewPin"/> was given.</summary>
[Anyone, TakesSecret, ForDiallers]
internal sealed record IsSamePin(ActorId Id, string Pin, string Hash) : Query<bool>
{
    protected override Task<bool> RunAsync(Call call) => call.Get<DialIns>().IsSameAsync(Id, Input.NewPin(Pin), Hash);
}

/// <summary>Stores a new PIN: of somebody with a code, who so registers, or of the caller.</summary>
[Named("setPinByUssd"), ForDiallers]
internal sealed record ChoosePin(string Hash, ProvenCode? Code) : WayIn<DialledIn>
{
    protected override async Task<DialledIn> RunAsync(Call call)
    {
        if (Code is null)
            Gate.ScopeOf(call.Caller, Access.OwnAccount);
        else if (Code.Step == UserStep.Register && call.Node.IsSuspended(new(Code.Row.TenantId)))
            throw new RefusedError(Suspension.Refusal);
        var chosen = await call.EndingSessionsAsync(
            await call.Get<DialIns>().ChooseAsync(Code is null ? call.User : new(Code.Row.Id), Hash, Code));
        return chosen.User.Type == UserType.Borrower && Code?.Step == UserStep.Register
            ? chosen with { User = await call.Get<Borrowers>().BeginAsync(chosen.User) }
            : chosen;
    }
}

/// <summary>Asks the caller for their PIN again, before they bind themselves.</summary>
[OwnAccount, TakesSecret, ForDiallers]
internal sealed record ProvePin(string Pin) : Query<User>
{
    protected override async Task<User> RunAsync(Call call) =>
        (await call.Get<Logins>().ProveAsync(call.User, Input.Pin(Pin))).OrThrow();
}
