using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>Removes a credential from your record.</summary>
[Needs(Act.ReadCreditRecord), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record DeleteVC(string Id) : Command<RecordOverview>
{
    protected override Task<RecordOverview> RunAsync(Call call) =>
        call.ChangeRecordAsync(record => call.Node.Wallets.Send(
            new CreditRecordCommands.DeleteCredential(record, call.Command, call.User, Input.Id(Id))));
}
