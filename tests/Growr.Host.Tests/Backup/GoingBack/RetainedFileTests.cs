using Growr.Features.MemberFiles;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Features.MemberFiles;
using Growr.Host.Tests.Features.Payments;
using static Growr.Host.Tests.Features.MemberFiles.FileSteps;

namespace Growr.Host.Tests.Backup;

[Slow]
public sealed class RetainedFileTests
{
    [Theory, InlineData(false), InlineData(true)]
    public async Task Going_back_leaves_the_file_of_an_erased_member_as_it_is_retained(bool hasJoinedSince)
    {
        await using var host = new TestHost();
        var lender = await RetentionTests.FoundAsync(await host.StartAsync(), years: 7);
        var backup = hasJoinedSince ? await host.Node.BackUpAsync() : null;
        var (member, card, payslip) = await lender.FiledAsync();
        await lender.RepaidLoanAsync(member);
        backup ??= await host.Node.BackUpAsync();
        await lender.DoAsync(new UpdateMemberFile(member.Id, Details with { Address = "Plot 4, Ahero" }, 1));
        await lender.EraseAsync(member.Id);
        var before = await lender.RetainedAsync(member.Id);
        var scan = await lender.ContentAsync(member.Id, card);

        await lender.AskToGoBackAsync(backup);
        await lender.ApproveAsync();

        Assert.Equivalent(before, await lender.RetainedAsync(member.Id), strict: true);
        Assert.Equal(scan, await lender.ContentAsync(member.Id, card));
        Assert.DoesNotContain("nothing of their loans", $"{host.Log}");
        await RefusalAsync(() => lender.ContentAsync(member.Id, payslip));
        await host.Node.BackUpAsync();
    }
}
