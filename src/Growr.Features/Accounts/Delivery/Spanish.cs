namespace Growr.Features.Accounts.Delivery;

internal sealed class Spanish : Language
{
    public override string Invited(string code) => $" le invita. Registrese con este numero y el codigo {code} en 7 dias. No comparta nunca el codigo ni su PIN.";
    public override string Taken => " le invita, pero este numero ya tiene aqui una cuenta con otra entidad. Deles otro numero, o cierre antes esa cuenta.";
    public override string Agreement(string amount, string project, string code) => $" quiere pedir {amount} de {project} en su nombre. Solo si acepta, diga el codigo {code}. Vence en 10 minutos.";
    public override string CashPaid(string amount, string code) => $": el codigo {code} confirma que usted PAGO {amount} en efectivo. Digalo al agente solo si el importe es correcto.";
    public override string CashReceived(string amount, string code) => $": el codigo {code} confirma que usted RECIBIO {amount} en efectivo. Digalo solo cuando haya contado el dinero.";
    public override string Service(string item, string code) => $": el codigo {code} confirma que usted RECIBIO {item}. Uselo solo si es verdad.";
    public override string Credential(string code) => $": el codigo {code} pone una credencial en su cartera. Escribalo solo alli. No lo comparta, ni siquiera con su agente.";
    public override string NewPin(string code) => $": su codigo para un nuevo PIN es {code}. Vale 10 minutos. No lo comparta, ni siquiera con su agente.";
    public override string NewNumber(string code) => $": el codigo {code} hace de este numero el suyo aqui. Vale 10 minutos. Digalo al administrador solo si usted pidio el cambio.";
    public override string FormerNumber => ": otro numero va a sustituir a este en su cuenta. Si usted no lo ha pedido, llamenos ahora mismo.";
    public override string SignIn(string code) => $": su codigo para entrar es {code}. Vale 10 minutos. No lo comparta, ni siquiera con su agente.";
    public override string Paused => ": su acceso esta en pausa. Todavia puede pagar. Llame a su agente.";

    public override Letter InvitedMail(string organization, string person, string code) => new($"{organization} le invita", $"""
        Hola, {person}:

        {organization} le invita a Growr. Regístrese con esta dirección y el código {code} en 7 días.

        El código es solo para usted: quien lo tenga puede registrarse en su nombre.
        """);

    public override Letter TakenMail(string organization, string person) => new($"{organization} le invita", $"""
        Hola, {person}:

        {organization} le invita a Growr. Esta dirección ya tiene allí una cuenta, con otra entidad. No se lo hemos dicho a nadie.

        Dé otra dirección a {organization}, o cierre la cuenta que tiene y pida una nueva invitación.
        """);

    public override Letter NewPasswordMail(string code) => new("Una nueva contraseña para Growr", $"""
        Alguien ha pedido una nueva contraseña para su cuenta de Growr. Si fue usted, elija una en el plazo de un día con el código {code}.

        Si no fue usted, no haga nada: su contraseña sigue siendo la misma. No muestre el código a nadie.
        """);

    public override Letter NewAddressMail(string organization, string code) => new("Su nueva dirección para Growr", $"""
        {organization} va a hacer de esta dirección la de su cuenta de Growr. Si usted lo pidió, diga a {organization} el código {code} en 10 minutos.

        Si no, no haga nada y no muestre el código a nadie.
        """);

    public override Letter FormerAddressMail(string organization) => new("Otra dirección para su cuenta de Growr", $"""
        {organization} va a sustituir esta dirección de su cuenta de Growr por otra.

        Si usted no lo ha pedido, dígaselo ahora mismo a {organization}.
        """);

    public override Letter Mail(Notice notice, string organization) => notice switch
    {
        Notice.InvitationRequested => new("Un inversor pide una invitación", "Un inversor pide que se le invite a uno de sus proyectos. Entre para responder."),
        Notice.InvitedToInvest => new($"{organization} le invita a invertir", $"{organization} le invita a invertir en un proyecto. Entre para verlo, y para aceptar o rechazar en 30 días."),
        Notice.ContractSigned => new("Un inversor ha firmado un contrato", "Un inversor ha firmado el contrato de uno de sus proyectos. Entre para firmarlo también."),
        Notice.AdminMoved => new("Un administrador tiene otra dirección", $"Un administrador de {organization} entra desde ahora con otra dirección. Si no sabe por qué, entre: el registro de auditoría dice quién la cambió."),
        Notice.AdminInvited => new("Se ha invitado a un nuevo administrador",
            $"Se ha invitado a un nuevo administrador de {organization}. Si no sabe por qué, entre: el registro "
            + "de auditoría dice quién lo hizo. Confirme la cuenta solo después de hablar con esa persona."),
        Notice.AdminReset => new("Se ha restablecido el autenticador de un administrador",
            $"Se ha restablecido el autenticador de un administrador de {organization}. Si no sabe por qué, "
            + "entre: el registro de auditoría dice quién lo hizo. Confirme la cuenta solo después de hablar con "
            + "ese administrador."),
        _ => throw NoMail(notice),
    };
}
