using System.Diagnostics;
using Growr.Actors.Books;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Features.Investing;
using Growr.Features.Ledgers;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Network.Guests;

/// <summary>
/// Takes a guest's step with the use case that an investor of this node would call. Keys cost nothing, so whatever
/// refuses a stranger is checked before an account is made or the audit log is written.
/// </summary>
internal sealed class GuestSteps(GuestAccounts guests, GuestLimits limits, IntentDesk desk, KnownNodes nodes)
{
    // The requests to one organization are counted and stored one after the other.
    private readonly KeyedLock _turns = new();

    /// <exception cref="RefusedError">The step was not taken.</exception>
    public async Task TakeAsync(GuestRequest request)
    {
        Input.Required(request.Signed.CommandId?.Value, "commandId");
        if (request.Account is not null)
            limits.TakeStep(request.Call.User);
        // The lender blocks a node whose keys were stolen, so that a thief cannot do these in the investor's name.
        if (request.Signed.Action is (InvestAction.WaiveBreach or InvestAction.ChangeDetails)
            && await IsBlockedAsync(request))
            throw new RefusedError(Codes.Forbidden, "This lender has blocked your node. Talk to the lender.");
        Task step = request.Signed.Action switch
        {
            InvestAction.RequestInvitation => _turns.RunAsync([request.Call.Tenant.Value], () => AskAsync(request)),
            _ when request.Account is null => throw RefusedError.NotFound("No such intent."),
            InvestAction.AcceptInvitation => AcceptAsync(request, request.Arguments<AcceptInvitation>()),
            InvestAction.SignContract => SignAsync(request, request.Arguments<SignContract>()),
            InvestAction.RejectInvitation => request.DoAsync(request.Arguments<RejectInvitation>()),
            InvestAction.WithdrawIntent => request.DoAsync(request.Arguments<WithdrawIntent>()),
            InvestAction.WaiveBreach => request.DoAsync(request.Arguments<WaiveBreach>()),
            InvestAction.AnnounceFunding => AnnounceAsync(request, request.Arguments<AnnounceFunding>()),
            InvestAction.Paid or InvestAction.Received or InvestAction.Disputed => NoteAsync(request),
            InvestAction.ChangeDetails => ChangeAsync(request, request.Arguments<Changed>()),
            var other => throw new UnreachableException($"{other}"),
        };
        await step;
    }

    private async Task<IntentView> AskAsync(GuestRequest request)
    {
        var (call, ask, claimed) = (request.Call, request.Arguments<RequestInvitation>(), request.Claimed());
        var place = desk.Between(call.User, call.Tenant, ask.ProjectKey);
        if (request.Account is null || !await call.Node.Intents.HasDone(place, call.Command))
        {
            await RefuseBlockedAsync(request);
            Check(call, ask);
            if (await nodes.TrustAsync(request.Sent.Node) == NodeTrust.Unknown)
                await limits.TakeRequestAsync(place, call.Command, request.Sent.Host);
            await guests.KeepAsync(call.Tenant, claimed);
        }
        return await request.DoAsync(ask);
    }

    /// <summary>The use case would also find the projects of other organizations.</summary>
    private void Check(Call call, RequestInvitation ask)
    {
        Input.Words(ask.Message, "message");
        var project = call.Books.Read("projects").Row(BookKeys.Project(ask.ProjectKey));
        if (project is null || (string?)project["status"] != "ACTIVATED" || (bool?)project["isInviteOnly"] == true
            || ((bool?)project["isPublic"] != true
                && desk.OwnIn(call.Tenant, call.User).All(own => own.Project != ask.ProjectKey)))
            throw new RefusedError(Codes.Forbidden, "This project does not take requests from investors.");
        var currency = (string?)project["currency"];
        if (ask.Amount is { } amount && (amount.IsNegative || amount.Currency.Code != currency))
            throw RefusedError.Invalid("amount", $"{amount} is not possible: this project takes {currency}.");
    }

    private async Task AcceptAsync(GuestRequest request, AcceptInvitation accept)
    {
        if (accept.Commitment.InvestorDid != request.Signed.Investor)
            throw RefusedError.Invalid("commitment.investorDid", "The contract must name the key that signs the call.");
        if (await IsNewAsync(request.Call, accept.IntentId))
        {
            await RefuseBlockedAsync(request);
            await guests.KeepAsync(request.Call.Tenant, request.Claimed());
        }
        await request.DoAsync(accept);
    }

    private async Task SignAsync(GuestRequest request, SignContract sign)
    {
        if (await IsNewAsync(request.Call, sign.IntentId))
            await RefuseBlockedAsync(request);
        await request.DoAsync(sign);
    }

    private async Task AnnounceAsync(GuestRequest request, AnnounceFunding announce)
    {
        await RefuseBlockedAsync(request);
        await request.DoAsync(announce);
    }

    /// <summary>A note names its project, because a restored lender may have lost the newest intent.</summary>
    private Task<InvestorLedger> NoteAsync(GuestRequest request)
    {
        var (call, project) = (request.Call, request.Arguments<Noted>().ProjectKey);
        var intent = desk.OwnIn(call.Tenant, call.User).Where(own => own.Project == project)
            .Select(own => (IntentId?)own.Id).FirstOrDefault() ?? throw RefusedError.NotFound("No such intent.");
        if (request.Sent.Call.Length > LedgerNotes.CallCharsMax || LedgerNotes.LineOf(request.Signed) is not { } line)
            throw RefusedError.Invalid("arguments", "This note cannot be read.");
        var signed = new StoredNote(line, request.Sent.Call);
        return request.DoAsync<InvestorLedger>(line.Kind switch
        {
            LineKind.Paid => new NotePayment(intent, line.Amount, line.On, "") { Signed = signed },
            LineKind.Received => new ConfirmRefundReceived(intent, line.Amount, line.On) { Signed = signed },
            _ => new DisputeEntry(intent, request.Arguments<Disputed>().FundingKey, "") { Signed = signed },
        });
    }

    private async Task ChangeAsync(GuestRequest request, Changed changed)
    {
        var (call, claimed) = (request.Call, request.Claimed());
        var (_, intent) = await desk.IntentAsync(call, changed.IntentId);
        if (changed.InvestorAddress is { } account)
            await request.DoAsync(new ChangeDetails(changed.IntentId, account));
        // What was erased after the end of an investment does not come back.
        if (!intent.IsActive)
            return;
        await guests.KeepAsync(call.Tenant, claimed);
        if (claimed.Contact is { } contact)
            await guests.SetContactAsync(call.User, contact);
    }

    /// <summary>A repeat keeps its answer after a block, and does not bring an erased name back.</summary>
    private async Task<bool> IsNewAsync(Call call, IntentId intent) =>
        !await call.Node.Intents.HasDone((await desk.IntentAsync(call, intent)).Id, call.Command);

    private async Task RefuseBlockedAsync(GuestRequest request)
    {
        if (await IsBlockedAsync(request))
            throw new RefusedError(Codes.Forbidden, "This lender takes no new investments from your node.");
    }

    /// <summary>A guest's node is also known when it does not say who it is this time.</summary>
    private async Task<bool> IsBlockedAsync(GuestRequest request) =>
        await nodes.TrustAsync(request.Sent.Node) == NodeTrust.Blocked
        || await nodes.TrustAsync(request.Account?.NodeDid) == NodeTrust.Blocked;

    private sealed record Noted(ProjectKey ProjectKey);

    private sealed record Disputed(FundingKey FundingKey);

    private sealed record Changed(IntentId IntentId, string? InvestorAddress = null);
}
