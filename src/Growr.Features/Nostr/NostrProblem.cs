using System.Text.Json.Serialization;

namespace Growr.Features.Nostr;

/// <summary>Why a profile or a post is not on Nostr yet.</summary>
[JsonConverter(typeof(CodeEnumConverter<NostrProblem>))]
internal enum NostrProblem
{
    /// <summary>No relay has answered. The node tries again.</summary>
    RelaySilent,

    /// <summary>A relay has refused it. The node tries again.</summary>
    RelayRefused,

    /// <summary>A relay has accepted it, but does not have it. The node tries again.</summary>
    RelayForgot,

    /// <summary>The project's texts may name a member. `createProfile` reports the words.</summary>
    NamesMember,
}
