using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Node.Running;

namespace Growr.Host.Demo;

/// <summary>Lets the visitors of a served demo in, and keeps them in.</summary>
internal static class GuestSessions
{
    /// <summary>Gives authenticators to those who need one, because their sessions are not renewed without it.
    /// </summary>
    public static async Task PrepareAsync(Gate gate, IEnumerable<User> people)
    {
        var factors = gate.Get<SecondFactors>();
        // A person whom a visitor invites has a real app, which does not follow the story's calendar.
        factors.AppClock = TimeProvider.System;
        foreach (var person in people.Where(one => UserLifecycle.NeedsSecondFactor(one.Type)))
        {
            if (await factors.HasAsync(person.Id))
                continue;
            var app = (await factors.BeginAsync(person.Id, code: null, new(Ids.NewRandom()))).OrThrow();
            var code = Totp.Code(Totp.Secret(app.Secret), Totp.StepAt(factors.AppClock.GetUtcNow()));
            (await factors.ConfirmAsync(person.Id, code)).OrThrow();
        }
    }

    public static async Task<SignedInView> BeginAsync(Gate gate, User person)
    {
        // Another visitor may have taken the authenticator away.
        await PrepareAsync(gate, [person]);
        return (await gate.Get<Logins>().BeginAsync(person.Id, Proof.SecondFactor, Attempt.New())).Shown();
    }
}
