using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;

namespace Growr.Host.Tests.Features.Accounts.Delivery;

internal sealed class FakePost : IPost
{
    public Channel Channel { get; init; } = Channel.Sms;
    public List<Letter> Sent { get; } = [];

    /// <summary>Who got them.</summary>
    public List<Contact> To { get; } = [];

    /// <summary>A contact that is not there any more.</summary>
    public string? Gone { get; set; }

    /// <summary>A contact whose letters are never taken, nor refused.</summary>
    public string? Slow { get; set; }
    public int Tries { get; private set; }
    public bool Hangs { get; set; }

    /// <summary>Whether it sends what it is given, and does not say so in time.</summary>
    public bool IsSlow { get; set; }
    public TaskCompletionSource Begun { get; } = new();

    /// <summary>Something was taken.</summary>
    public TaskCompletionSource Taken { get; } = new();
    public Func<Exception>? Fault { get; set; }

    public async Task<string?> SendAsync(Contact to, Letter letter, string id, CancellationToken stop)
    {
        Tries++;
        Begun.TrySetResult();
        if (Hangs || to.Value == Slow) await Task.Delay(Timeout.Infinite, stop);
        if (Fault is not null) throw Fault();
        if (to.Value == Gone) throw new UndeliveredException("gone", isFinal: true);
        Sent.Add(letter);
        To.Add(to);
        Taken.TrySetResult();
        if (IsSlow) await Task.Delay(Timeout.Infinite, stop);
        return null;
    }

    public void Dispose() { }
}
