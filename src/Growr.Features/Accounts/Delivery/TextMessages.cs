using Growr.Actors.Tenancy;
using Growr.Features.Core.Metering;
using Growr.Features.Core.Store;
using Growr.Features.Texts;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts.Delivery;

/// <summary>Text messages that are sent at once, and noted for the office.</summary>
internal sealed class TextMessages(
    Outbox outbox, AccountsStore store, UsageMeter usage, DeliverySettings delivery, TimeProvider clock)
{
    public static Refusal Blocked => new(Codes.RailUnavailable,
        "This phone has blocked our text messages. Its owner must allow them again, for example by replying START.");

    /// <summary>Whether the gateway has no idempotency key, so that a repeat would reach the phone again.</summary>
    public bool SendsRepeats => delivery.Sms?.Gateway is not null;

    /// <summary>Whether this node has a way to phones.</summary>
    public bool SendsSms => outbox.Has(Channel.Sms);

    /// <inheritdoc cref="Outbox.SenderOfAsync"/>
    public Task<string?> SenderOfAsync(User user) => outbox.SenderOfAsync(user.Tenant, Channel.Sms);

    /// <summary>Tells somebody by text message what is worth nothing later.</summary>
    /// <returns>Whether this node has a way to that phone; RAIL_UNAVAILABLE when it was not taken.</returns>
    public async Task<Answer<bool>> TellAsync(User user, Letter letter, string id)
    {
        try
        {
            if (user.Phone is not null && await IsSentAsync(user, id))
                return true;
            return await SendAsync(
                user, letter with { From = await SenderOfAsync(user) }, id, MessageKind.CodeToConfirm);
        }
        catch (UndeliveredException fault) when (fault.Problem == MessageProblem.Blocked)
        {
            return Blocked;
        }
        catch (UndeliveredException)
        {
            return new Refusal(Codes.RailUnavailable,
                "The message could not be sent. Send the same request again.")
            { Retryable = true };
        }
    }

    /// <summary>Sends a text message now, and notes that for the office.</summary>
    /// <remarks>It reads nothing before it sends. Ask <see cref="IsSentAsync"/> first.</remarks>
    /// <returns>Whether this node has a way to that phone.</returns>
    /// <exception cref="UndeliveredException">It was not taken.</exception>
    public async Task<bool> SendAsync(User user, Letter letter, string id, MessageKind kind)
    {
        if (user.Phone is not { } phone)
            return false;
        if (RepeatedCommand.IsRunning)
            return outbox.ChannelTo(Contact.Stored(phone)) is not null;
        var parts = Gsm.PartsOf(letter.Text);
        // The office sees this if the node ends before the answer.
        if (SendsRepeats)
            await outbox.NoteAsync(user.Id.Value, id, kind, MessageProblem.Unconfirmed, parts: parts);
        try
        {
            var (isSent, gatewayId) = await outbox.SendNowAsync(Contact.Stored(phone), letter, id, payer: user.Tenant);
            if (isSent)
                await outbox.NoteAsync(user.Id.Value, id, kind, null, gatewayId, parts);
            return isSent;
        }
        catch (UndeliveredException fault)
        {
            await outbox.NoteAsync(user.Id.Value, id, kind, fault.Problem, parts: parts);
            throw;
        }
    }

    /// <summary>Gives a message up if its organization's quota is used, and notes that for the office.</summary>
    /// <returns>False if it may be sent.</returns>
    public async Task<bool> StopAtQuotaAsync(Quota? quota, User user, string id, MessageKind kind)
    {
        if (quota?.TextsPerMonth is not { } limit || (await usage.TextsAsync(user.Tenant, limit)).Used < limit)
            return false;
        await usage.CountAsync(user.Tenant, UsageKind.StoppedTexts, id, 1);
        await outbox.NoteAsync(user.Id.Value, id, kind, MessageProblem.OverQuota);
        return true;
    }

    /// <summary>Stores a delivery report. They come repeated and in any order; a delivery outweighs a failure.
    /// </summary>
    public async Task ReportAsync(string gatewayId, MessageProblem? problem)
    {
        var id = DeliveryReportRow.IdOf(gatewayId);
        var isFirst = await store.DoAsync(async db =>
        {
            var earlier = await db.DeliveryReports.FindAsync(id);
            if (earlier is null)
                db.DeliveryReports.Add(new() { Id = id, Problem = problem, At = clock.GetUtcNow() });
            else if (problem is null)
                earlier.Problem = null;
            return earlier is null;
        });
        if (isFirst && problem is not null)
            outbox.Metrics.Count(problem);
    }

    /// <summary>Whether a message must be held back because it would reach the phone a second time.</summary>
    public async Task<bool> IsSentAsync(User user, string id)
    {
        var key = $"{user.Id}/{id}";
        return SendsRepeats && await store.DoAsync(db => db.SentMessages.AnyAsync(row =>
            row.Id == key && row.IsTaken
            && !db.Set<DeliveryReportRow>().Any(report => report.Id == row.ReportId && report.Problem != null)));
    }
}
