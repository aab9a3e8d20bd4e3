using Growr.Actors.Tenancy;
using Growr.Features.Backups;
using Growr.Host.Tests.Features.Documents;

namespace Growr.Host.Tests.Backup.Leaving;

public sealed class MoveStageTests
{
    private static readonly DateTimeOffset Now = new(2026, 1, 12, 9, 0, 0, TimeSpan.Zero);

    private static readonly OrganizationMove Move = new(LeavingSteps.NewHost, Now);

    private static readonly CopyPlan Staying = Copied(new CopyPlan(
        DocumentSamples.Organization, new CopyRow { TenantId = "ahero", Id = "aaaaaaaa" },
        new CopyDestination("age1", "https://s3.example.com/copies", "access", "secret"), new BackupState(),
        TimeSpan.FromHours(1)));

    [Fact]
    public void A_copy_from_before_the_move_is_not_the_last_one()
    {
        Assert.Equal((MoveStage.NotMoving, false), StageAndIsDue(Staying, Now));
        Assert.Equal((MoveStage.AwaitsLastCopy, true), StageAndIsDue(With(Move), Now));
    }

    [Fact]
    public void A_damaged_copy_is_not_the_last_one()
    {
        var plan = Copied(With(Move));

        Assert.Equal(MoveStage.AwaitsLastCopy, (plan with { State = plan.State with { Damage = ["A hole"] } }).Stage);
    }

    [Fact]
    public void No_copy_follows_the_last_one()
    {
        var ended = With(Move with { LastCopy = "last" });

        Assert.Equal((MoveStage.LastCopyStored, false), StageAndIsDue(Copied(With(Move)), Now.AddDays(1)));
        Assert.Equal((MoveStage.Ended, false), StageAndIsDue(ended, Now.AddDays(1)));
    }

    private static (MoveStage, bool) StageAndIsDue(CopyPlan plan, DateTimeOffset now) => (plan.Stage, plan.IsDue(now));

    private static CopyPlan With(OrganizationMove move) =>
        Staying with { Organization = Staying.Organization with { Move = move } };

    private static CopyPlan Copied(CopyPlan plan) => plan with
    {
        State = new() { Wish = plan.Wish, TriedAt = Now, Stage = BackupStage.Stored, Current = new("copy", "", Now) },
    };
}
