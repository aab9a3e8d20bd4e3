using Growr.Features.Accounts;

namespace Growr.Web.Portals;

/// <summary>The invented people of the demo, whom a visitor becomes with one click.</summary>
/// <param name="People">Who they are.</param>
/// <param name="Pin">Of those with a phone, for signing.</param>
/// <param name="Password">Of the others.</param>
/// <param name="SignInAsync">Begins a session for one of them.</param>
internal sealed record ReadyAccounts(
    IReadOnlyList<User> People, string Pin, string Password, Func<User, Task<SignedInView>> SignInAsync)
{
    public override string ToString() => "accounts of the demo";
}
