using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// Notes that you have told a guarantor the news in `untold` or `alsoUntold` today. CONFLICT if it no longer waits.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Number">Number of the guarantee.</param>
/// <param name="News">What you have told.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record NoteGuarantorTold(LoanKey LoanKey, int Number, GuarantorNews News) : Command<GuaranteeShown>
{
    protected override async Task<GuaranteeShown> RunAsync(Call call)
    {
        var untold = (await call.GuaranteeAsync(LoanKey, Number)).Guarantee.AllUntold().Find(one => one.News == News);
        if (untold is null && !await call.Node.Entities.HasDone(call.IdOf(LoanKey), call.Command))
            throw new RefusedError(Guaranteeing.NotCurrent);
        return await call.ChangeAsync(new GuaranteeCommands.NoteGuarantorTold(
            call.IdOf(LoanKey), call.Command, call.User, Number, untold, await call.TodayAsync()), Number);
    }
}
