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
            await (isAdmin ? books.CaughtUpAsync() : books.CaughtUpIfHereAsync());
            var row = books.Read("funding").Rows("f/").FirstOrDefault(one => one.Value.Text("key") == FundingKey.Value)
                .Value;
            if (row is not null && (isAdmin || (string?)row["investorRef"] == call.User.Value))
                return (string?)row["receipt"] is { } receipt
                    ? new ReceiptView(FundingKey, new ProjectKey(row.Text("projectKey")), lender.Name, receipt)
                    : null;
        }
        return null;
    }
}
