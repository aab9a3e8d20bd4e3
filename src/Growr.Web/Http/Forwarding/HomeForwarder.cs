using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using Akka.Actor;
using Growr.Node.Clustering;
using Growr.Node.Telemetry;
using Growr.Node.Tenancy;
using Growr.Web.Api;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Yarp.ReverseProxy.Forwarder;

namespace Growr.Web.Http.Forwarding;

/// <summary>
/// Passes requests on to the members on which their organizations live. A home that is away or moving is looked for
/// again for some seconds, but only while it cannot have done anything: before it has read of the body, without which
/// no request changes anything that must not change twice.
/// </summary>
internal sealed class HomeForwarder : IDisposable
{
    private readonly MemberHttp _member;
    private readonly ILogger _log;
    private readonly ServiceProvider _services = new ServiceCollection()
        .AddLogging()
        .AddHttpForwarder()
        .BuildServiceProvider();
    private readonly IHttpForwarder _forwarder;
    private readonly HttpMessageInvoker _client;
    private readonly ConcurrentDictionary<Uri, FairQueue> _waiting = [];
    private readonly FairQueue _searching;
    private readonly ConcurrentDictionary<Uri, string> _faults = [];
    private readonly CancellationTokenSource _stopping = new();

    /// <param name="member">How this member passes requests on.</param>
    /// <param name="tls">How it speaks with others; null for plain connections.</param>
    /// <param name="log">Hears why a member cannot be asked.</param>
    public HomeForwarder(MemberHttp member, MemberTls? tls, ILogger log)
    {
        _member = member;
        _log = log;
        _searching = NewRoom();
        _forwarder = _services.GetRequiredService<IHttpForwarder>();
        var connections = new SocketsHttpHandler
        {
            UseProxy = false,
            UseCookies = false,
            AllowAutoRedirect = false,
            ActivityHeadersPropagator = null,
            EnableMultipleHttp2Connections = true,
            ConnectTimeout = TimeSpan.FromSeconds(2),
            // A frozen member still takes bytes: only a question to the program itself shows it.
            KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
            KeepAlivePingDelay = TimeSpan.FromSeconds(1),
            KeepAlivePingTimeout = TimeSpan.FromSeconds(4),
            Expect100ContinueTimeout = AnswerWithin,
        };
        if (tls is not null)
            connections.SslOptions = tls.AsClient();
        _client = new HttpMessageInvoker(connections);
    }

    /// <returns>False for a request that is to be answered here.</returns>
    /// <exception cref="AskTimeoutException">No home has answered in time. One may have done what was asked.
    /// </exception>
    public async Task<bool> TryAsync(HttpContext http)
    {
        if (await RequestTenant.FindAsync(http) is not { } tenant)
        {
            await _member.Homes.RequireCurrentAsync();
            return false;
        }
        var began = Stopwatch.GetTimestamp();
        for (var pause = PauseMin; ; pause = pause < PauseMax ? pause * 2 : pause)
        {
            var (isFound, home) = await FindAsync(tenant);
            if (isFound && home is null)
                return false;
            if (home is not null && await SendAsync(http, tenant, home))
                return true;
            _member.Homes.Forget(tenant);
            if (Stopwatch.GetElapsedTime(began) + pause > _member.Patience || _stopping.IsCancellationRequested)
                throw new AskTimeoutException($"The home of {tenant} does not answer.");
            using var _ = Waiting.In(_searching, tenant);
            // Not all at the same moment, when a home comes back.
            await Task.Delay(pause * (0.5 + Random.Shared.NextDouble()), http.RequestAborted);
        }
    }

    /// <summary>For a request that was passed on to this member.</summary>
    /// <exception cref="HttpProblem">421: its organization does not live here.</exception>
    public async Task RequireHereAsync(HttpContext http)
    {
        if (await RequestTenant.FindAsync(http) is { } tenant && await FindAsync(tenant) is not (true, null))
            throw new HttpProblem(
                StatusCodes.Status421MisdirectedRequest,
                Codes.Timeout,
                "This organization has moved to another member. Send the same request again."
            );
    }

    /// <summary>Ends the event streams that come from other members: they would hold up the end of this one.</summary>
    public void EndStreams() => _stopping.Cancel();

    public void Dispose()
    {
        _client.Dispose();
        _services.Dispose();
        _stopping.Dispose();
    }

    private FairQueue NewRoom() => new(_member.WaitingMax, TimeProvider.System, isScarce: true);

    /// <returns>Whether anybody knows the home, and where it is; null for this member.</returns>
    private async ValueTask<(bool IsFound, Uri? Home)> FindAsync(TenantId tenant)
    {
        var home = _member.Homes.FindAsync(tenant);
        if (home.IsCompletedSuccessfully)
            return (true, home.Result);
        using var _ = Waiting.In(_searching, tenant);
        try
        {
            return (true, await home);
        }
        catch (AskTimeoutException)
        {
            return (false, null);
        }
    }

    /// <returns>Whether the client has its answer; otherwise the home has done nothing.</returns>
    /// <exception cref="BadHttpRequestException">The client did not send its body as it should.</exception>
    private async Task<bool> SendAsync(HttpContext http, TenantId tenant, Uri home)
    {
        using var waiting = Waiting.In(_waiting.GetOrAdd(home, _ => NewRoom()), tenant);
        var (passage, headers) = (new Passage(waiting), http.Response.Headers.ToArray());
        var body = http.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>();
        // The home knows how much it takes.
        var bytesMax = body.MaxRequestBodySize;
        body.MaxRequestBodySize = null;
        var isStream = http.Request.Headers.Accept.Any(one => one!.Contains(AnswerForm.EventStream));
        var stop = isStream ? _stopping.Token : CancellationToken.None;
        using var span = Tracing.Begin("forward", ActivityKind.Client)?.SetTag("server.address", home.Host);
        var error = await _forwarder.SendAsync(http, home.AbsoluteUri, _client, Usual, passage, stop);
        if (error == ForwarderError.None)
            _faults.TryRemove(home, out _);
        if ((error == ForwarderError.None && !passage.IsMisdirected) || http.Response.HasStarted)
            return true;
        span?.Fail(passage.IsMisdirected ? "Misdirected" : $"{error}");
        var fault = http.GetForwarderErrorFeature()?.Exception;
        http.Features.Set<IForwarderErrorFeature>(null);
        http.Response.Clear();
        foreach (var (name, value) in headers)
            http.Response.Headers[name] = value;
        http.RequestAborted.ThrowIfCancellationRequested();
        var causes = (fault as AggregateException)?.InnerExceptions ?? [];
        if (causes.OfType<BadHttpRequestException>().FirstOrDefault() is { } bad)
            throw bad;
        if (fault is not null)
            Tell(home, FaultName.Of(fault));
        // It can be changed until the first byte of the body was asked for.
        if (body.IsReadOnly)
            throw new AskTimeoutException($"{home} has not answered.");
        body.MaxRequestBodySize = bytesMax;
        return false;
    }

    /// <summary>Once for each reason, until the home answers again.</summary>
    private void Tell(Uri home, string reason)
    {
        if (_faults.TryGetValue(home, out var told) && told == reason)
            return;
        _faults[home] = reason;
        _log.LogWarning("the member at {Home} cannot be asked: {Fault}", home, reason);
    }

    private static readonly TimeSpan PauseMin = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan PauseMax = TimeSpan.FromMilliseconds(400);

    // Homes have limits of their own; the longest are those of large files.
    private static readonly TimeSpan AnswerWithin = TimeSpan.FromMinutes(10);

    private static readonly ForwarderRequestConfig Usual = new()
    {
        Version = HttpVersion.Version20,
        VersionPolicy = HttpVersionPolicy.RequestVersionExact,
        ActivityTimeout = AnswerWithin,
    };
}
