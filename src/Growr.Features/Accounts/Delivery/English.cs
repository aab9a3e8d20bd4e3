namespace Growr.Features.Accounts.Delivery;

internal sealed class English : Language
{
    public override string Invited(string code) => $" invites you. Register with this number and code {code} within 7 days. Never share the code or your PIN.";
    public override string Taken => " invites you, but this number has an account with somebody else here. Give them another number, or end that account first.";
    public override string Agreement(string amount, string project, string code) => $" would apply for {amount} of {project} in your name. Only if you agree, say code {code}. It ends in 10 minutes.";
    public override string CashPaid(string amount, string code) => $": code {code} confirms that you PAID {amount} in cash. Tell it to the agent only if the amount is right.";
    public override string CashReceived(string amount, string code) => $": code {code} confirms that you RECEIVED {amount} in cash. Tell it only when you have counted the money.";
    public override string Service(string item, string code) => $": code {code} confirms you RECEIVED {item}. Use it only if true.";
    public override string Credential(string code) => $": code {code} takes a credential into your wallet. Enter it there only. Do not share it, not even with your agent.";
    public override string NewPin(string code) => $": your code for a new PIN is {code}. Valid 10 minutes. Do not share it, not even with your agent.";
    public override string NewNumber(string code) => $": code {code} makes this your number here. Valid 10 minutes. Tell it to the admin only if you asked for the change.";
    public override string FormerNumber => ": another number is about to take the place of this one in your account. If you did not ask for it, call us now.";
    public override string SignIn(string code) => $": your code to sign in is {code}. Valid 10 minutes. Do not share it, not even with your agent.";
    public override string Paused => ": your access is paused. Payments are still possible. Call your agent.";

    public override Letter InvitedMail(string organization, string person, string code) => new($"{organization} invites you", $"""
        Hello {person},

        {organization} invites you to Growr. Register with this address and the code {code} within 7 days.

        The code is for you alone: whoever has it can register in your name.
        """);

    public override Letter TakenMail(string organization, string person) => new($"{organization} invites you", $"""
        Hello {person},

        {organization} invites you to Growr. This address has an account there already, with somebody else. Nobody was told so.

        Give {organization} another address, or end the account you have and ask for a new invitation.
        """);

    public override Letter NewPasswordMail(string code) => new("A new password for Growr", $"""
        Somebody asked for a new password for your account with Growr. If it was you, choose one within a day with the code {code}.

        If it was not you, do nothing: your password stays as it is. Show the code to nobody.
        """);

    public override Letter NewAddressMail(string organization, string code) => new("Your new address for Growr", $"""
        {organization} is about to make this the address of your account with Growr. If you asked for it, tell {organization} the code {code} within 10 minutes.

        If you did not, do nothing, and show the code to nobody.
        """);

    public override Letter FormerAddressMail(string organization) => new("Another address for your account with Growr", $"""
        {organization} is about to replace this address of your account with Growr by another one.

        If you did not ask for it, tell {organization} now.
        """);

    public override Letter Mail(Notice notice, string organization) => notice switch
    {
        Notice.InvitationRequested => new("An investor asks to be invited", "An investor asks to be invited to one of your projects. Sign in to answer."),
        Notice.InvitedToInvest => new($"{organization} invites you to invest", $"{organization} invites you to invest in a project. Sign in to look at it, and to accept or decline within 30 days."),
        Notice.ContractSigned => new("An investor signed a contract", "An investor signed the contract for one of your projects. Sign in to sign it, too."),
        Notice.AdminMoved => new("An admin has another address", $"An admin of {organization} signs in with another address from now on. If you do not know why, sign in: the audit log says who changed it."),
        Notice.AdminInvited => new("A new admin was invited",
            $"A new admin of {organization} was invited. If you do not know why, sign in: the audit log says who"
            + " did it. Confirm the account only after you have spoken to that person."),
        Notice.AdminReset => new("An admin's authenticator was reset",
            $"The authenticator of an admin of {organization} was reset. If you do not know why, sign in: the "
            + "audit log says who did it. Confirm the account only after you have spoken to that admin."),
        _ => throw NoMail(notice),
    };
}
