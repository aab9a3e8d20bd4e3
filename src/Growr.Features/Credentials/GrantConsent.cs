using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Credentials;

/// <summary>
/// Lets an organization or person see some of your credentials, for a purpose and a time. You confirm it with your PIN.
/// If the purpose is "loan application", the organization's staff can check the credentials with `validateVC`. Your
/// record notes each use.
/// </summary>
[Needs(Act.ReadCreditRecord), OnRepeat(Repeat.RunAgain)]
internal sealed record GrantConsent(NewConsent Consent, string Pin) : Command<RecordOverview>
{
    protected override async Task<RecordOverview> RunAsync(Call call)
    {
        (await call.Get<Logins>().ProveAsync(call.User, Input.Pin(Pin))).OrThrow();
        return await call.ChangeRecordAsync(record => call.Node.Wallets.Send(new CreditRecordCommands.GrantConsent(
            record, call.Command, call.User, call.NewId("consent"), Consent.Audience, Consent.Purpose, Consent.Types,
            Consent.Until, Consent.IsOnce)));
    }
}
