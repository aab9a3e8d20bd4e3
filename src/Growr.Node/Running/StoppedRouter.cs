using Growr.Actors.Common;

namespace Growr.Node.Running;

/// <summary>
/// Refuses the commands of an organization that is stopped, because they could build on wrong balances, or never be
/// written into its books. A closed organization is opened first, because that may stop it.
/// </summary>
internal sealed class StoppedRouter(IEntityRouter router, GrowrNode node) : IEntityRouter
{
    /// <summary>What clients are told. The operator's log has the reason.</summary>
    public static Refusal Told { get; } = new(Codes.OrgStopped,
        "This organization is stopped, because some of its data cannot be used. Tell the operator of the node.")
    { Retryable = true };

    public void Tell(IEntityMessage message) => router.Tell(message);

    public Task<object> Ask(IEntityMessage message, TimeSpan deadline) =>
        message is IEntityCommand command ? SendAsync(command, deadline) : router.Ask(message, deadline);

    private async Task<object> SendAsync(IEntityCommand command, TimeSpan deadline)
    {
        await node.OpenAsync(command.EntityId.Tenant);
        return node.WhyStopped(command.EntityId.Tenant) is null
            ? await router.Ask(command, deadline)
            : new Replies.Refused(command.CommandId, node.Guard.RefusalOf(command.EntityId.Tenant));
    }
}
