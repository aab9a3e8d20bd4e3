using System.Security.Cryptography;
using System.Text;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>An invoice that our wallet is asked for.</summary>
/// <param name="Sat">Its amount.</param>
/// <param name="Lifetime">More than <see cref="InvoiceChecks.LifetimeMax"/> is not asked for.</param>
/// <param name="Text">Its description.</param>
/// <param name="Form">Null if the invoice has the text itself, and not its hash.</param>
internal sealed record InvoiceWish(long Sat, TimeSpan Lifetime, string Text, GiftForm? Form = null)
{
    public object Request()
    {
        var expiry = (long)Math.Min(Lifetime.TotalSeconds, InvoiceChecks.LifetimeMax.TotalSeconds);
        return Form switch
        {
            null => new { amount = Msat, expiry, description = Text },
            GiftForm.HashAndText => new { amount = Msat, expiry, description = Text, description_hash = Hash },
            _ => new { amount = Msat, expiry, description_hash = Hash },
        };
    }

    /// <summary>The invoice in the wallet's answer, if it is what was asked for.</summary>
    public Answer<Bolt11> Read(NwcAnswer answer, string network, DateTimeOffset now) =>
        Bolt11.Read(answer.Result.TextOf("invoice")) is not { } invoice ? answer.Refusal
        : InvoiceChecks.FaultOfOurs(invoice, network, Msat, Hash, now) is { } fault ? NwcAnswer.Unavailable(fault)
        : invoice;

    private long Msat => Sat * Bolt11.MsatPerSat;

    private string? Hash =>
        Form is null ? null : Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Text)));
}
