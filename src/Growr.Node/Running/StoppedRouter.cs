using Growr.Actors.Common;

namespace Growr.Node.Running;

/// <summary>
/// Refuses the commands of an organization that is stopped, because they could build on wrong balances, or never be
/// written into its books.
/// </summary>
internal sealed class StoppedRouter(IEntityRouter router, GrowrNode node) : IEntityRouter
{
    /// <summary>What clients are told. The operator's log has the reason.</summary>
    public static Refusal Told { get; } = new(Codes.OrgStopped,
        "This organization is stopped, because some of its data cannot be used. Tell the operator of the node.")
    { Retryable = true };

    public void Tell(IEntityMessage message) => router.Tell(message);

    public Task<object> Ask(IEntityMessage message, TimeSpan deadline) =>
        message is IEntityCommand command && node.WhyStopped(command.EntityId.Tenant) is not null
            ? Task.FromResult<object>(new Replies.Refused(command.CommandId, Told))
            : router.Ask(message, deadline);
}
