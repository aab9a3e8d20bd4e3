namespace Growr.Hypercore;

/// <summary>Everything a peer can make us hold or wait for, each with its reason. Passing a limit costs the peer its connection.</summary>
public static class ProtocolLimits
{
    // Byte stream

    /// <summary>Largest body of a frame: its length field has 24 bits. Passing it is impossible on the wire.</summary>
    public const int FrameBodyBytesMax = 0xff_ffff;

    /// <summary>
    /// Largest body of a frame before the stream is open: the longest handshake message has 96 bytes. A stranger who has
    /// proven nothing cannot make us hold more. Raises <see cref="Violation.FrameTooLarge"/>.
    /// </summary>
    public const int HandshakeBodyBytesMax = 96;

    /// <summary>Bytes of received input kept for reuse between frames; a larger buffer is given back once it is empty.</summary>
    public const int ReceiveBufferKeptBytes = 256 * 1024;

    /// <summary>
    /// Time to finish the handshake. It needs one and a half round trips; ten seconds cover the slowest mobile links.
    /// Raises <see cref="Violation.HandshakeTimeout"/>.
    /// </summary>
    public static readonly TimeSpan HandshakeTime = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Time without a single received byte after which an open stream is given up. Peers send something every five seconds;
    /// twelve missed times are not an accident. Raises <see cref="Violation.PeerSilent"/>.
    /// </summary>
    public static readonly TimeSpan SilenceTime = TimeSpan.FromSeconds(60);

    /// <summary>
    /// Time a frame of an open stream may take, beside what its announced size justifies at <see cref="FrameBytesPerSecondMin"/>. Without it a
    /// peer that drips a byte a minute is never silent and never done. Raises <see cref="Violation.FrameTimeout"/>.
    /// </summary>
    public static readonly TimeSpan FrameTime = TimeSpan.FromSeconds(60);

    /// <summary>Slowest pace at which a frame may arrive: a tenth of what the slowest mobile links give. The largest frame has 2.3 hours.</summary>
    public const int FrameBytesPerSecondMin = 2048;

    // Multiplexer

    /// <summary>
    /// Channels one peer may have open or waiting on one connection: a Corestore of some thousand cores fits. Further ones are
    /// rejected, except those that answer a channel of our own.
    /// </summary>
    public const int MuxChannelsMax = 4096;

    /// <summary>
    /// Largest number a peer may give a channel, rejected ones included: the table for it stays small. Raises
    /// <see cref="Violation.TooManyChannels"/>.
    /// </summary>
    public const int MuxChannelIdsMax = 16_384;

    /// <summary>Longest protocol name in an open; the longest in use has 15 bytes. Raises <see cref="Violation.MalformedMuxFrame"/>.</summary>
    public const int MuxProtocolNameBytesMax = 128;

    /// <summary>Longest channel id in an open; ids in use have 32 bytes. Raises <see cref="Violation.MalformedMuxFrame"/>.</summary>
    public const int MuxChannelIdBytesMax = 128;

    /// <summary>Longest handshake in an open; those in use have 33 bytes. Raises <see cref="Violation.MalformedMuxFrame"/>.</summary>
    public const int MuxHandshakeBytesMax = 4096;

    /// <summary>
    /// Bytes of messages held for channels whose own side has not answered, over the whole connection. Beyond it nothing more
    /// is read until an answer is given; no violation, since the peer may be right to hurry.
    /// </summary>
    public const int MuxQueuedBytesMax = 32 * 1024;

    /// <summary>Bytes each queued message counts beside its body, so that empty ones are not free.</summary>
    public const int MuxQueuedMessageOverheadBytes = 512;

    /// <summary>
    /// Bytes after which an outgoing batch is closed. Large enough that framing costs nothing, small enough that channels
    /// take turns quickly.
    /// </summary>
    public const int MuxBatchTargetBytes = 64 * 1024;

    /// <summary>
    /// Bytes of opens, closes and rejects that may wait for a peer that does not read; beyond it nothing more is read from it.
    /// Opening every channel of a large node at once stays below.
    /// </summary>
    public const int PeerPendingBytesMax = 1024 * 1024;

    // Log and its proofs

    /// <summary>Items of any counted list: what the reference implementation accepts.</summary>
    public const int ArrayItemsMax = 1 << 20;

    /// <summary>
    /// Largest block: 15 MiB, so that block and proof fit a frame of 16 MiB. Longer ones are refused on append, and make a
    /// data message malformed.
    /// </summary>
    public const int BlockBytesMax = 15 * 1024 * 1024;

    /// <summary>Longest log: tree indexes, which are twice as large, must stay below 2^53.</summary>
    public const ulong LogLengthBlocksMax = 1UL << 51;

    /// <summary>
    /// Nodes in one list of a proof. A path has one node per level and an upgrade at most two, with up to 53 levels; so
    /// nobody honest sends more.
    /// </summary>
    public const int ProofNodesMax = 128;

    /// <summary>Signers of a manifest: far above any group that signs together.</summary>
    public const int ManifestSignersMax = 256;

    /// <summary>Linked cores of a manifest.</summary>
    public const int ManifestLinkedMax = 1024;

    /// <summary>Bytes an application may put into a manifest: it is kept with each core.</summary>
    public const int ManifestUserDataBytesMax = 64 * 1024;

    /// <summary>Nodes in a signature container, over all patches: what its bytes have room for.</summary>
    public const int PatchNodesMax = 2048;

    /// <summary>Signature container of an upgrade: room for 256 signers with a patch each.</summary>
    public const int SignatureContainerBytesMax = 64 * 1024;

    // Replication

    /// <summary>Words of a bitfield message: one segment of 2^21 blocks, as peers send it.</summary>
    public const int BitfieldWordsMax = (1 << 21) / 32;

    /// <summary>Longest name of an extension; names in use are short words.</summary>
    public const int ExtensionNameBytesMax = 256;

    // Bee

    /// <summary>
    /// Tree nodes one block of a bee may carry. A block carries the nodes its operation changed, a few dozen; thousands occur
    /// only where a large batch ended in refused writes. The table for them stays below 16 MiB. Passing it: the block is malformed.
    /// </summary>
    public const int BeeNodesPerBlockMax = 65_536;

    /// <summary>Blocks that one message of advice about a bee names; the original sends as many at once. With more it is malformed.</summary>
    public const int BeeHintBlocksMax = 128;

    /// <summary>
    /// Blocks that are read to answer one question which blocks of a bee are needed; the original stops there, too. Whoever needs
    /// more asks again.
    /// </summary>
    public const int BeeHintBlocksPerQuestionMax = 2048 + BeeHintBlocksMax;

    /// <summary>
    /// Levels of a bee's tree. A node has at least five children, so 32 levels hold more keys than a core can have blocks;
    /// a deeper tree contains itself. Passing it: the bee is corrupt.
    /// </summary>
    public const int BeeDepthMax = 32;

    /// <summary>
    /// Bytes of key and value of one entry we put: with the most tree nodes a block may carry it stays below
    /// <see cref="BlockBytesMax"/>.
    /// </summary>
    public const int BeeEntryBytesMax = 8 * 1024 * 1024;

    /// <summary>
    /// Memory for keys and tree nodes that one reader of a bee keeps for reuse: those of more than 100,000 small blocks. The half
    /// that was not asked for is let go when it is passed.
    /// </summary>
    public const int BeeBytesCachedMax = 16 * 1024 * 1024;

    /// <summary>
    /// Memory for the nodes and keys that the writer of a bee keeps from one batch to the next: some 150,000 entries. It begins
    /// anew when it is passed.
    /// </summary>
    public const int BeeBytesDraftedMax = 8 * 1024 * 1024;

    /// <summary>
    /// Requests of one peer waiting for an answer on one channel; peers keep at most 512 in flight. Raises
    /// <see cref="Violation.TooManyRequests"/>.
    /// </summary>
    public const int RequestsQueuedMax = 2048;

    /// <summary>
    /// Requests nobody could prove, per channel: an honest peer makes some when it races with an append. Raises
    /// <see cref="Violation.TooManyInvalidRequests"/>.
    /// </summary>
    public const int InvalidRequestsMax = 64;

    /// <summary>
    /// Regions of one peer waiting for an answer on one channel; peers keep at most 512. Raises
    /// <see cref="Violation.TooManyWants"/>.
    /// </summary>
    public const int WantsQueuedMax = 1024;

    /// <summary>Largest region of a want that is answered block by block; larger ones are ignored, as peers do.</summary>
    public const ulong WantBlocksMax = 1 << 21;

    /// <summary>
    /// Pages of 32 768 blocks remembered of what a peer holds beyond its gapless start: 4 MiB at most, 33 million blocks. What
    /// lies beyond is forgotten and not asked for from that peer.
    /// </summary>
    public const int RemotePagesMax = 1024;

    /// <summary>
    /// Such pages of all cores of one connection: 8 MiB, which a peer fills with 30 kB of messages. What lies beyond is forgotten as above.
    /// </summary>
    public const int PeerRemotePagesMax = 2048;

    /// <summary>Regions asked about on one channel that stay with the peer though nothing is wanted in them: it tells us of every block there.</summary>
    public const int WantsKeptMax = 16;

    /// <summary>Regions asked about on one channel.</summary>
    public const int WantsSentMax = 512;

    /// <summary>
    /// Requests in flight to a peer nothing is known of yet: enough to keep a near peer busy, few enough to lose little to one
    /// that does not answer.
    /// </summary>
    public const int RequestWindowStart = 32;

    /// <summary>
    /// Time in which a peer should work off what it was asked for at its measured pace; its window does not grow beyond. Covers
    /// the longest round trips, and is all that a download waits for a peer that stops.
    /// </summary>
    public static readonly TimeSpan RequestWindowTime = TimeSpan.FromSeconds(2);

    /// <summary>Time for which a block somebody waits for is left to the peer that would answer first.</summary>
    public static readonly TimeSpan HeadStartTime = TimeSpan.FromMilliseconds(50);

    /// <summary>Neighbouring blocks one peer works on alone: a subtree of the log, so that its tree nodes travel once.</summary>
    public const ulong RequestRunBlocks = 32;

    /// <summary>
    /// Blocks remembered one by one that were asked for in vain; beyond it the log is looked through again instead. Many peers
    /// that come and go cannot make it grow.
    /// </summary>
    public const int ReleasedBlocksMax = 8192;

    /// <summary>Blocks stored last that are remembered for telling peers; one that lags behind is told less.</summary>
    public const int StoredNewsMax = 4096;

    /// <summary>
    /// Time after which an answer that the core does not show counts as lost on the way to our disk, and is asked for again. Long,
    /// because a slow disk is no reason to fetch twice, and a disk that refuses must not be asked at the network's pace.
    /// </summary>
    public static readonly TimeSpan StoreTime = TimeSpan.FromSeconds(60);

    /// <summary>
    /// Time for which a core is left alone with a peer that let several of our requests time out. Then it is opened anew on the
    /// same connection: a link that stood still for a while must not stop a core for good, and a peer that never answers costs
    /// one open in a while.
    /// </summary>
    public static readonly TimeSpan UnansweredTime = TimeSpan.FromSeconds(15);

    /// <summary>
    /// Bytes a core sends before another core of the connection has its turn: small enough for a few messages to pass between two
    /// large blocks.
    /// </summary>
    public const int TurnBytes = 16 * 1024;

    /// <summary>Requests of ours in flight to one peer, over all cores; beyond it every core has one.</summary>
    public const int PeerRequestsInFlightMax = 1024;

    /// <summary>
    /// Bytes of blocks of one peer, over all cores, that came and are not stored yet; beyond it no more is asked for. One request
    /// of each core is not counted.
    /// </summary>
    public const long PeerUnstoredBytesMax = 64 * 1024 * 1024;

    /// <summary>
    /// Requests of one peer waiting for an answer, over all cores: some megabytes. Raises <see cref="Violation.TooManyRequests"/>.
    /// </summary>
    public const int PeerRequestsQueuedMax = 16_384;

    /// <summary>Regions of one peer waiting for an answer, over all cores. Raises <see cref="Violation.TooManyWants"/>.</summary>
    public const int PeerWantsQueuedMax = 8192;

    /// <summary>
    /// Events of one peer that wait for their owner; what would cause more stays as it came until these are taken. One frame of tiny
    /// messages would otherwise become hundreds of megabytes.
    /// </summary>
    public const int PeerEventsMax = 1024;

    /// <summary>Unknown cores of one peer that are reported; what it asks for beyond is turned away in silence.</summary>
    public const int CoresAskedMax = 1024;

    /// <summary>Blocks at the end of a log that peers are told of even when they did not ask.</summary>
    public const ulong RecentBlocks = 256;

    /// <summary>Body of an extension message, and bytes of them that wait for a peer that does not read. A longer one is malformed.</summary>
    public const int ExtensionBytesMax = 1024 * 1024;

    /// <summary>Extension messages that wait for a peer that does not read.</summary>
    public const int ExtensionsQueuedMax = 4096;

    /// <summary>Pushed blocks that wait to be sent, or to be stored; others are dropped.</summary>
    public const int PushesQueuedMax = 1024;

    /// <summary>
    /// Requests of ours in flight on one channel, answers not yet stored included. As many as the original's: what arrives together is
    /// stored in one synced write, so a download waits half as often for the disk as with 256.
    /// </summary>
    public const int RequestsInFlightMax = 512;

    /// <summary>
    /// Logs a peer may show on one channel without being asked: it does so once, when it found a conflict. Each costs a signature
    /// check; what comes beyond is not looked at.
    /// </summary>
    public const int LogsShownUnaskedMax = 4;

    /// <summary>Answers without data after which a peer is left alone for a while.</summary>
    public const int NoDataMax = 32;

    /// <summary>Topics of one swarm; each costs some fifty requests every ten minutes.</summary>
    public const int SwarmTopicsMax = 1024;

    /// <summary>Peers a swarm remembers from lookups; further ones are not dialled. Strangers fill this, some 300 bytes each.</summary>
    public const int SwarmPeersKnownMax = 4096;

    /// <summary>
    /// Places of peers under topics, some 50 bytes each: 64 peers under every topic. A stranger can announce every key under every topic we
    /// search; beyond it nobody is found.
    /// </summary>
    public const int SwarmPeerTopicsMax = 65_536;

    /// <summary>Keys a swarm remembers as banned.</summary>
    public const int SwarmBansMax = 4096;

    // HyperDHT

    /// <summary>Addresses in one list: more do not fit a datagram of 2048 bytes. A longer list makes the message malformed.</summary>
    public const int DhtAddressesMax = 340;

    /// <summary>Relay addresses kept of a record, as every node keeps them. Further ones are cut off after the signature is checked.</summary>
    public const int DhtRelaysPerRecordMax = 3;

    /// <summary>Records in one reply to a lookup; we send at most 20. What fits a datagram is read; more makes it malformed.</summary>
    public const int DhtRecordsPerReplyMax = 64;

    /// <summary>Largest value within a message of the DHT: no datagram is larger.</summary>
    public const int DhtValueBytesMax = 2048;

    /// <summary>Nodes whose view of one socket is remembered; a verdict needs three to six.</summary>
    public const int NatSamplesMax = 32;

    /// <summary>Records sent in one reply to a lookup, as every node sends them.</summary>
    public const int DhtRecordsSentMax = 20;

    /// <summary>
    /// Topic records, and as many routes, bumps and refresh links, that a node keeps for others: some 30 MiB when all are full.
    /// The older half is dropped when it is passed.
    /// </summary>
    public const int DhtRecordsMax = 65_536;

    /// <summary>Middle time a record stays; whoever announced renews it every ten minutes.</summary>
    public static readonly TimeSpan DhtRecordTime = TimeSpan.FromMinutes(20);

    /// <summary>Values of each kind (mutable, immutable) that a node keeps for others. The older half is dropped when it is passed.</summary>
    public const int DhtValuesMax = 32_768;

    /// <summary>Bytes of values of each kind; small values fill the number before, large ones this.</summary>
    public const long DhtValueBytesStoredMax = 32 * 1024 * 1024;

    /// <summary>Hosts whose share of what is stored is counted, some 40 bytes each; then all begin anew.</summary>
    public const int DhtHostsCountedMax = 65_536;

    /// <summary>Middle time a value stays.</summary>
    public static readonly TimeSpan DhtValueTime = TimeSpan.FromHours(48);

    /// <summary>How far ahead of our clock a bump may be; others' clocks are not exact.</summary>
    public static readonly TimeSpan DhtBumpAheadTime = TimeSpan.FromSeconds(60);

    /// <summary>Largest value kept for others: the reply with it, a token and twenty nodes stays below what every path carries whole.</summary>
    public const int DhtValueStoredBytesMax = 1000;

    /// <summary>Largest Noise message or sealed payload that is read or passed on; those in use have some 200 bytes.</summary>
    public const int DhtNoiseBytesMax = 1000;

    /// <summary>Servers whose relays are remembered for the next attempt.</summary>
    public const int DhtServersRememberedMax = 512;

    /// <summary>
    /// Handshakes of one server nothing has come of yet; each holds a stream without buffers for ten seconds. Further ones get no
    /// answer.
    /// </summary>
    public const int DhtHandshakesMax = 1024;

    /// <summary>Such handshakes of one host, as client or as a stranger that passes them on. Enough for many nodes behind one address.</summary>
    public const int DhtHandshakesPerHostMax = 64;

    /// <summary>Such handshakes that come through the host of one of the server's own relays.</summary>
    public const int DhtHandshakesPerRelayMax = 512;

    /// <summary>Handshakes of one server whose answer is kept for repetitions, finished ones included.</summary>
    public const int DhtHandshakesRememberedMax = 4096;

    /// <summary>Holepunches of one server under way: each holds a socket, which strangers must not use up. Beyond it none is offered.</summary>
    public const int DhtPunchesMax = 256;

    /// <summary>Sockets for punching, of the whole node: one punch with many, and some with one.</summary>
    public const int DhtSocketsMax = 1024;

    /// <summary>Addresses of a peer that are pinged; those in use are one or two.</summary>
    public const int DhtPunchAddressesMax = 8;

    /// <summary>Connections of a relay, each some kilobytes; further ones are turned away.</summary>
    public const int DhtRelayLinksMax = 1024;

    /// <summary>Such connections of one host: a stranger has as many keys as it likes. Enough for many peers behind one address.</summary>
    public const int DhtRelayLinksPerHostMax = 128;

    /// <summary>Pairs a relay serves or waits for.</summary>
    public const int DhtRelayPairsMax = 1024;

    /// <summary>Pairs of one connection to a relay.</summary>
    public const int DhtRelayPairsPerLinkMax = 32;

    /// <summary>Pairs one host takes part in.</summary>
    public const int DhtRelayPairsPerHostMax = 256;

    /// <summary>Bytes that may arrive at or wait for a connection to a relay between two messages; messages have some 50.</summary>
    public const int DhtRelayFrameBytesMax = 64 * 1024;

    /// <summary>Rounds of one holepunch that wait for the verdict about our NAT.</summary>
    public const int DhtPunchWaitersMax = 8;

    // Datagrams and the distributed hash table

    /// <summary>Longest datagram that is sent or looked at: what the reference implementation reads into.</summary>
    public const int DatagramBytesMax = 2048;

    /// <summary>
    /// Longest value of a request or a reply: with everything else a message may carry it fits a datagram. Values of peers end with
    /// their datagram.
    /// </summary>
    public const int RpcValueBytesMax = 1800;

    /// <summary>Nodes in one reply, in a row of the routing table, and in the result of a query: the reference's k.</summary>
    public const int RpcCloserNodesMax = 20;

    /// <summary>
    /// Requests of ours without an end, those that wait for their turn included. They have numbers of 16 bits; while a quarter of
    /// them is taken a stranger's guess stays as good as hopeless. One more ends as if nobody had answered.
    /// </summary>
    public const int RpcRequestsInFlightMax = 16_384;

    /// <summary>
    /// Pings under way at the same time because others said a node were gone, or in its name that it is there, and as many to prove a
    /// host: to say such things is free, pings are not. So no more than as many nodes that do not exist are in our table.
    /// </summary>
    public const int RpcChecksMax = 10;

    /// <summary>Nodes a query notes, whether it asks them or not: a walk meets some hundred, a liar's inventions end here.</summary>
    public const int RpcQueryNodesMax = 1000;

    /// <summary>
    /// Nodes of one host a query notes before one of them has answered: a node that names a victim under a thousand ports makes us send it 50
    /// requests, 2 kB, and no more.
    /// </summary>
    public const int RpcQuerySilentPerHostMax = 8;

    /// <summary>Hints in five seconds that a node is gone, to those who named it.</summary>
    public const int RpcHintsPerTickMax = 50;

    /// <summary>Answers that wait because the asker wished so, for at most ten seconds; beyond it such wishes are ignored.</summary>
    public const int RpcDelayedPingsMax = 256;

    /// <summary>
    /// Bytes by which replies to one host, and what is passed on to it, may exceed the requests they come from, before it has shown that it
    /// receives them: by giving back a token, or by answering a request of ours; it is sent one when a quarter is gone. A lookup of 43 bytes
    /// can have an answer of 1,228; a node that comes to know its neighbourhood stays far below, and whom others want to flood in this way
    /// gets little. Beyond it a reply is cut to what is no longer than its request, or left out.
    /// </summary>
    public const int RpcUnprovenBytesMax = 32 * 1024;

    /// <summary>Bytes a second by which that allowance fills up again.</summary>
    public const int RpcUnprovenBytesPerSecond = 1024;

    /// <summary>Time for which a host that has proven itself needs no allowance.</summary>
    public static readonly TimeSpan RpcHostProvenTime = TimeSpan.FromMinutes(10);

    /// <summary>Places for hosts and their allowances, 40 bytes each; hosts that share one share the allowance.</summary>
    public const int RpcHostsRemembered = 1024;

    /// <summary>The value of a call: a signed form, or a hundred names. A larger one ends the connection.</summary>
    public const int CallRequestBytesMax = 64 * 1024;

    /// <summary>The value of an answer: a page of a list, or a document. A larger one ends the connection.</summary>
    public const int CallAnswerBytesMax = 1024 * 1024;

    /// <summary>Calls of one connection that are being answered; more are refused with <c>RATE_LIMITED</c>.</summary>
    public const int CallsOpenMax = 16;

    /// <summary>Time from sending a call to its answer.</summary>
    public static readonly TimeSpan CallTime = TimeSpan.FromSeconds(30);

    /// <summary>What is kept of a method's name and of each text of an error: they reach logs and pages.</summary>
    public const int CallTextCharsMax = 1000;

    /// <summary>
    /// Bytes that wait for a peer which goes on calling; then its connection ends. One frame can hold millions of
    /// calls, whose refusals are longer than they are. It is more than the answers to all open calls.
    /// </summary>
    public const int CallUnreadBytesMax = (CallsOpenMax + 2) * CallAnswerBytesMax;
}
