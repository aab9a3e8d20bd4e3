using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Api.Loans;
using GraphQL.Types;

namespace Growr.Host.Api.Funding;

/// <summary>The investor's side: one's own positions, and the loans one has funded, without a person.</summary>
internal static class PortfolioFields
{
    public static void Add(Gate query, RecordTypes types, LendingDesk desk)
    {
        query.Search("portfolio", "Your investments: what you have paid in, where, and what came back.",
            RecordTypes.Required(Page.TypeOf(types, "Position", types.Output<Position>())),
            Access.To(Act.HandleFunding), call =>
        {
            call.Needs(Scope.ReadOwn);
            return Task.FromResult<object?>(BookPage.Of(call, Positions(desk, call), "position/", one => one.SourceId is { } source ? $"{one.ProjectKey}/{source}" : one.ProjectKey.Value, RecordValue.Of));
        }, BookPage.Arguments());
        query.Search("fundedLoans", "The loans of a project that you have invested in, without their borrowers.",
            RecordTypes.Required(Page.TypeOf(types, "FundedLoan", types.Output<FundedLoan>())),
            Access.To(Act.ReadLoans),
            async call =>
            {
                call.Needs(Scope.FundedPseudonymously);
                var project = new ProjectKey(call.Id("projectKey"));
                // Of a project that one has not funded there are none, whether it exists or not.
                if (Positions(desk, call).FirstOrDefault(position => position.ProjectKey == project && position.PaidIn.IsPositive) is not { } position) return Page.Empty;
                var books = desk.Node.BooksOf(position.OrganizationId);
                await books.CaughtUpIfHereAsync();
                var rows = books.Read("loans").Rows(BookKeys.Loan(project, "")).Select(row => row.Value);
                return BookPage.Of(call, rows, "ref/", row => FundedLoan.Text(row, "loanRef"), row => RecordValue.Of(FundedLoan.Of(row)));
            }, [new QueryArgument(RecordTypes.Required(new IdGraphType())) { Name = "projectKey" }, .. BookPage.Arguments()]);
    }

    /// <summary>LIMIT: reads every movement of capital on the node; an index by investor is needed when these are many.</summary>
    private static List<Position> Positions(LendingDesk desk, ApiCall call) =>
    [
        .. from organization in desk.Node.Organizations
           where desk.Node.Has(organization.Id)
           let rows = desk.Node.BooksOf(organization.Id).Read("funding").Rows("f/").Select(row => row.Value).Where(row => row["reverts"] is null).ToList()     // what was reverted says so itself
           let own = rows.Where(row => Text(row, "investorRef") == call.Caller.User.Value).ToList()
           let intents = own.Select(IntentOf).OfType<(string, string)>().ToHashSet()      // of one project: others count their own
           from position in rows.Where(row => own.Contains(row) || (Text(row, "investorRef") is null && IntentOf(row) is { } intent && intents.Contains(intent)))
               .GroupBy(row => (Project: Text(row, "projectKey")!, Source: Text(row, "fundingId")))
           select Position.Of(organization, position.Key.Project, position.Key.Source, [.. position]),
    ];

    private static (string Project, string Intent)? IntentOf(JsonObject row) => Text(row, "intentId") is { } intent ? (Text(row, "projectKey")!, intent) : null;

    private static string? Text(JsonObject row, string name) => row[name]?.GetValue<string>();
}
