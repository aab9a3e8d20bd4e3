using Growr.Actors.Tenancy;

namespace Growr.Web.Portals;

/// <summary>The navigation: the places that the table of rights opens to a person.</summary>
internal static class Places
{
    public static IEnumerable<MenuEntry> Of(Visit visit)
    {
        var (T, loans) = (visit.Words, visit.Caller.RightTo(Act.ReadLoans));
        var (isInvestor, isOperator) = (loans == Scope.FundedPseudonymously, visit.May(Act.ManageNode));
        var isGuest = !visit.Caller.IsSignedIn && !visit.IsUnderOwnName
            && visit.Path.Split('/')[0] is "" or "borrow" or "projects" or "impact" or "lenders";
        var isFundAdmin = visit.Caller.IsOfFund && visit.May(Act.ManageOrganization);
        var isOfficeAdmin = !visit.Caller.IsOfFund && visit.May(Act.ManageOrganization);
        var (lending, finance, hosting, care) = (T["Lending"], T["Finance"], T["Hosting"], T["Maintenance"]);
        (MenuEntry Entry, bool IsOpen)[] all =
        [
            (new("my", T["Loan"]), loans == Scope.Self),
            (new("my/record", T["Record"]), loans == Scope.Self),
            (new("my/offers", T["Apply"]), loans == Scope.Self),
            (new("my/help", T["Help"]), loans == Scope.Self),
            (new("office", T["Today"], Icons.Home), IsOffice(visit)),
            (new("office/inbox", T["Inbox"], Icons.Tray), visit.May(Act.CollectCash) && IsOffice(visit)),
            (new("office/round", T["Collection sheet"], Icons.Sheet, lending), IsOffice(visit)),
            (new("office/groups", T["Groups"], Icons.Circle, lending),
                IsOffice(visit) && visit.Organization?.AgentCashMax is not null),
            (new("office/loans", T["Loans"], Icons.Paper, lending), IsOffice(visit)),
            (new("office/committee", T["Credit committee"], Icons.Tray, lending),
                visit.Sees(Act.DecideLoans) && visit.Organization?.HasCommittee == true),
            (new("office/people", T["People"], Icons.People, lending), IsOffice(visit)),
            (new("office/projects", T["Projects"], Icons.Sprout, lending), visit.Sees(Act.ManageProjects)),
            (new("office/money", T["Money"], Icons.Note, finance), IsOffice(visit)),
            (new("office/month", T["Month end"], Icons.Calendar, finance), visit.Sees(Act.MoveLoans)),
            (new("office/reports", T["Reports"], Icons.Chart, finance), visit.Sees(Act.MoveLoans)),
            (new("office/settings/approvals", T["Approvals"], Icons.People), visit.IsAuditor),
            (new("audit", T["Audit log"], Icons.Book), visit.IsAuditor),
            (new("office/settings", T["Settings"], Icons.Sliders), isOfficeAdmin),
            (new("invest", T["Discover"], Icons.Compass), isInvestor),
            (new("invest/portfolio", T["Portfolio"], Icons.Case), isInvestor),
            (new("invest/remote", T["Investments"], Icons.Globe), isInvestor && visit.IsInNetwork),
            (new("invest/live", T["Books"], Icons.Book), isInvestor && !visit.Caller.IsOfFund),
            (new("invest/statements", T["Statements"], Icons.Paper), isInvestor),
            (new("fund/people", T["People"], Icons.People), isFundAdmin),
            (new("office/settings", T["Settings"], Icons.Sliders), isFundAdmin),
            (new("node", T["Node"], Icons.Pulse), visit.IsAlsoOperator && !isOperator),
            (new("node", T["Health"], Icons.Pulse), isOperator),
            (new("node/organizations", T["Organizations"], Icons.Building, hosting), isOperator),
            (new("node/usage", T["Usage"], Icons.Chart, hosting), isOperator),
            (new("node/people", T["People"], Icons.People, hosting), isOperator),
            (new("node/network", T["Network"], Icons.Globe, hosting), isOperator),
            (new("node/backups", T["Backups"], Icons.Box, care), isOperator),
            (new("node/keys", T["Keys"], Icons.Key, care), isOperator),
            (new("node/jobs", T["Jobs"], Icons.Clock, care), isOperator),
            (new("node/settings", T["Settings"], Icons.Sliders), isOperator),
            (new("./", T["Your organization"], Icons.Home), visit.IsAlsoOperator && isOperator),
            (new("borrow", T["Borrow"], Icons.Note), isGuest),
            (new("projects", T["Invest"], Icons.Sprout), isGuest),
            (new("impact", T["Impact"], Icons.Chart), isGuest),
            (new("sign-in", T["Sign in"], Icons.Door), isGuest),
        ];
        return all.Where(place => place.IsOpen && !visit.Caller.IsLimited).Select(place => place.Entry);
    }

    /// <summary>Of the office, a fund has only the settings.</summary>
    public static bool IsForLenders(string path) => path.ToLowerInvariant().Split('/')
        is ["office", ..] and not [_, "settings"]
        and not [_, "settings", not ("partners" or "backups" or "lending" or "days" or "lists")];

    public static bool IsOffice(Visit visit) =>
        visit.Caller.RightTo(Act.ReadLoans) is Scope.OwnOrganization or Scope.AssignedBorrowers;
}

/// <summary>A link of the menu.</summary>
/// <param name="Path">Where it leads.</param>
/// <param name="Name">Its label.</param>
/// <param name="Icon">One of <see cref="Icons"/>.</param>
/// <param name="Group">The heading that it shares with its neighbours.</param>
internal sealed record MenuEntry(string Path, string Name, string? Icon = null, string? Group = null);
