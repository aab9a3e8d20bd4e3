using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Operating;

/// <summary>
/// Sends a fixed text now, to test the mail server or the SMS gateway; at most ten in an hour. True means that it was
/// accepted there. Otherwise RAIL_UNAVAILABLE gives the reason.
/// </summary>
/// <param name="Contact">An e-mail address, or a phone number with its country code.</param>
[Needs(Act.ManageNode), Undated, OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record SendTestMessage(string Contact) : Command<bool>
{
    private static readonly LockPolicy Hourly =
        new(10, TimeSpan.FromHours(1), TimeSpan.FromHours(1), Codes.RateLimited, Codes.RateLimited);

    protected override async Task<bool> RunAsync(Call call)
    {
        var outbox = call.Get<Outbox>();
        var to = Contact.Contains('@') ? Input.Email(Contact) : Input.NewPhone(Contact, country: null);
        if (outbox.ChannelTo(to) is null)
            throw new RefusedError(Codes.RailUnavailable, "This kind of message is not set up yet.", "contact");
        (await call.Get<AttemptLimits>().TryAsync("test messages", Hourly)).OrThrow();
        try
        {
            var letter = Letter.Test(call.Caller.Language.Code);
            return (await outbox.SendNowAsync(to, letter, call.NewId("test message"))).IsSent;
        }
        catch (UndeliveredException fault)
        {
            throw new RefusedError(Codes.RailUnavailable, $"The test message has failed: {fault.Message}.");
        }
    }
}
