using Growr.Features.Texts;

namespace Growr.Features.Accounts.Delivery;

/// <summary>Text messages that are sent at once, and noted for the office.</summary>
internal sealed class TextMessages(Outbox outbox)
{
    /// <summary>Whether this node has a way to phones.</summary>
    public bool SendsSms => outbox.Has(Channel.Sms);

    /// <summary>Tells somebody by text message what is worth nothing later.</summary>
    /// <returns>Whether this node has a way to that phone; RAIL_UNAVAILABLE when it was not taken.</returns>
    public async Task<Answer<bool>> TellAsync(User user, Letter letter, string id)
    {
        try
        {
            return await SendAsync(user, letter, id, MessageKind.CodeToConfirm);
        }
        catch (UndeliveredException)
        {
            return new Refusal(Codes.RailUnavailable,
                "The message could not be sent. Send the same request again.")
            { Retryable = true };
        }
    }

    /// <summary>Sends a text message once, now, and notes that for the office.</summary>
    /// <returns>Whether this node has a way to that phone.</returns>
    /// <exception cref="UndeliveredException">It was not taken.</exception>
    public async Task<bool> SendAsync(User user, Letter letter, string id, MessageKind kind)
    {
        var parts = Gsm.PartsOf(letter.Text);
        try
        {
            if (user.Phone is not { } phone || !await outbox.SendNowAsync(Contact.Stored(phone), letter, id))
                return false;
        }
        catch (UndeliveredException)
        {
            await outbox.NoteAsync(user.Id.Value, id, kind, isTaken: false, parts);
            throw;
        }
        await outbox.NoteAsync(user.Id.Value, id, kind, isTaken: true, parts);
        return true;
    }
}
