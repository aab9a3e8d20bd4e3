using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Tenancy;
using Growr.Host.Api.Loans;
using GraphQL.Types;

namespace Growr.Host.Api.Funding;

/// <summary>Signed receipts of capital: for the organization and who paid, and for everybody to check.</summary>
internal static class ReceiptFields
{
    public static void Add(Gate query, RecordTypes types, LendingDesk desk)
    {
        query.Search("getReceipt", "The signed receipt for money that arrived and counts; null if there is none that "
            + "you may see.", types.Output<ReceiptView>("FundingReceipt"), Access.To(Act.HandleFunding),
            async call => await FindAsync(desk, call) is { } found ? RecordValue.Of(found) : null, new QueryArgument(RecordTypes.Required(new IdGraphType())) { Name = "fundingKey" });
        query.Field("verifyReceipt", "Checks whether a receipt was signed by the organization that it names, and shows "
            + "its content. A receipt cannot show whether the money was paid back later.",
            RecordTypes.Required(types.Output<ReceiptCheck>()), Access.Anyone, call => Task.FromResult<object?>(RecordValue.Of(Check(desk, call.Text("receipt")))),
            new QueryArgument(RecordTypes.Required(new StringGraphType())) { Name = "receipt" });
    }

    private static async Task<ReceiptView?> FindAsync(LendingDesk desk, ApiCall call)
    {
        call.Needs(Scope.OwnOrganization, Scope.ReadOwn);
        var (key, isOwnOrganization) = (call.Id("fundingKey"), call.Scope == Scope.OwnOrganization);
        foreach (var organization in desk.Node.Organizations.Where(one => desk.Node.Has(one.Id) && (!isOwnOrganization || one.Id == call.Caller.Tenant)))
        {
            var books = desk.Node.BooksOf(organization.Id);
            await (isOwnOrganization ? books.CaughtUpAsync() : books.CaughtUpIfHereAsync());
            var row = books.Read("funding").Rows("f/").Select(row => row.Value).FirstOrDefault(row => Text(row, "key") == key);
            if (row is null || (!isOwnOrganization && Text(row, "investorRef") != call.Caller.User.Value)) continue;
            return Text(row, "receipt") is { } receipt ? new ReceiptView(new FundingKey(key), new ProjectKey(Text(row, "projectKey")!), organization.Name, receipt) : null;
        }
        return null;
    }

    /// <summary>By the DID in the receipt itself: an organization of this node, or one whose DID is its key.</summary>
    private static ReceiptCheck Check(LendingDesk desk, string text)
    {
        if (!Jws.TryParse(text, CharsMax, out var jws, takesSandbox: true) || jws.Type != FundingReceipt.Type
            || jws.Payload.Text("originatorDid") is not { } did) return ReceiptCheck.No("This is not a receipt.");
        if (jws.IsSandbox) return ReceiptCheck.No("This receipt was signed by a sandbox, to try things out: no money came in.");
        var organization = desk.Node.Organizations.FirstOrDefault(one => desk.Node.Verifiers.SignerOf(one.Id).Did() == did);
        VerificationKey? key = organization is not null ? desk.Node.Verifiers.SignerOf(organization.Id).Key : DidKey.TryParse(did, out var own) ? own : null;
        if (key is null)
            return ReceiptCheck.No("This node does not know the key of the organization that the receipt names.");
        if (jws.KeyId?.Split('#')[0] != did || !jws.IsSignedBy(key))
            return ReceiptCheck.No("The receipt was not signed by the organization that it names.");
        return new ReceiptCheck(true, null, organization?.Name, JsonNode.Parse(jws.Payload.GetRawText())!.AsObject());
    }

    private static string? Text(JsonObject row, string name) => row[name]?.GetValue<string>();

    // A receipt has some six hundred, with the longest proof.
    private const int CharsMax = 8 * 1024;
}

/// <summary>A signed receipt for capital. Anybody can check it with the organization's DID.</summary>
/// <param name="FundingKey">Key of the entry that it is for.</param>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Organization">Name of the organization that signed it.</param>
/// <param name="Receipt">The receipt, a compact JWS of type growr-receipt+jwt.</param>
internal sealed record ReceiptView(FundingKey FundingKey, ProjectKey ProjectKey, string Organization, string Receipt);

/// <summary>The result of checking a receipt.</summary>
/// <param name="IsValid">True if it was signed by the organization that it names.</param>
/// <param name="Reason">What is wrong with the receipt; null if it is valid.</param>
/// <param name="Organization">Name of the organization that signed it; null if it is not on this node.</param>
/// <param name="Content">Content of the receipt; null if it is not valid.</param>
internal sealed record ReceiptCheck(bool IsValid, string? Reason, string? Organization, JsonObject? Content)
{
    public static ReceiptCheck No(string reason) => new(false, reason, null, null);
}
