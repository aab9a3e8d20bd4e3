using System.Security.Cryptography;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Node.Running;

namespace Growr.Host.Demo;

/// <summary>Makes the accounts of people who sign in with an address.</summary>
/// <param name="stage">Whose admin invites them.</param>
/// <param name="password">They all have the same.</param>
internal sealed class Staff(Stage stage, string password)
{
    /// <summary>The stage's admin gets an account.</summary>
    public async Task<User> HireAdminAsync(string name)
    {
        var admin = await JoinAsync(name, UserType.OriginatorAdmin);
        stage.Admin = stage.Admin with { User = admin.Id };
        return admin;
    }

    /// <summary>The same, with a colleague for second approvals.</summary>
    public async Task<(User Admin, User Treasurer)> HireAdminsAsync(string admin, string treasurer)
    {
        var first = await HireAdminAsync(admin);
        var second = await JoinAsync(treasurer, UserType.OriginatorAdmin);
        stage.Treasurer = stage.Treasurer with { User = second.Id };
        return (first, second);
    }

    /// <summary>Somebody is invited and registers. The operator confirms that staff are separate people.</summary>
    public async Task<User> JoinAsync(string name, UserType type)
    {
        var email = NewAddress();
        var invited = await stage.DoAsync(stage.Admin,
            new AddMember(new() { Type = type, Name = name, Email = email }));
        var person = (await stage.DoAsync(Caller.Public, new RegisterInvited(email, invited.Otp!, password))).User;
        if (type is UserType.OriginatorAdmin or UserType.Auditor)
            (await stage.Get<AdminAccounts>().ConfirmAsync(person.Id, by: null, new($"confirm:{person.Id}"))).OrThrow();
        return person;
    }

    public static string NewPassword() => $"goats-{RandomNumberGenerator.GetString("abcdefghkmnpqrstuvwxyz", 12)}";

    public static string NewAddress() =>
        $"guest-{RandomNumberGenerator.GetHexString(8, lowercase: true)}@demo.example";
}
