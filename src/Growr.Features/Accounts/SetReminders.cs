using Growr.Host.Accounts;

namespace Growr.Host.UseCases.Accounts;

/// <summary>Starts or stops your reminders by text message. Codes and receipts still come.</summary>
/// <param name="AreWanted">False to stop them.</param>
[OwnAccount]
internal sealed record SetReminders(bool AreWanted) : Command<User>
{
    protected override Task<User> RunAsync(Call call) => call.Accounts.Profiles.SetRemindersAsync(call.User, AreWanted);
}
