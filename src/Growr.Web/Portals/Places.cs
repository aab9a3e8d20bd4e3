using Growr.Actors.Tenancy;

namespace Growr.Web.Portals;

/// <summary>The navigation: the places that the table of rights opens to a person.</summary>
internal static class Places
{
    public static IEnumerable<(string Path, string Name)> Of(Visit visit)
    {
        var (T, loans) = (visit.Words, Rights.Of(visit.Caller.Role, Act.ReadLoans));
        var (isInvestor, isOperator) = (loans == Scope.FundedPseudonymously, visit.May(Act.ManageNode));
        var isGuest = !visit.Caller.IsSignedIn && visit.Path.Split('/')[0] is "" or "borrow" or "projects" or "impact";
        (string Path, string Name, bool IsOpen)[] all =
        [
            ("my", T["Loan"], loans == Scope.Self),
            ("my/record", T["Record"], loans == Scope.Self),
            ("my/offers", T["Apply"], loans == Scope.Self),
            ("my/help", T["Help"], loans == Scope.Self),
            ("office", T["Today"], IsOffice(visit)),
            ("office/inbox", T["Inbox"], visit.May(Act.MoveLoans)),
            ("office/round", T["Collection sheet"], IsOffice(visit)),
            ("office/loans", T["Loans"], IsOffice(visit)),
            ("office/people", T["People"], IsOffice(visit)),
            ("office/projects", T["Projects"], visit.May(Act.ManageProjects)),
            ("office/money", T["Money"], IsOffice(visit)),
            ("office/month", T["Month end"], visit.May(Act.ManageOrganization)),
            ("office/reports", T["Reports"], visit.May(Act.ManageOrganization)),
            ("office/settings", T["Settings"], visit.May(Act.ManageOrganization)),
            ("invest", T["Discover"], isInvestor),
            ("invest/portfolio", T["Portfolio"], isInvestor),
            ("invest/remote", T["Other nodes"], isInvestor && visit.IsInNetwork),
            ("invest/live", T["Books"], isInvestor),
            ("invest/statements", T["Statements"], isInvestor),
            ("node", T["Health"], isOperator),
            ("node/organizations", T["Organizations"], isOperator),
            ("node/people", T["People"], isOperator),
            ("node/network", T["Network"], isOperator),
            ("node/backups", T["Backups"], isOperator),
            ("node/keys", T["Keys"], isOperator),
            ("node/jobs", T["Jobs"], isOperator),
            ("node/settings", T["Settings"], isOperator),
            ("borrow", T["Borrow"], isGuest),
            ("projects", T["Invest"], isGuest),
            ("impact", T["Impact"], isGuest),
            ("sign-in", T["Sign in"], isGuest),
        ];
        return all.Where(place => place.IsOpen && !visit.Caller.IsLimited).Select(place => (place.Path, place.Name));
    }

    public static bool IsOffice(Visit visit) =>
        Rights.Of(visit.Caller.Role, Act.ReadLoans) is Scope.OwnOrganization or Scope.AssignedBorrowers;
}
