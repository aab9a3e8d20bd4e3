using System.Collections.Immutable;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Credentials;

/// <summary>
/// Checks what a borrower showed, or what the node shows with the borrower's consent. This uses up the request. The
/// signed result names the checks, never the values of claims.
/// </summary>
[Needs(Act.VerifyCredentials), OnRepeat(Repeat.RunAgain)]
internal sealed record ValidateVC(VCToValidate Shown) : Command<VerificationResult>
{
    protected override async Task<VerificationResult> RunAsync(Call call)
    {
        if (!Ids.IsValid(Shown.RequestId))
            throw RefusedError.Invalid("shown.requestId", $"{TypedText.Quoted(Shown.RequestId)} is not the ID of a "
                + $"request. Send the one that `createPresentationRequest` gave.");
        var (id, record) = await call.Get<Borrowers>().OfAsync(call, Shown.BorrowerId);
        var request = await call.FindRequestAsync(Shown.RequestId) ?? throw NoSuchRequest;
        // A repeat after a cut: what was found then stands.
        if (Shown.ConsentId is not null && request.UsedBy == call.Command && request.Result is { } earlier)
            return earlier;
        var project = await call.Node.Projects.Find(call.Tenant, request.ProjectKey) ?? throw NoSuchRequest;
        var today = await call.TodayAsync();
        var planned = PlannedLoan.Nearest(project.Offer, Shown.Loan.Amount, Shown.Loan.Duration);
        using var names = await call.Get<Borrowers>().NamesAsync((id, record));
        var reply = await call.Node.Presentations.Submit(new SubmitPresentation
        {
            EntityId = PresentationGateway.IdOf(call.Tenant, Shown.RequestId),
            Request = request,
            CommandId = call.Command,
            By = call.User,
            ResultId = Shown.RequestId,
            Presentations = Shown.ConsentId is null ? Shown.Presentations : await ByConsentAsync(call, id, request),
            SubjectDid = names.In(project.Key),
            For = Shown.BorrowerId,
            // A wallet becomes a borrower's when they show it themselves, not by what somebody hands in for them.
            Bind = holder => call.Node.Holders.CheckAsync(id, call.User, holder),
            Loan = Shown.Loan,
            Today = today,
            MonthlyBurden = priced => MonthlyBurden.Of(planned, today, priced),
            OtherBurdens = await call.Get<LoanLookup>()
                .BurdensAsync(call.Tenant, Shown.BorrowerId, Presenting.CriteriaOf(request.Criteria)),
        });
        return ((PresentationReplies.Verified)reply.OrThrow()).Result;
    }

    private static RefusedError NoSuchRequest => new(Codes.VcInvalid, "There is no such request. Ask for a new one.");

    /// <summary>Shows what a request asks for out of a record whose person has agreed; the record notes it.</summary>
    private Task<ImmutableArray<Presentation>> ByConsentAsync(Call call, EntityId record, PresentationView request)
    {
        if (!Shown.Presentations.IsEmpty)
            throw RefusedError.Invalid("shown.presentations",
                "Leave this out if you give `consentId`: the node then shows the credentials itself.");
        if (request.For != Shown.BorrowerId)
            throw NoSuchRequest;
        return call.PresentAsync(new PresentOrder
        {
            EntityId = record,
            CommandId = new CommandId($"{call.Command}:shown"),
            By = call.User,
            Criteria = Presenting.CriteriaOf(request.Criteria),
            Nonce = request.Nonce,
            Audience = request.Audience,
            Project = request.ProjectKey,
            Purpose = Presenting.ApplyPurpose,
            ConsentId = Shown.ConsentId,
        });
    }
}
