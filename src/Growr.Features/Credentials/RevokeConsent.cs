using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>Withdraws a consent.</summary>
[Needs(Act.ReadCreditRecord), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record RevokeConsent(string Id) : Command<RecordOverview>
{
    protected override Task<RecordOverview> RunAsync(Call call) =>
        call.ChangeRecordAsync(record => call.Node.Wallets.Send(
            new CreditRecordCommands.RevokeConsent(record, call.Command, call.User, Input.Id(Id))));
}
