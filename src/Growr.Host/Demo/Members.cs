using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;

namespace Growr.Host.Demo;

/// <summary>The people of the demo's cooperative whom visitors can become.</summary>
/// <param name="Admin">Does the office's work.</param>
/// <param name="Treasurer">The second admin.</param>
/// <param name="Auditor">Also sits on the credit committee.</param>
/// <param name="Regular">A member who always has a loan.</param>
/// <param name="Newcomer">A member who has never had one.</param>
internal sealed record Members(User Admin, User Treasurer, User Auditor, Caller Regular, Caller Newcomer)
{
    public static async Task<Members> JoinAsync(Stage stage, Staff staff, string regular)
    {
        var (admin, treasurer) = await staff.HireAdminsAsync("Grace Atieno", "David Ouko");
        return new(admin, treasurer, await staff.JoinAsync("Miriam Wairimu", UserType.Auditor),
            await stage.RegisterAsync(regular), await stage.RegisterAsync("Juma Omondi"));
    }

    /// <summary>Their accounts and the agent's, in the order in which visitors are offered them.</summary>
    public async Task<List<User>> AccountsAsync(Stage stage) =>
    [
        Admin, Treasurer, await stage.AccountAsync(stage.Agent), await stage.AccountAsync(Regular),
        await stage.AccountAsync(Newcomer), Auditor,
    ];
}
