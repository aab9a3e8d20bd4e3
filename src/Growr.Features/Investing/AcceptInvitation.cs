using Growr.Actors.Funding;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Documents;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Projects;

namespace Growr.Features.Investing;

/// <summary>
/// Accepts an invitation with an amount, and returns the contract to sign. Calling this again makes a new contract, and
/// the earlier one is void.
/// </summary>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record AcceptInvitation(IntentId IntentId, CommitmentForm Commitment) : Command<DocumentView>
{
    protected override async Task<DocumentView> RunAsync(Call call)
    {
        call.Needs(Scope.Own);
        var (node, desk, form) = (call.Node, call.Get<IntentDesk>(), Commitment);
        var (id, intent) = await desk.IntentAsync(call, IntentId);
        var isRepeat = await node.Intents.HasDone(id, call.Command);
        if (!isRepeat)
            await call.RequireNoResetAsync();
        var project = isRepeat
            ? (await node.Projects.Find(id.Tenant, intent.ProjectKey))!
            : await call.TakingMoneyAsync(id.Tenant, intent);
        var source = project.Funding
            .FirstOrDefault(one => one.Source.Id == form.SourceId
                && (isRepeat || (one.Status == FundingStatus.Active && !OwnSource.Is(one.Source))))?.Source
            ?? throw new RefusedError(
                Codes.NotFound, "The project has no open source of capital with this ID.", "commitment.sourceId");
        Check(source);
        if (!isRepeat)
            AddressChecksum.Require(source, form.InvestorAddress, "commitment.investorAddress");
        var sources = call.Get<IWatchedSources>();
        var address = isRepeat || intent.Status is not (IntentStatus.Invited or IntentStatus.Confirmed)
            ? intent.Contract?.Commitment.FundingAddress
            : await sources.AddressAsync(id.Tenant, project.Key, source, IntentId);
        var printed = source with { FundingAddress = address ?? source.FundingAddress };
        Check(printed);
        var did = form.InvestorDid ?? desk.KeptKeyOf(IntentId).Did();
        var today = await call.Node.TodayAsync(id.Tenant);
        var senior = source.Tranche == Tranche.Senior
            ? (await node.Funding.Find(id.Tenant, project.Key))!.Senior
            : null;
        if (!isRepeat && senior?.OfferFault(today) is { } closed)
            throw new RefusedError(closed);
        var days = isRepeat ? intent.Contract?.Commitment.Terms : senior?.Terms;
        var creditor = await desk.CompanyOfAsync(call.User) is { } company
            ? new Creditor(company.LegalName, company.RegistrationNumber, company.Country, form.InvestorAddress.Trim())
            : null;
        // A repeat gives the text that was offered, also after an update.
        var text = isRepeat
            ? intent.Contract?.Commitment.TextVersion
            : await NewTextAsync(call, id.Tenant, project.Key, source);
        var contract = new InvestorContract(IntentId.Value, did, form.Amount, today)
        { TextVersion = text, Terms = days, Creditor = creditor }
            .Write(node.FindOrganization(id.Tenant)!, node.Verifiers.SignerOf(id.Tenant).Did(), project, printed);
        var commitment = new Commitment(
            form.Amount, source.Id, did, desk.Sealed(id, form.InvestorAddress.Trim(), "address"),
            form.TaxData is { } tax ? desk.Sealed(id, tax, "tax") : null, contract.Hash)
        { Terms = days };
        var accept = new IntentCommands.AcceptInvitation(
            id, call.Command, call.User, IntentId, commitment with { TextVersion = text, FundingAddress = address },
            source);
        // The document names today, so a repeat on a later day could not write it again.
        if (!isRepeat && IsPossible(accept, intent, call.Now))
            node.Documents.Keep(id.Tenant, contract, () => []);
        await desk.DoAsync(call, accept);
        var counts = (await node.Intents.Find(id.Tenant, IntentId))!.Contract!;
        if (counts.Commitment.Hash == contract.Hash)
            node.Documents.Keep(id.Tenant, contract, () => []);
        return call.Shown(id.Tenant, counts);
    }

    private async Task<int> NewTextAsync(Call call, TenantId lender, ProjectKey project, FundingSource source)
    {
        var isWatched = call.Get<IWatchedSources>().IsWatched(source);
        var sharesByTime = source.Tranche == Tranche.Junior;
        if (sharesByTime)
            await call.Get<JuniorSharing>().RequireByTimeAsync(lender, project, IntentId);
        return PlainInvestorContract.CostsVersionFor(isWatched, sharesByTime);
    }

    private static bool IsPossible(IntentCommands.AcceptInvitation accept, Intent intent, DateTimeOffset now) =>
        new ProjectInvestor(accept.EntityId, [intent], 0).Decide(accept, EventMeta.OfStep(accept.EntityId, 0, now))
            is Decision<IIntentEvent>.Accepted;

    private void Check(FundingSource source)
    {
        if (RepaymentAddress.FaultOf(source, Commitment.InvestorAddress.Trim()) is { } fault)
            throw RefusedError.Invalid("commitment.investorAddress", fault);
        if (Commitment.TaxData is { Length: > TaxDataLengthMax })
            throw RefusedError.Invalid(
                "commitment.taxData", $"The tax data can have at most {TaxDataLengthMax} characters.");
        if (Commitment.InvestorDid is { } own && !DidKey.TryParse(own, out _))
            throw RefusedError.Invalid("commitment.investorDid",
                $"{TypedText.Quoted(own)} is not a did:key that can sign. Use one with an Ed25519 or P-256 key.");
    }

    private const int TaxDataLengthMax = 500;
}
