namespace Growr.Features.Accounts.Delivery;

internal sealed class French : Language
{
    public override string Invited(string code) => $" vous invite. Inscrivez-vous avec ce numero et le code {code} sous 7 jours. Ne donnez a personne ce code ni votre PIN.";
    public override string Taken => " vous invite, mais ce numero a deja un compte aupres d'un autre. Donnez un autre numero, ou fermez d'abord ce compte.";
    public override string Agreement(string amount, string project, string code) => $" demande {amount} de {project} en votre nom. Seulement si vous acceptez, dites le code {code}. Valable 10 min.";
    public override string CashPaid(string amount, string code) => $": le code {code} confirme que vous avez PAYE {amount} en especes. Dites-le a l'agent seulement si le montant est juste.";
    public override string CashReceived(string amount, string code) => $": le code {code} confirme que vous avez RECU {amount} en especes. Dites-le seulement apres avoir compte l'argent.";
    public override string Service(string item, string code) => $": le code {code} confirme que vous avez RECU {item}. Utilisez-le seulement si c'est vrai.";
    public override string Credential(string code) => $": le code {code} met une attestation dans votre portefeuille. Entrez-le la seulement. Ne le donnez a personne, pas meme a votre agent.";
    public override string NewPin(string code) => $": votre code pour un nouveau PIN est {code}. Valable 10 minutes. Ne le donnez a personne, pas meme a votre agent.";
    public override string NewNumber(string code) => $": le code {code} fait de ce numero le votre ici. Valable 10 minutes. Dites-le a l'admin seulement si vous avez demande ce changement.";
    public override string FormerNumber => ": un autre numero va remplacer celui-ci dans votre compte. Si vous ne l'avez pas demande, appelez-nous tout de suite.";
    public override string SignIn(string code) => $": votre code de connexion est {code}. Valable 10 minutes. Ne le donnez a personne, pas meme a votre agent.";
    public override string Paused => ": votre acces est suspendu. Vous pouvez toujours payer. Appelez votre agent.";

    public override Letter InvitedMail(string organization, string person, string code) => new($"{organization} vous invite", $"""
        Bonjour {person},

        {organization} vous invite sur Growr. Inscrivez-vous avec cette adresse et le code {code} sous 7 jours.

        Ce code n'est que pour vous : quiconque l'a peut s'inscrire en votre nom.
        """);

    public override Letter TakenMail(string organization, string person) => new($"{organization} vous invite", $"""
        Bonjour {person},

        {organization} vous invite sur Growr. Cette adresse y a déjà un compte, auprès de quelqu'un d'autre. Personne n'en a été informé.

        Donnez une autre adresse à {organization}, ou fermez le compte que vous avez et demandez une nouvelle invitation.
        """);

    public override Letter NewPasswordMail(string code) => new("Un nouveau mot de passe pour Growr", $"""
        Quelqu'un a demandé un nouveau mot de passe pour votre compte Growr. Si c'était vous, choisissez-en un d'ici un jour avec le code {code}.

        Si ce n'était pas vous, ne faites rien : votre mot de passe reste le même. Ne montrez le code à personne.
        """);

    public override Letter NewAddressMail(string organization, string code) => new("Votre nouvelle adresse pour Growr", $"""
        {organization} va faire de cette adresse celle de votre compte Growr. Si vous l'avez demandé, donnez à {organization} le code {code} sous 10 minutes.

        Sinon, ne faites rien et ne montrez le code à personne.
        """);

    public override Letter FormerAddressMail(string organization) => new("Une autre adresse pour votre compte Growr", $"""
        {organization} va remplacer cette adresse de votre compte Growr par une autre.

        Si vous ne l'avez pas demandé, dites-le tout de suite à {organization}.
        """);

    public override Letter Mail(Notice notice, string organization) => notice switch
    {
        Notice.InvitationRequested => new("Un investisseur demande une invitation", "Un investisseur demande à être invité à l'un de vos projets. Connectez-vous pour répondre."),
        Notice.InvitedToInvest => new($"{organization} vous invite à investir", $"{organization} vous invite à investir dans un projet. Connectez-vous pour le voir, et pour accepter ou refuser sous 30 jours."),
        Notice.ContractSigned => new("Un investisseur a signé un contrat", "Un investisseur a signé le contrat de l'un de vos projets. Connectez-vous pour le signer aussi."),
        Notice.AdminMoved => new("Un admin a une autre adresse", $"Un admin de {organization} se connecte désormais avec une autre adresse. Si vous ne savez pas pourquoi, connectez-vous : le journal d'audit dit qui l'a changée."),
        Notice.AdminInvited => new("Un nouvel admin a été invité",
            $"Un nouvel admin de {organization} a été invité. Si vous ne savez pas pourquoi, connectez-vous : le"
            + " journal d'audit dit qui l'a fait. Ne confirmez le compte qu'après avoir parlé à cette personne."),
        Notice.AdminReset => new("L'authentificateur d'un admin a été réinitialisé",
            $"L'authentificateur d'un admin de {organization} a été réinitialisé. Si vous ne savez pas pourquoi,"
            + " connectez-vous : le journal d'audit dit qui l'a fait. Ne confirmez le compte qu'après avoir parlé"
            + " à cet admin."),
        _ => throw NoMail(notice),
    };
}
