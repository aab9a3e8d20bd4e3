using System.Runtime.Serialization;
using System.Security.Cryptography;
using Akka.Actor;
using Growr.Actors.Common;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

public sealed class OrganizationGuardTests
{
    private static readonly TenantId Tenant = new("ahero");

    private readonly TestLog _log = new();
    private readonly OrganizationGuard _guard;

    public OrganizationGuardTests() => _guard = new(tenant => DemoCommand.Cooperative(tenant, 0), _log);

    [Fact]
    public async Task A_fault_of_the_node_passes_through_and_stops_nobody()
    {
        Exception[] faults =
        [
            new StorageException(new IOException("away")), new IOException("full"), new OperationCanceledException(),
            new ObjectDisposedException("node"), new AskTimeoutException("late"),
            new StorageException(new IOException("TLS", new CryptographicException())),
            new InvalidOperationException("wrapped", new TimeoutException()),
            new InvalidTimeZoneException("unread", new IOException("too many open files")),
        ];
        foreach (var fault in faults)
        {
            Assert.Same(fault, Record.Exception(() => _guard.Require(Tenant, () => throw fault)));
            Assert.Same(fault, Record.Exception(() => _guard.Read<int>(Tenant, () => throw fault)));
            Assert.Same(fault, await Record.ExceptionAsync(() => _guard.WaitAsync(Tenant, () => throw fault)));
            _guard.HearUnreadable(EntityId.Of(Tenant, EntityKinds.Days, "first"), fault);
        }
        Assert.Null(_guard.WhyStopped(Tenant));
    }

    [Fact]
    public async Task The_books_of_a_stopped_organization_are_waited_for_but_may_fail()
    {
        _guard.Stop(Tenant, "It is damaged.");
        var books = new TaskCompletionSource();
        var waiting = _guard.WaitAsync(Tenant, () => books.Task);
        Assert.False(waiting.IsCompleted);

        books.SetException(new AskTimeoutException("never"));
        await waiting;
    }

    [Fact]
    public void Any_fault_of_its_own_stops_an_organization_that_is_being_opened()
    {
        _guard.Require(Tenant, () => throw new InvalidOperationException("odd"));
        Assert.Equal("Its data cannot be used (odd). Restore the newest good backup.", _guard.WhyStopped(Tenant));
    }

    [Fact]
    public void A_request_stops_an_organization_only_if_it_finds_damage()
    {
        Assert.Empty(_guard.Read<int>(Tenant, () => throw new FormatException()));
        Assert.Contains("is left out", _log.Errors, StringComparison.Ordinal);
        Assert.False(_guard.HasStopped(Tenant));

        Assert.Empty(_guard.Read<int>(Tenant, () => throw new SerializationException()));
        Assert.True(_guard.HasStopped(Tenant));
    }

    [Theory]
    [InlineData(EntityKinds.Loans, false)]
    [InlineData(EntityKinds.Days, true)]
    public void An_unreadable_entity_stops_its_organization_if_all_work_needs_it(string kind, bool isStopped)
    {
        _guard.HearUnreadable(EntityId.Of(Tenant, kind, "first"), new SerializationException());
        Assert.Equal(isStopped, _guard.HasStopped(Tenant));
    }
}
