using Growr.Actors.Books;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Investing;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Funding;

namespace Growr.Features.Investing;

/// <summary>What every field about investment intents needs: which of them the caller reaches, and what people wrote, sealed and opened.</summary>
internal sealed class IntentDesk(
    GrowrNode node, AccountKeys keys, UserAccounts users, GuestAccounts guests, FundedLoans funded, Invitees invitees,
    IEscrows escrows)
{
    public const string Said = "message";

    public GrowrNode Node => node;
    /// <summary>Where everything between an investor and a project is.</summary>
    public EntityId Between(ActorId investor, TenantId tenant, ProjectKey project) =>
        IntentGateway.IdOf(tenant, KeyBetween(keys.Of(tenant), investor, project));

    public static string KeyBetween(OrganizationKeys keys, ActorId investor, ProjectKey project) =>
        keys.CarriedId("investor in a project", investor, new CommandId(project.Value));

    /// <summary>An intent by its id: an investor's own, or one in a project of the organization.</summary>
    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public async Task<(EntityId Id, Intent Intent)> IntentAsync(Call call, IntentId wanted)
    {
        var tenant = call.Scope == Scope.OwnProjects && Node.Has(call.Caller.Tenant) ? call.Caller.Tenant
            : call.Caller.IsGuest
                ? OwnIn(call.Tenant, call.User).Any(own => own.Id == wanted) ? call.Tenant : (TenantId?)null
            // What is in no sound book may be in one out of service, which then says so.
            : call.Scope == Scope.Own ? LenderWhere(one => SoundIn(one, call.Caller.User).Any(own => own.Id == wanted)) ?? LenderWhere(one => OwnIn(one, call.Caller.User).Any(own => own.Id == wanted))
            : null;
        return tenant is { } known && await Node.Intents.Find(known, wanted) is { } intent ? (IntentGateway.IdOf(known, wanted), intent) : throw RefusedError.NotFound("No such intent.");
    }

    /// <summary>The caller's intents, as an investor.</summary>
    public async Task<IReadOnlyList<(TenantId Tenant, Intent Intent)>> OwnAsync(Call call)
    {
        var found = await Task.WhenAll(Lenders.SelectMany(tenant => OwnIn(tenant, call.Caller.User).Select(async one => (tenant, Intent: await Node.Intents.Find(tenant, one.Id)))));
        return [.. found.Where(one => one.Intent is not null).Select(one => (one.tenant, one.Intent!))];
    }

    /// <summary>Intents of an investor in one organization's projects.</summary>
    public IEnumerable<(IntentId Id, ProjectKey Project, IntentStatus Status)> OwnIn(TenantId tenant, ActorId investor) => IntentRows.OfInvestor(Node.BooksOf(tenant).Read("funding"), investor).ToList();

    /// <summary>Whose project it is, for an investor who has an intent there.</summary>
    public TenantId? LenderOf(ActorId investor, ProjectKey project) =>
        LenderWhere(tenant => SoundIn(tenant, investor).Any(one => one.Project == project));

    /// <summary>Whether an investor has signed a contract that money may come for, or has money in a project. A closed
    /// one owes only the cash that it has.</summary>
    public async Task<bool> IsInvestedAsync(ActorId investor)
    {
        foreach (var tenant in Lenders)
            foreach (var one in OwnIn(tenant, investor))
                if (one.Status == IntentStatus.Signed || one.Status == IntentStatus.Funded
                    && await CanPayAsync(tenant, one.Project, one.Id)
                    || await escrows.HasMoneyAsync(tenant, one.Id)) return true;
        return false;
    }

    private async Task<bool> CanPayAsync(TenantId tenant, ProjectKey project, IntentId intent)
    {
        var account = (await Node.Funding.Find(tenant, project))!;
        return !account.IsClosed || (await funded.PlanAsync(tenant, account)).Lines
            .Any(line => line.IntentId == intent.Value
                && ((line.PrincipalNow + line.YieldNow).IsPositive || line.CostDebt is not null));
    }

    public async Task<IntentView> CurrentAsync(Call call, IntentId id)
    {
        var (entity, intent) = await IntentAsync(call, id);
        return await ShownAsync(call, entity.Tenant, intent);
    }

    /// <summary>Carries a command out and shows the intent it was about; whoever lists next sees it.</summary>
    public async Task<IntentView> DoAsync(Call call, IIntentCommand command)
    {
        var view = await SendAsync(command);
        return await ShownAsync(call, command.EntityId.Tenant, command is IOneIntentCommand one
            ? view.Intents.First(intent => intent.Id == one.IntentId)
            : view.Intents[^1]);
    }

    /// <summary>Carries a command out, and waits until lists show it.</summary>
    public async Task<IntentsView> SendAsync(IIntentCommand command)
    {
        (await Node.Intents.Send(command)).OrThrow();
        var view = (await Node.Intents.Find(command.EntityId))!;
        await (Node.Gossip?.Books.ShowAsync(command.EntityId, view.Version)
            ?? Node.BooksOf(command.EntityId.Tenant).ShowAsync(command.EntityId, view.Version));
        return view;
    }

    /// <summary>The countersignature is the lender's check of its account, so an investor must not pay before.
    /// </summary>
    public async Task<IntentView> ShownAsync(Call call, TenantId tenant, Intent intent)
    {
        var shown = await ShownAsync(call.Caller.User, tenant, intent);
        var mayPay = call.Caller.User != intent.Investor || !intent.AwaitsCountersignature();
        return mayPay ? shown : shown with { PayTo = null };
    }

    public async Task<IntentView> ShownAsync(ActorId reader, TenantId tenant, Intent intent)
    {
        var place = Between(intent.Investor, tenant, intent.ProjectKey).Key;
        var terms = intent.Contract?.Commitment;
        // Whose address an admin invited is not told his name, before he himself wants to be known.
        var isKnown = reader == intent.Investor || intent.History.Any(step => step.By == intent.Investor);
        var isLive = intent.Status is IntentStatus.Signed or IntentStatus.Funded;
        var source = isLive || intent.Contract is { Investor: not null, Commitment.FundingAddress: not null }
            ? (await Node.Projects.Find(tenant, intent.ProjectKey))?.Funding.FirstOrDefault(one => one.Source.Id == terms!.SourceId)?.Source
            : null;
        if (source is not null && terms!.FundingAddress is { } own)
            source = source with { FundingAddress = own };
        var guest = await guests.FindAsync(intent.Investor);
        var name = guest?.Name ?? (!isKnown ? null
            : guest is null ? (await users.FindAsync(intent.Investor))?.Name
            : $"…{guest.Did[^8..]}");
        return new IntentView(intent.Id, tenant, Node.Organizations.First(one => one.Id == tenant).Name, intent.ProjectKey, intent.Investor,
            name, intent.Status, intent.AmountHint, terms?.Amount, terms?.SourceId,
            AccountOf(tenant, intent, intent.AccountChanges), Opened("tax", terms?.TaxData),
            source is null || !isLive ? null : CapitalDestination.Of(source),
            intent.Capital?.Funded, intent.Capital?.RepaidPrincipal, intent.Capital?.RepaidYield, [.. intent.Contracts.Select(ContractVersion.Of)],
            [.. intent.Messages.Select(message => message with { Text = Opened(Said, message.Text)! })],
            intent.History, Node.IsSandbox(tenant))
        {
            Guest = guest,
            Company = isKnown ? await CompanyOfAsync(intent.Investor) : null,
            NewAccount = intent.NewAccount is { } asked
                ? new(Opened("address", asked.Address)!, asked.CheckedBy)
                {
                    Reset = (await users.FindAsync(intent.Investor))?.Reset,
                }
                : null,
            Approvals = Node.FindOrganization(tenant)?.ForInvestors(),
            ArbiterKey = source?.ArbiterKey,
            Escrow = source?.ArbiterKey is null ? null : await escrows.ShownAsync(tenant, intent),
            InvitedAs = name is null && !isKnown ? await invitees.FindAsync(tenant, intent.Investor) : null,
        };

        string? Opened(string field, string? box) => box is null ? null : keys.Of(tenant).OpenAlike(place, field, box);
    }

    /// <inheritdoc cref="Intent.AccountAfter"/>
    public string? AccountOf(TenantId tenant, Intent intent, int changes) => intent.AccountAfter(changes) is { } box
        ? keys.Of(tenant).OpenAlike(Between(intent.Investor, tenant, intent.ProjectKey).Key, "address", box)
        : null;

    /// <summary>The company that an investor says they are; null for a person.</summary>
    public async Task<InvestorProfile?> CompanyOfAsync(ActorId investor) =>
        await guests.FindAsync(investor) is { } guest
            ? guest.Company
            : (await users.FindAsync(investor))?.InvestorProfile?.AsCompany();

    /// <summary>Seals what somebody wrote, for a place that <see cref="Between"/> names.</summary>
    public string Sealed(EntityId between, string text, string field = Said) =>
        keys.Of(between.Tenant).SealAlike(between.Key, field, text);

    /// <summary>The key the node keeps for an investor who signs with none of his own: one for each intent, so that contracts do not lead to each other.</summary>
    public ISigner KeptKeyOf(IntentId intent) => new Ed25519Signer(Node.Keys.Writer($"investor/{intent}").KeyPair);

    /// <summary>As <see cref="OwnIn"/>, but none where the book is out of service.</summary>
    private IReadOnlyList<(IntentId Id, ProjectKey Project, IntentStatus Status)> SoundIn(TenantId tenant, ActorId investor) =>
        Node.BooksOf(tenant).ReadIfSound("funding", book => IntentRows.OfInvestor(book, investor));

    private TenantId? LenderWhere(Func<TenantId, bool> isMeant) => Lenders.Where(isMeant).Cast<TenantId?>().FirstOrDefault();

    private IEnumerable<TenantId> Lenders => Node.Organizations.Select(one => one.Id).Where(Node.Has);
}
