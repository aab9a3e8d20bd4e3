using System.Collections.Immutable;
using Growr.Actors.Lending;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>What the office has to do for a guarantor. A guarantee can have several at once.</summary>
internal enum GuaranteeTask { ConfirmSignature, ConfirmGivingUp, PayBack, Collect, Tell }

internal static class GuaranteeTaskRule
{
    public static ImmutableArray<GuaranteeTask> Tasks(this GivenGuarantee given)
    {
        var (loan, guarantee) = given;
        (GuaranteeTask Task, bool Waits)[] all =
        [
            (GuaranteeTask.ConfirmSignature, guarantee.AwaitsConfirmation),
            (GuaranteeTask.ConfirmGivingUp, guarantee.IsGivingUp),
            (GuaranteeTask.PayBack, guarantee.Figures.Refund.IsPositive && loan.PayoutUnderWay is null),
            (GuaranteeTask.Collect, guarantee.Figures.Due.IsPositive && guarantee.Status != GuaranteeStatus.Running),
            (GuaranteeTask.Tell, guarantee.Untold is not null),
        ];
        return [.. all.Where(one => one.Waits).Select(one => one.Task)];
    }
}
