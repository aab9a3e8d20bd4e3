using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary><see cref="ClassifiedCommandTests"/> shows that no command is missing here.</summary>
[Slow]
public sealed class OneAdminTests(PayingHouse house) : IClassFixture<PayingHouse>
{
    private static readonly SoleApproval Alone = new(WalletOffice.Password, "I work alone.");

    public static TheoryData<string> Names => [.. Corrections.All.Select(one => one.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Under_STRICT_one_admin_changes_or_dismisses_nothing_and_a_second_one_does(string name)
    {
        var correction = Corrections.All.Single(one => one.Name == name);
        var office = await Corrections.OpenAsync(house);
        var command = await correction.PrepareAsync(office);
        var lender = office.Lender;
        Assert.Equal(ApprovalPolicy.Strict, lender.Stored().ApprovalPolicy);
        var before = await office.MoneyAsync();

        await office.SendAsync(command, lender.Admin);
        foreach (var again in (await office.ConfirmationsAsync()).Append(command))
            await TryAsync(office.SendAsync(again, lender.Admin, Alone));
        Assert.Equal(before, await office.MoneyAsync());

        await office.SendAsync((await office.ConfirmationsAsync()).FirstOrDefault(command), lender.SecondAdmin);
        Assert.NotEqual(before, await office.MoneyAsync());
    }

    private static async Task TryAsync(Task attempt)
    {
        if (await Record.ExceptionAsync(() => attempt) is { } fault)
            Assert.Contains(Assert.IsType<RefusedError>(fault).Refusal.Code,
                (string[])[Codes.Forbidden, Codes.IllegalState, Codes.Conflict, Codes.Duplicate, Codes.Validation]);
    }
}
