namespace Growr.Features.Accounts;

/// <summary>Starts or stops your reminders by text message. Codes and receipts still come.</summary>
/// <param name="AreWanted">False to stop them.</param>
[OwnAccount, Essential, OnRepeat(Repeat.OwnAnswer)]
internal sealed record SetReminders(bool AreWanted) : Command<User>
{
    protected override Task<User> RunAsync(Call call) => call.Get<Profiles>().SetRemindersAsync(call, AreWanted);

    protected override async Task<User> RepeatAsync(Call call) =>
        (await call.Get<UserAccounts>().FindAsync(call.User))!;
}
