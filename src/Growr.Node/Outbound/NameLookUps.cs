using System.Net;

namespace Growr.Node.Outbound;

/// <summary>
/// Finds the addresses of names. It blocks a thread until a name's server answers, for ten seconds and more when that is silent: so each look-up has a thread of its own, not one of
/// those that serve requests, and there are a few at a time.
/// </summary>
/// <param name="find">Asks the system.</param>
internal sealed class NameLookUps(Func<string, IPAddress[]> find)
{
    public const int AtOnceMax = 64;

    private readonly SemaphoreSlim _places = new(AtOnceMax);
    private readonly Dictionary<string, Task<IPAddress[]>> _running = [];

    public async Task<IPAddress[]> FindAsync(string host, CancellationToken stop)
    {
        await _places.WaitAsync(stop);
        // Who waits no longer does not end the look-up: its place is taken until it ends itself.
        return await JoinOrBeginAsync(host).WaitAsync(stop);
    }

    // A name takes one place however often it is asked for, so one organization's silent server holds up nobody else.
    private Task<IPAddress[]> JoinOrBeginAsync(string host)
    {
        lock (_running)
        {
            if (_running.TryGetValue(host, out var lookUp)) _places.Release();
            else
                _running[host] = lookUp = Task.Factory.StartNew(
                    () => LookUp(host), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
            return lookUp;
        }
    }

    private IPAddress[] LookUp(string host)
    {
        try { return find(host); }
        finally
        {
            lock (_running) _running.Remove(host);
            _places.Release();
        }
    }
}
