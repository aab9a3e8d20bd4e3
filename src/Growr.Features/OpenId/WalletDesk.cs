using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.OpenId;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Features.Credentials;
using Growr.Features.Loans;

namespace Growr.Features.OpenId;

/// <summary>What a borrower asks her own wallet for.</summary>
/// <param name="Tenant">The organization that verifies.</param>
/// <param name="CommandId">Same for a repeat.</param>
/// <param name="By">The borrower.</param>
/// <param name="RequestId">Made at the edge; of the result to come, too.</param>
/// <param name="Project">What she wants a loan of.</param>
/// <param name="Criteria">The project's.</param>
/// <param name="SubjectDid">Her name in the project.</param>
/// <param name="Loan">What she wants.</param>
/// <param name="Planned">What the project would make of it.</param>
internal sealed record WalletOrder(TenantId Tenant, CommandId CommandId, ActorId By, string RequestId,
    ProjectKey Project, string Criteria, string SubjectDid, LoanFacts Loan, LoanContract Planned);

/// <summary>A request to your own wallet.</summary>
/// <param name="RequestId">ID of the request, to send with `walletAnswer`.</param>
/// <param name="Link">Link that opens the wallet. Show it as a link or a QR code.</param>
/// <param name="ExpiresAt">When the link expires.</param>
internal sealed record WalletLink(string RequestId, string Link, DateTimeOffset ExpiresAt);

/// <summary>Asks wallets that are not the node's for presentations (OpenID4VP 1.0) and takes their answers.</summary>
/// <param name="node">Whose organizations verify.</param>
/// <param name="identities">Hears who answered.</param>
/// <param name="loans">Finds what the borrower already owes.</param>
/// <param name="origin">Where wallets reach this node, without a slash at the end. Never what a request says of itself:
/// it stands in what is signed.</param>
internal sealed class WalletDesk(GrowrNode node, IdentityNotes identities, LoanLookup loans, string origin)
{
    private readonly AskedWallets _asked = new(node.Settings.Clock);

    /// <summary>Opens a request and says where a wallet finds it; a repeat of the command gets the same.</summary>
    /// <exception cref="RefusedError">Nobody can meet the criteria, or too many requests wait.</exception>
    public async Task<WalletLink> AskAsync(WalletOrder order)
    {
        var id = PresentationGateway.IdOf(order.Tenant, order.RequestId);
        if (await node.Presentations.Find(id) is null)
            (await node.Presentations.Open(id, order.CommandId, order.By, PresentationNonce.New(), order.Project,
                order.Criteria)).OrThrow();
        var request = (await node.Presentations.Find(id))!;
        var asked = new AskedWallet(id, PresentationNonce.New(), order.By, order.SubjectDid, order.Loan, order.Planned,
            request.ExpiresAt);
        if (_asked.Keep(asked) is { } refusal) throw new RefusedError(refusal);
        return new WalletLink(order.RequestId, WalletRequest.LinkTo(request.Audience, $"{PlaceOf(id)}/request"),
            request.ExpiresAt);
    }

    /// <summary>What came of a request of this borrower's; null until it was answered, and once it is over.</summary>
    public async Task<VerificationResult?> ResultAsync(EntityId id, ActorId by) =>
        _asked.Find(id) is { } asked && asked.By == by ? (await node.Presentations.Find(id))?.Result : null;

    /// <summary>
    /// The command by which a wallet's answer uses a request up: nobody who is signed in can send it.
    /// </summary>
    public static CommandId CommandOf(string requestId) => new($"wallet:{requestId}");

    /// <summary>The signed request object.</summary>
    /// <exception cref="OAuthProblem">There is none, it was answered, or it is over.</exception>
    public async Task<string> RequestAsync(EntityId id)
    {
        var (asked, request) = await FindAsync(id);
        if (request.UsedBy is not null) throw Gone;
        var signer = node.Verifiers.SignerOf(id.Tenant);
        return new WalletRequest(request.Audience, $"{PlaceOf(id)}/response", request.Nonce, asked.State,
            PresentationRequest.ToDcql(CriteriaOf(id, request)))
        {
            VerifierName = node.FindOrganization(id.Tenant)?.Name,
            AsksPartners = CriteriaOf(id, request).DebtsElsewhere,
            ComparesIdentity = KycIdentity.AskedIn(CriteriaOf(id, request)).Any(),
        }.Sign(node.Settings.Clock.GetUtcNow(), request.ExpiresAt, signer);
    }

    /// <summary>
    /// Checks an answer and uses the request up. The same answer again changes nothing; another one is refused.
    /// </summary>
    /// <exception cref="OAuthProblem">It is no answer to this request, or what it shows was not made for it, is forged
    /// or broken.</exception>
    public async Task AnswerAsync(EntityId id, WalletAnswer answer)
    {
        var (asked, request) = await FindAsync(id);
        if (!CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(answer.State),
            Encoding.UTF8.GetBytes(asked.State)))
            throw OAuthProblem.BadRequest(OAuthFault.InvalidRequest("This state belongs to another request."));
        if (answer.Error is not null)
        {
            _asked.Forget(id);
            return;
        }
        var today = await node.Dates.TodayAsync(id.Tenant)
            ?? throw new InvalidOperationException("Requests are opened by organizations with a business day.");
        var reply = await node.Presentations.Submit(new SubmitPresentation
        {
            EntityId = id,
            Request = request,
            KeepsExpiry = (await node.Projects.Find(id.Tenant, request.ProjectKey))?.Offer.DecisionDays is not null,
            CommandId = CommandOf(id.Key),
            By = asked.By,
            ResultId = id.Key,
            Presentations = answer.Presentations,
            SubjectDid = asked.SubjectDid, IsFromForeignWallet = true, Loan = asked.Loan, Today = today,
            Bind = async holder =>
            {
                if (await node.Holders.BindAsync(WalletGateway.IdOf(id.Tenant, asked.By), asked.By, holder,
                    besideCredentials: true) is { } taken)
                    return taken;
                // Before there is a result: who borrows with it is looked for among others by what is noted here.
                await identities.NoteAsync(id.Tenant, asked.By, request.ProjectKey,
                    new ShownCredentials(CriteriaOf(id, request), answer.Presentations), []);
                return null;
            },
            MonthlyBurden = priced => MonthlyBurden.Of(asked.Planned, today, priced),
            AskPartners = submitted => node.Get<IPartnerDebts>().AskAsync(submitted, answer.DebtConsent),
            OtherBurdens = await loans.BurdensAsync(id.Tenant, asked.By, CriteriaOf(id, request)),
        });
        if (reply is Replies.Refused { Refusal: var refused })
            throw OAuthProblem.BadRequest(OAuthFault.InvalidRequest(refused.Message));
        var result = ((PresentationReplies.Verified)reply).Result;
        if (result.Failures.FirstOrDefault(failure => OfPresentations.Contains(failure.Check)) is { } failure)
            throw OAuthProblem.BadRequest(
                OAuthFault.InvalidRequest($"A presentation was not accepted ({failure.Reason})."));
    }

    private async Task<(AskedWallet Asked, PresentationView Request)> FindAsync(EntityId id) =>
        _asked.Find(id) is { } asked && await node.Presentations.Find(id) is { } request
            ? (asked, request)
            : throw Gone;

    private static EligibilityCriteria CriteriaOf(EntityId id, PresentationView request) =>
        EligibilityCriteria.TryParse(request.Criteria, out var criteria, out _)
        ? criteria
        : throw new InvalidOperationException($"The criteria of {id} cannot be read any more.");

    private string PlaceOf(EntityId id) => $"{origin}/openid4vp/{id.Tenant}/{id.Key}";

    private static OAuthProblem Gone => OAuthProblem.NotFound("There is no such request, or it has expired.");

    // Made for this request, well-formed, of one holder, signed: what a wallet can do right or wrong. The rest is
    // between verifier and borrower.
    private static readonly int[] OfPresentations = [Checks.Request, Checks.Form, Checks.Holder, Checks.Signature];
}
