using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Host.Tests.Features.Loans;

namespace Growr.Host.Tests.Web.Portals.Lending;

internal static class HouseBrowsers
{
    /// <summary>Signs in somebody whom a test drives through the gate.</summary>
    public static async Task<PageClient> BrowserAsync(this LendingHouse house, Caller person)
    {
        var logins = house.Gate.Get<Logins>();
        var session = (await logins.BeginAsync(person.User, Proof.Registration, Attempt.New())).Shown();
        return PageClient.Of(new(house.Public.Endpoint, session.AccessToken, session.RefreshToken));
    }
}
