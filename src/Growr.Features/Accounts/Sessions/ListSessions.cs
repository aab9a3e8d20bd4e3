namespace Growr.Features.Accounts;

/// <summary>Your open sessions, oldest first.</summary>
[Named("sessions"), OwnAccount]
internal sealed record ListSessions : Query<IReadOnlyList<SessionView>>
{
    protected override async Task<IReadOnlyList<SessionView>> RunAsync(Call call) =>
        [.. (await call.Get<Logins>().ListAsync(call.User)).Select(row => SessionView.Of(row, call.Caller))];
}
