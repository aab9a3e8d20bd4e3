namespace Growr.Chaos.Tests.Cluster;

/// <summary>Keeps a loan ready, so that its payout can be on its way at the moment of a fault.</summary>
internal sealed class WaitingPayouts(Office office, Recorder recorder)
{
    private readonly SemaphoreSlim _due = new(0);

    /// <summary>The payout is sent after the office's usual pause.</summary>
    public void Release() => _due.Release();

    public async Task PayAsync(CancellationToken stop)
    {
        var loan = await office.SignedAsync(isMobile: true);
        var payment = await office.OrderAsync(loan);
        await _due.WaitAsync(stop);
        await office.SendAsync(loan, payment);
        recorder.NewsDue.Enqueue(new(loan.Phone, News.PaidOut));
    }
}
