using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Tenancy;

/// <summary>
/// Sets up a new node for one person: it creates an organization, and registers its first admin, who can also open the
/// operator's pages. That person counts once in approvals, as after `declareOperator`. In the API the account is an
/// admin's; for a separate operator, use `registerOperator` instead.
/// </summary>
/// <param name="SetupCode">The code that `growr run` prints while the node has no operator.</param>
/// <param name="Name">Name of the person, 1 to 120 characters.</param>
/// <param name="Email">E-mail address with which the person signs in.</param>
/// <param name="Password">A new password of at least 12 characters.</param>
/// <param name="Organization">The organization. Its language is also that of messages to the person.</param>
[TakesSecret]
internal sealed record SetUpNode(
    string SetupCode, string Name, string Email, string Password, NewOrganization Organization) : WayIn<SignedInView>
{
    protected override async Task<SignedInView> RunAsync(Call call)
    {
        if (!call.Get<SetupCode>().IsRight(SetupCode))
            throw new RefusedError(Codes.OtpInvalid, "That code is wrong or has already been used.");
        var (name, email, operators) = (NewMember.Checked(Name), Input.Email(Email), call.Get<Operators>());
        if (SecretRules.PasswordFault(Password, email.Value) is { } weak)
            throw new RefusedError(weak);
        // After a crash between the two steps, the same name finds the organization again.
        var wanted = (Organization with { ApprovalPolicy = Organization.ApprovalPolicy ?? ApprovalPolicy.Sole }).With(
            new(call.Get<AccountKeys>().MadeBy($"organization {Organization.Name}", ActorId.System, First)));
        await call.Get<FoundingTurn>().WaitAsync();
        try
        {
            if (!await operators.AnyAsync())
                await FoundAsync(call, wanted, email);
            var admin = await operators.RegisterFirstAsync(
                name, email, Password, Organization.Locale, call.Attempt, wanted.Id);
            return await call.EnterAsync(admin.OrThrow());
        }
        finally
        {
            call.Get<FoundingTurn>().Release();
        }
    }

    private static async Task FoundAsync(Call call, Organization wanted, Contact email)
    {
        if (await call.Get<Invitations>().IsTakenAsync(email, ActorId.System, First))
            throw new RefusedError(Codes.Duplicate, "Another account already uses this e-mail address.", "email");
        await CreateOrganization.MakeAsync(call, wanted, First);
    }

    private static readonly CommandId First = new("setup");
}
