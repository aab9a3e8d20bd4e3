using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Identity.Trust;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Host.Node;
using GraphQL.Types;

namespace Growr.Host.Api.Credentials;

/// <summary>Whom an organization believes when he issues credentials. It always believes itself.</summary>
internal static class TrustFields
{
    public static void Add(Gate query, Gate mutation, RecordTypes types, GrowrNode node)
    {
        var trusted = RecordTypes.ListOf(types.Output<Trusted>("TrustedIssuer"));
        query.Field("getTrustedIssuers", "Issuers that your organization trusts besides itself.", trusted,
            Access.To(Act.ManageProjects), async call => Views(await node.Issuers.TrustAsync(call.Caller.Tenant)));
        mutation.Command("setTrustedIssuer", "Sets what your organization accepts from an issuer, in the projects "
            + "named or in all. Without categories, the issuer is no longer trusted there. Settings for other projects "
            + "stay, unless you set it for all.", trusted, Access.To(Act.ManageProjects), async call =>
        {
            var wanted = call.Record<IssuerToTrust>("issuer");
            (await node.Entities.Send(new TrustCommands.SetTrustedIssuer(TrustList.IdOf(call.Caller.Tenant), call.Command, call.Caller.User, wanted.Did, wanted.Categories,
                wanted.Level, wanted.Since, wanted.Until, wanted.Projects))).OrThrow();
            return Views(await node.Issuers.TrustAsync(call.Caller.Tenant));
        }, new QueryArgument(RecordTypes.Required(types.Input<IssuerToTrust>())) { Name = "issuer" });
    }

    private static List<RecordValue> Views(TrustView view) => [.. view.Issuers.Select(RecordValue.Of)];
}

/// <summary>What to accept from an issuer.</summary>
internal sealed record IssuerToTrust
{
    /// <summary>DID of the issuer.</summary>
    public required string Did { get; init; }

    /// <summary>Kinds of credentials to accept, such as kyc; none to stop trusting the issuer.</summary>
    public required ImmutableArray<string> Categories { get; init; }

    /// <summary>How much the issuer is trusted; by default LOCAL.</summary>
    public IssuerLevel Level { get; init; } = IssuerLevel.Local;

    /// <summary>Accept only credentials that were issued from this time on; by default all.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>When the trust ends; by default never.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>Keys of the projects in which it counts; by default all.</summary>
    public ImmutableArray<ProjectKey> Projects { get; init; } = [];
}
