using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Operating;

/// <summary>Tries a message of `outbox` now, instead of after its pause. False if it does not wait any more.</summary>
/// <param name="Id">ID of the message.</param>
[Needs(Act.ManageNode), OnRepeat(Repeat.KeptAnswer)]
internal sealed record SendAgain(string Id) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        if ((await UnsentMessage.AllAsync(call)).FirstOrDefault(one => one.Message.Id == Id).Row is not { } row)
            return false;
        await call.Get<Outbox>().HurryAsync(row);
        return true;
    }
}
