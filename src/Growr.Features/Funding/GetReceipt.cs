using System.Text.Json.Nodes;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Funding;

/// <summary>The signed receipt for money that arrived and counts; null if there is none that you may see.</summary>
[Needs(Act.HandleFunding), Costly]
internal sealed record GetReceipt(FundingKey FundingKey) : Query<ReceiptView?>
{
    protected override async Task<ReceiptView?> RunAsync(Call call)
    {
        call.Needs(Scope.OwnOrganization, Scope.ReadOwn);
        var isAdmin = call.Scope == Scope.OwnOrganization;
        foreach (var lender in call.Node.Organizations.Where(one => call.Node.Keeps(one.Id)))
        {
            if (isAdmin && lender.Id != call.Tenant)
                continue;
            var books = call.Node.BooksOf(lender.Id);
            await (isAdmin ? books.CaughtUpAsync() : call.Node.Guard.WaitAsync(lender.Id, books.CaughtUpIfHereAsync));
            var row = (isAdmin ? RowIn(books) : call.Node.Guard.Read(lender.Id, () => RowIn(books))).FirstOrDefault();
            if (row is not null && (isAdmin || (string?)row["investorRef"] == call.User.Value))
                return (string?)row["receipt"] is { } receipt
                    ? new ReceiptView(FundingKey, new ProjectKey(row.Text("projectKey")), lender.Name, receipt)
                    : null;
        }
        return null;
    }

    private IEnumerable<JsonObject> RowIn(TenantBooks books) => books.Read("funding").Rows("f/")
        .Select(row => row.Value).Where(row => row.Text("key") == FundingKey.Value).Take(1);
}
