using Growr.Actors.Tenancy;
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
    public Dictionary<TenantId, Organization> Organizations { get; init; } = [];

    /// <summary>The demo's other nodes, which have people of their own.</summary>
    public IReadOnlyList<DemoNeighbour> OtherNodes { get; init; } = [];

    /// <summary>Is called before each form, because a calendar that runs would soon expire what a guest has sent.
    /// </summary>
    public Func<Task>? StopCalendarAsync { get; init; }

    public override string ToString() => "accounts of the demo";
}

/// <summary>Another node of the demo.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Pages">Its first page.</param>
/// <param name="Host">The person whom a visitor from here becomes.</param>
/// <param name="IsFund">True if that person works for a fund.</param>
internal sealed record DemoNeighbour(string Name, Uri Pages, User Host, bool IsFund)
{
    /// <summary>A form may not lead to another node, so this link signs in.</summary>
    public string Entrance => $"{Pages}sign-in?as={Host.Id}";
}
