using System.Text.Json;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Tenancy;
using Growr.Features.Investing;

namespace Growr.Features.Network.Guests;

/// <summary>Answers investors on other nodes, on the home of the organization.</summary>
/// <remarks>They have their own table, so that code for signing in or sending e-mail cannot find them.</remarks>
internal sealed class GuestDesk(
    Gate gate, GuestAccounts guests, GuestSteps steps, GuestStatements statements, InvestorsBooks books,
    LongAnswers answers)
{
    public async Task<GuestAnswer> AnswerAsync(GuestCall sent)
    {
        try { return await AnswerAsync(await ReadAsync(sent)); }
        catch (RefusedError refused)
        {
            // Only the code tells the peer that it can try again.
            return new(null, refused.Refusal is { Retryable: true, Code: not Codes.RateLimited }
                ? PeerCalls.NotNow
                : refused.Refusal);
        }
    }

    private async Task<GuestRequest> ReadAsync(GuestCall sent)
    {
        if (!gate.Node.Serves(sent.Tenant)) throw new RefusedError(PeerCalls.NotNow);
        // Intents are found by the book, which must not be behind after a start.
        await gate.Node.BooksOf(sent.Tenant).WholeAsync();
        var signed = SignedForm.ReadStored<InvestCall>(sent.Call);
        var id = guests.IdOf(sent.Tenant, signed.Investor);
        var call = gate.Admit(new(Role.Investor, id, sent.Tenant, null) { IsGuest = true }, Handling);
        return new(sent, signed, call with { ClientId = signed.CommandId?.Value }, await guests.FindAsync(id));
    }

    private async Task<GuestAnswer> AnswerAsync(GuestRequest request)
    {
        switch (request.Signed.Action)
        {
            case InvestAction.GetContract:
                return AnswerOf(await gate.AskAsync(request.Call.Caller, request.Arguments<GetContract>())
                    ?? throw new RefusedError(Codes.IllegalState,
                        "There is no contract yet. The investor must accept the invitation first."));
            case InvestAction.FollowLoans:
                return await FollowAsync(request.Call, request.Arguments<Followed>().ProjectKey);
            case InvestAction.Statements when request.Arguments<WantedPart>() is { PartOf: { } id } wanted:
                return AnswerOf(new StatementPart(answers.PartOf(request.Call.User, id, wanted.Number)));
            case not InvestAction.Statements:
                await steps.TakeAsync(request);
                break;
        }
        var signed = await statements.SignAsync(request.Call, request.Signed.Investor);
        return AnswerOf(answers.Fit(request.Call.User, signed));
    }

    private async Task<GuestAnswer> FollowAsync(Call call, ProjectKey project)
    {
        // The same is said of a project that does not exist. The books can be a moment behind the intent.
        if (call.Get<IntentDesk>().OwnIn(call.Tenant, call.User)
            .Where(one => one.Project == project && one.Status == IntentStatus.Funded).ToList() is not [var own, ..]
            || await call.Node.Intents.Find(call.Tenant, own.Id) is not { Status: IntentStatus.Funded })
            throw new RefusedError(Codes.Forbidden, "You see the loans of a project only while your capital is in it.");
        var book = await books.WriteAsync(call.Organization, project);
        var answer = AnswerOf(new { Book = book.Key, Length = book.Core.Head.LengthBlocks });
        return answer with { Grant = new(book.Kind.CoreName!, own.Id) };
    }

    private static GuestAnswer AnswerOf(object value) => new(JsonSerializer.Serialize(value, PeerJson.Options));

    private sealed record Followed(ProjectKey ProjectKey);

    private sealed record WantedPart(string? PartOf = null, int Number = 0);

    private static readonly Access Handling = Access.To(Act.HandleIntents);
}
