using Growr.Actors.Rails;
using Growr.Actors.Tenancy;

namespace Growr.Features.Rails;

/// <summary>Takes a prompt off `promptsWithoutReceipt`. Always true.</summary>
/// <param name="Code">Its code.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record DismissPrompt([property: Id] string Code) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var id = Expected.IdOf(call.OwnTenant, Input.Id(Code));
        (await call.Node.Entities.Send(new ExpectedCommands.EndPrompt(id, call.Command, call.User))).OrThrow();
        return true;
    }
}
