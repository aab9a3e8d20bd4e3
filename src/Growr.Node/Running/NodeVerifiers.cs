using System.Collections.Concurrent;
using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Elsewhere;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Identity.Status;
using Growr.Actors.Identity.Trust;
using Growr.Actors.Projects;

namespace Growr.Node.Running;

/// <summary>What each organization signs with, whom it trusts to issue credentials, and what is known of these issuers.</summary>
public sealed class NodeVerifiers : IVerifierSource, IStatusListSource, IIssuerSource, IDidResolver
{
    private readonly IssuerIdentities _identities;
    private readonly ForeignIssuers _foreign;
    private readonly ConcurrentDictionary<TenantId, TrustRegistry> _trust = new();
    private readonly ConcurrentDictionary<TenantId, ImmutableArray<TrustedIssuer>> _listed = new();
    private readonly ConcurrentDictionary<string, string> _statusLists = new();
    private StatusListKeeper? _own;
    private NodeIssuers? _shared;
    private RegisterView? _registers;

    private readonly Func<TenantId, bool> _isSandbox;
    private readonly Func<TenantId, RegisterView> _newView;

    internal NodeVerifiers(
        IssuerIdentities identities, ForeignIssuers foreign, Func<TenantId, bool> isSandbox,
        Func<TenantId, RegisterView> newView) =>
        (_identities, _foreign, _isSandbox, _newView) = (identities, foreign, isSandbox, newView);

    private RegisterView Registers =>
        _registers ?? throw new InvalidOperationException("Only the view of an organization learns from registers.");

    /// <summary>What is known of issuers on other nodes.</summary>
    internal ForeignIssuers Foreign => _foreign;

    public ISigner SignerOf(TenantId tenant) => _identities.KeyOf(tenant);

    /// <summary>What an organization issued with at a time.</summary>
    public ISigner IssuerOf(TenantId tenant, DateTimeOffset at) => _identities.IssuerOf(tenant, at);

    /// <inheritdoc/>
    public bool IsSandbox(TenantId tenant) => _isSandbox(tenant);

    /// <summary>From now on the organization believes these issuers, itself, and no others.</summary>
    public void Trust(TenantId tenant, params TrustedIssuer[] issuers) => _trust[tenant] = new TrustRegistry([.. issuers]);

    /// <summary>Keeps an issuer's signed status list; that of a list which was not given is read from its address.</summary>
    public void KeepStatusList(string uri, string token) => _statusLists[uri] = token;

    /// <summary>Takes over an organization's own list; it stands beside what <see cref="Trust"/> said.</summary>
    internal void UseTrustList(TenantId tenant, TrustView list) => _listed[tenant] =
        [.. list.Issuers.Select(one => new TrustedIssuer(one.Did, one.Categories, one.Level, one.Since ?? DateTimeOffset.MinValue, one.Until, one.Projects))];

    /// <summary>Where the lists of this node's own organizations are.</summary>
    /// <param name="own">Keeps them.</param>
    /// <param name="shared">Reads what other members of a cluster changed; null without a cluster.</param>
    internal void UseOwnLists(StatusListKeeper own, NodeIssuers? shared) => (_own, _shared) = (own, shared);

    /// <inheritdoc cref="IVerifierSource.For"/>
    public NodeVerifiers For(TenantId tenant)
    {
        if (_registers?.Asker == tenant) return this;
        var view = (NodeVerifiers)MemberwiseClone();
        view._registers = _newView(tenant);
        return view;
    }

    IVerifierSource IVerifierSource.For(TenantId tenant) => For(tenant);

    public Verifier Of(TenantId tenant)
    {
        var view = For(tenant);
        return new(new VerificationEnvironment(view, view.RegistryOf(tenant), view), SignerOf(tenant));
    }

    /// <inheritdoc/>
    public Task LearnAsync(TenantId tenant, ImmutableArray<Presentation> shown, EligibilityCriteria criteria) =>
        LearnAsync(tenant, shown.Take(IdentityLimits.PresentationsMax).Select(one => one.Read()),
            criteria.Credentials.SelectMany(credential => credential.Issuers));

    /// <summary>Learns how credentials in a record stand, those of issuers that the organization trusts.</summary>
    internal Task LearnAsync(TenantId tenant, IEnumerable<HeldCredential> held) =>
        LearnAsync(tenant, held.Select(one => ParsedCredential.Of(one.Text)), []);

    /// <summary>Learns what tells whether their issuers have issued some credentials: keys, or a register.</summary>
    internal async Task LearnSignersAsync(IEnumerable<HeldCredential> held)
    {
        var sought = held.Select(one => RegisterView.Sought.Of(ParsedCredential.Of(one.Text)!, one)).ToList();
        await Registers.LearnAsync(sought);
        await Task.WhenAll(sought.Where(one => Registers.Of(one.Signed!) is null)
            .Select(one => LearnKeyAsync(one.Whole!.Content.KeyId)));
    }

    /// <summary>Afterwards <see cref="AreOne"/> knows whether these are names of lenders that have moved.</summary>
    internal Task LearnNamesAsync(IEnumerable<string> issuers) => Registers.LearnNamesAsync(issuers);

    private async Task LearnAsync(
        TenantId tenant, IEnumerable<ParsedCredential?> credentials, IEnumerable<string> issuers)
    {
        var parsed = credentials.Where(one => one?.Content is not null).OfType<ParsedCredential>().ToList();
        await Registers.LearnAsync(parsed.ConvertAll(one => RegisterView.Sought.Of(one)));
        var wanted = RegistryOf(tenant).Issuers.Select(issuer => issuer.Did).Concat(issuers)
            .Where(did => IssuerHere(did) is null).Select(LenderOf).ToHashSet();
        await Task.WhenAll(parsed.Where(one => wanted.Count > 0 && Registers.Of(one.IssuerJwt) is null)
            .Select(one => _foreign.LearnAsync(one, did => wanted.Contains(LenderOf(did)), _statusLists.ContainsKey)));
    }

    /// <summary>What is known of how a credential stands, as its issuer's list has it; null for nothing.</summary>
    internal int? StatusOf(PresentedCredential credential, DateTimeOffset now) =>
        credential.Status is { } status ? CredentialStatus.ValueOf(credential.Issuer, status, this, this, now).Value : null;

    /// <inheritdoc/>
    public async Task LearnStatusAsync(ImmutableArray<ReliedOnCredential> shown)
    {
        await Registers.LearnAsync([.. shown.Select(one => new RegisterView.Sought(one.Issuer, one.Status))]);
        await Task.WhenAll(shown
            .Where(one => IssuerHere(one.Issuer) is null && !_statusLists.ContainsKey(one.Status.Uri)
                && Registers.Of(one.Issuer, one.Status) is null)
            .Select(one => _foreign.LearnListAsync(one.Status.Uri, one.Issuer))
            // Money is about to leave, and news of a revocation may be on its way.
            .Append(_shared?.LearnAsync([.. shown.Select(one => IssuerHere(one.Issuer)).OfType<TenantId>()])
                ?? Task.CompletedTask));
    }

    /// <inheritdoc/>
    public DateTimeOffset? HandedAsOf(ReliedOnCredential shown) =>
        _registers?.Of(shown.Issuer, shown.Status) is null ? _foreign.HandedAsOf(shown.Status.Uri, shown.Issuer) : null;

    /// <inheritdoc/>
    public TenantId? IssuerHere(string did) => _identities.OrganizationOf(LenderOf(did), _registers?.Asker);

    /// <summary>Learns a key that stands in something of somebody else's; that of a did:key is in its name.</summary>
    internal Task LearnKeyAsync(string keyId) =>
        IssuerHere(keyId.Split('#')[0]) is null ? _foreign.LearnKeyAsync(keyId) : Task.CompletedTask;

    /// <inheritdoc/>
    public DidDocument? Resolve(string did) => _identities.Resolve(did, _registers?.Asker) ?? _foreign.Resolve(did);

    /// <inheritdoc/>
    public bool AreOne(string did, string other) =>
        LenderOf(did) == LenderOf(other) || IssuerHere(did) is { } own && IssuerHere(other) == own;

    RegisterPart? IDidResolver.RegisterOf(Jws credential) => _registers?.Of(credential);

    RegisterPart? IStatusListSource.RegisterOf(string issuer, StatusReference status) => _registers?.Of(issuer, status);

    string? IStatusListSource.Find(string uri) => _own?.Find(uri) ?? _statusLists.GetValueOrDefault(uri);

    string? IStatusListSource.Find(string uri, string issuer) =>
        IssuerHere(issuer) is null
            ? _statusLists.GetValueOrDefault(uri) ?? _foreign.FindList(uri, issuer)
            : _own?.Find(uri) ?? _statusLists.GetValueOrDefault(uri);

    // Credentials of this node's organizations stand as their index says, also those that name a place where the node was reached before.
    StatusList? IStatusListSource.FindInBook(string uri, string issuer) =>
        IssuerHere(issuer) is { } own ? _own?.ListOf(own, StatusAddress.Split(uri).List) : null;

    private string LenderOf(string did) => _registers?.LenderOf(did) ?? did;

    private TrustRegistry RegistryOf(TenantId tenant) => new(
    [
        Itself(SignerOf(tenant).Did()), .. _listed.GetValueOrDefault(tenant, []),
        .. _trust.TryGetValue(tenant, out var registry) ? registry.Issuers : [],
    ], AreOne);

    private static TrustedIssuer Itself(string did) => new(did, AllCategories, IssuerLevel.Self, DateTimeOffset.MinValue, null, []);

    private static readonly ImmutableArray<string> AllCategories = [.. CredentialCategory.All.Select(category => category.Name)];
}
