using Growr.Actors.Tenancy;
using Growr.Features.Ledgers;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Notes that you have sent money to a lender on another node. It counts as on its way, and the lender is asked to book
/// it.
/// </summary>
/// <param name="Id">ID of the remote intent.</param>
/// <param name="Amount">What you have sent. Zero, with `replaces`, takes a line back.</param>
/// <param name="On">The day on which it left you.</param>
/// <param name="Reference">The reference of the transfer.</param>
/// <param name="Replaces">ID of your line that this one corrects.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record NoteRemotePayment(
    string Id, Money Amount, DateOnly On, string Reference, string? Replaces = null) : Command<RemoteIntentView>
{
    protected override Task<RemoteIntentView> RunAsync(Call call) =>
        call.WriteLineAsync(Id, _ => call.Paid(Amount, On, Reference, Replaces));
}
