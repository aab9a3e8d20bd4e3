using System.Numerics;

namespace Growr.Features.Rails.Providers.Rootstock;

/// <summary>The head of a block. Here and below, hashes and addresses are in lower case, and RBTC is in wei.</summary>
internal sealed record BlockHead(long Height, string Hash, string Parent, DateTimeOffset At);

/// <summary>A block, with the transfers of known tokens by their transactions.</summary>
internal sealed record ChainBlock(
    BlockHead Head, IReadOnlyList<ChainTransaction> Transactions, ILookup<string, Transfer> Transfers);

/// <summary>What was asked of the chain. Only its receipt says whether it happened.</summary>
internal sealed record ChainTransaction(string Hash, string From, string To, BigInteger Value, BigInteger GasPrice);

/// <summary>What a transaction cost, and what it moved by their proofs; nothing if it failed.</summary>
internal sealed record ChainReceipt(BigInteger Fee, IReadOnlyList<(string Proof, Transfer Transfer)> Moved);

/// <summary>RBTC or a known token that has changed hands, in an amount above zero.</summary>
internal sealed record Transfer(string From, string To, string Token, BigInteger Units);

/// <summary>Only sending lowers a balance, and it raises the nonce: so no state of an address ever returns.</summary>
internal readonly record struct AddressState(BigInteger Balance, BigInteger Nonce);
