namespace Growr.Host.Tests.Web.Portals.Forms;

public sealed class ApprovalPageTests
{
    [Fact]
    public async Task A_lender_chooses_to_work_alone_and_corrects_a_typing_error()
    {
        var walk = new FormWalk();
        await ApprovalScenes.PlayAsync(walk);
        Assert.Empty(walk.Faults);
    }
}
