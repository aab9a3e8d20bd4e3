namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>Why the chain cannot be read now.</summary>
internal enum ChainFault
{
    Silent,
    Unauthorized,
    Unreadable,
    OtherNetwork,
    Behind,
    Pruned,
    BadBlock,
    TooDeep,
}

/// <summary>Its message is for admins, and never quotes the Bitcoin node, which may repeat a request.</summary>
internal sealed class ChainException(ChainFault fault) : Exception(Describe(fault))
{
    public ChainFault Fault => fault;

    public Refusal ToRefusal() => new(Codes.RailUnavailable, Message) { Retryable = true };

    private static string Describe(ChainFault fault) => fault switch
    {
        ChainFault.Silent => "The Bitcoin node does not answer. Tell the operator if this lasts.",
        ChainFault.Unauthorized => "The Bitcoin node refuses the password or the request. Tell the operator.",
        ChainFault.OtherNetwork => "The Bitcoin node is on another network. Tell the operator.",
        ChainFault.Behind => "The Bitcoin node has not caught up with the chain. Payments count when it has.",
        ChainFault.Pruned => "The Bitcoin node has deleted blocks that were not read yet. If this lasts for an hour, "
            + "the operator must use one that has them.",
        ChainFault.BadBlock => "The Bitcoin node has sent a damaged block. Tell the operator.",
        ChainFault.TooDeep => "More than 144 blocks were replaced, so reading has stopped. When the operator has "
            + "checked the Bitcoin node, have the chain read again.",
        _ => "The answer of the Bitcoin node cannot be read. Tell the operator if this lasts.",
    };
}
