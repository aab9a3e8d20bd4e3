namespace Growr.Features.Accounts.Delivery;

internal sealed class Swahili : Language
{
    public override string Invited(string code) => $" inakualika. Jisajili kwa namba hii na msimbo {code} ndani ya siku 7. Usimpe mtu yeyote msimbo wala PIN yako.";
    public override string Taken => " inakualika, lakini namba hii ina akaunti kwa shirika lingine hapa. Wape namba nyingine, au funga kwanza akaunti hiyo.";
    public override string Agreement(string amount, string project, string code) => $" inaomba {amount} ya {project} kwa jina lako. Ukikubali tu, taja msimbo {code}. Unaisha baada ya dakika 10.";
    public override string CashPaid(string amount, string code) => $": msimbo {code} unathibitisha kuwa UMELIPA {amount} taslimu. Mpe wakala ikiwa tu kiasi ni sahihi.";
    public override string CashReceived(string amount, string code) => $": msimbo {code} unathibitisha kuwa UMEPOKEA {amount} taslimu. Utaje tu ukishahesabu pesa.";
    public override string Service(string item, string code) => $": msimbo {code} unathibitisha kuwa UMEPOKEA {item}. Utumie ikiwa tu ni kweli.";
    public override string Credential(string code) => $": msimbo {code} unaweka cheti kwenye pochi yako. Uandike humo tu. Usimpe mtu yeyote, hata wakala wako.";
    public override string NewPin(string code) => $": msimbo wako wa PIN mpya ni {code}. Unafaa kwa dakika 10. Usimpe mtu yeyote, hata wakala wako.";
    public override string NewNumber(string code) => $": msimbo {code} unafanya namba hii kuwa yako hapa. Unafaa kwa dakika 10. Mwambie msimamizi ikiwa tu uliomba mabadiliko haya.";
    public override string FormerNumber => ": namba nyingine itachukua nafasi ya hii kwenye akaunti yako. Ikiwa hukuomba hivyo, tupigie simu sasa hivi.";
    public override string SignIn(string code) => $": msimbo wako wa kuingia ni {code}. Unafaa kwa dakika 10. Usimpe mtu yeyote, hata wakala wako.";
    public override string Paused => ": akaunti yako imesimamishwa. Bado unaweza kulipa. Mpigie wakala wako.";

    public override Letter InvitedMail(string organization, string person, string code) => new($"{organization} inakualika", $"""
        Habari {person},

        {organization} inakualika kwenye Growr. Jisajili kwa anwani hii na msimbo {code} ndani ya siku 7.

        Msimbo ni wako peke yako: yeyote aliye nao anaweza kujisajili kwa jina lako.
        """);

    public override Letter TakenMail(string organization, string person) => new($"{organization} inakualika", $"""
        Habari {person},

        {organization} inakualika kwenye Growr. Anwani hii tayari ina akaunti huko, kwa shirika lingine. Hakuna aliyeambiwa.

        Ipe {organization} anwani nyingine, au funga akaunti uliyo nayo kisha uombe mwaliko mpya.
        """);

    public override Letter NewPasswordMail(string code) => new("Nenosiri jipya la Growr", $"""
        Mtu ameomba nenosiri jipya la akaunti yako ya Growr. Ikiwa ni wewe, chagua jipya ndani ya siku moja kwa msimbo {code}.

        Ikiwa si wewe, usifanye chochote: nenosiri lako linabaki lile lile. Usimwonyeshe mtu yeyote msimbo.
        """);

    public override Letter NewAddressMail(string organization, string code) => new("Anwani yako mpya ya Growr", $"""
        {organization} inataka kuifanya anwani hii kuwa ya akaunti yako ya Growr. Ikiwa uliomba, iambie {organization} msimbo {code} ndani ya dakika 10.

        Ikiwa hukuomba, usifanye chochote, wala usimwonyeshe mtu yeyote msimbo.
        """);

    public override Letter FormerAddressMail(string organization) => new("Anwani nyingine ya akaunti yako ya Growr", $"""
        {organization} inataka kubadilisha anwani hii ya akaunti yako ya Growr kwa nyingine.

        Ikiwa hukuomba hivyo, iambie {organization} sasa hivi.
        """);

    public override Letter Mail(Notice notice, string organization) => notice switch
    {
        Notice.InvitationRequested => new("Mwekezaji anaomba mwaliko", "Mwekezaji anaomba kualikwa kwenye mojawapo ya miradi yako. Ingia ili kujibu."),
        Notice.InvitedToInvest => new($"{organization} inakualika kuwekeza", $"{organization} inakualika kuwekeza katika mradi. Ingia ili kuuona, na kukubali au kukataa ndani ya siku 30."),
        Notice.ContractSigned => new("Mwekezaji ametia saini mkataba", "Mwekezaji ametia saini mkataba wa mojawapo ya miradi yako. Ingia ili nawe utie saini."),
        Notice.AdminMoved => new("Msimamizi ana anwani nyingine", $"Msimamizi wa {organization} sasa anaingia kwa anwani nyingine. Ikiwa hujui sababu, ingia: kumbukumbu za ukaguzi zinasema ni nani aliyeibadilisha."),
        Notice.AdminInvited => new("Msimamizi mpya amealikwa",
            $"Msimamizi mpya wa {organization} amealikwa. Ikiwa hujui sababu, ingia: kumbukumbu za ukaguzi "
            + "zinasema ni nani aliyefanya hivyo. Thibitisha akaunti baada tu ya kuzungumza na mtu huyo."),
        Notice.AdminReset => new("Kithibitishaji cha msimamizi kimeondolewa",
            $"Kithibitishaji cha msimamizi wa {organization} kimeondolewa. Ikiwa hujui sababu, ingia: kumbukumbu"
            + " za ukaguzi zinasema ni nani aliyefanya hivyo. Thibitisha akaunti baada tu ya kuzungumza na "
            + "msimamizi huyo."),
        _ => throw NoMail(notice),
    };
}
