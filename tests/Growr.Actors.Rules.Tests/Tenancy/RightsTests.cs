using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;

namespace Growr.Actors.Tests.Tenancy;

/// <summary>Golden/tenancy/rights.md is the table of who may do what, written apart from the rules.</summary>
public sealed class RightsTests
{
    /// <summary>How the document says each scope. A word it does not have here fails, so a change of the table is noticed.</summary>
    private static readonly Dictionary<string, Scope> Words = new()
    {
        ["–"] = Scope.None, ["never"] = Scope.None, ["yes"] = Scope.Any,
        ["admins of any org"] = Scope.AdminsOfAnyOrganization, ["users of own org"] = Scope.UsersOfOwnOrganization,
        ["borrowers (invite only)"] = Scope.BorrowersToInvite, ["own org"] = Scope.OwnOrganization, ["metadata"] = Scope.Metadata,
        ["own org (lending part)"] = Scope.LendingPart, ["public, or invited"] = Scope.PublicOrInvited,
        ["public + open to borrower"] = Scope.PublicOrOpenToBorrower, ["public copy"] = Scope.PublicCopy,
        ["on behalf, with borrower OTP"] = Scope.OnBehalfWithCode, ["assists"] = Scope.Assisting, ["self"] = Scope.Self,
        ["assigned borrowers"] = Scope.AssignedBorrowers, ["pseudonymous, only for funded projects"] = Scope.FundedPseudonymously,
        ["own org, two persons (maker/checker) above limit"] = Scope.OwnOrganizationTwoPersons, ["confirms"] = Scope.Confirming,
        ["own projects"] = Scope.OwnProjects, ["own"] = Scope.Own, ["read own"] = Scope.ReadOwn, ["`detect`"] = Scope.Detecting,
        ["as issuer of own org"] = Scope.AsOwnIssuer, ["requests"] = Scope.Requesting, ["call if trusted"] = Scope.IfTrusted,
        ["sees result only"] = Scope.ResultOnly, ["only with consent token"] = Scope.WithConsent,
    };

    private static readonly Dictionary<string, Act> Rows = new()
    {
        ["create organization, node config, blueprint"] = Act.ManageNode, ["invite / block users"] = Act.ManageUsers,
        ["projects: create, change, activate, close"] = Act.ManageProjects, ["projects: read"] = Act.ReadProjects,
        ["loans: apply, sign"] = Act.ApplyForLoans, ["loans: read"] = Act.ReadLoans, ["disburse, write off, reschedule"] = Act.MoveLoans,
        ["cash collection, service marking"] = Act.CollectCash, ["investment intents"] = Act.HandleIntents,
        ["funding register / refund"] = Act.HandleFunding, ["credentials: issue"] = Act.IssueCredentials,
        ["credentials: verify"] = Act.VerifyCredentials, ["SSCR content"] = Act.ReadCreditRecord,
    };

    public static TheoryData<Role, Act, string> Cells
    {
        get
        {
            var cells = new TheoryData<Role, Act, string>();
            var lines = File.ReadAllLines(Path.Combine(AppContext.BaseDirectory, "Golden/tenancy/rights.md")).Select(Split).ToList();
            var roles = lines[0][1..].Select(name => JsonSerializer.Deserialize<Role>($"\"{name}\"")).ToList();
            foreach (var line in lines.Skip(2))
                foreach (var (role, cell) in roles.Zip(line[1..])) cells.Add(role, Rows[line[0]], cell);
            return cells;
        }
    }

    [Theory]
    [MemberData(nameof(Cells))]
    public void A_role_has_exactly_the_right_the_table_gives_it(Role role, Act act, string cell)
    {
        Assert.Equal(Words[cell], Rights.Of(role, act));
        var expected = Words[cell] != Scope.None ? null : role == Role.Public ? Codes.Unauthenticated : Codes.Forbidden;
        Assert.Equal(expected, Rights.RefusalOf(role, act)?.Code);
        if (role == Role.OriginatorAdmin || act == Act.ManageNode)
            Assert.DoesNotContain("Ask an admin", $"{Rights.RefusalOf(role, act)?.Message}");
    }

    [Fact]
    public void The_table_has_every_role_but_the_auditor_and_every_action() =>
        Assert.Equal((Enum.GetValues<Role>().Length - 1) * Enum.GetValues<Act>().Count(act => !Own.ContainsKey(act)),
            Cells.Select(cell => (cell.Data.Item1, cell.Data.Item2)).Distinct().Count());

    /// <summary>Rows of our own: the document says who the callers of these actions are, or that there is a log, and has no row for them. In the order of the roles.</summary>
    private static readonly Dictionary<Act, Scope[]> Own = new()
    {
        [Act.DecideLoans] = [Scope.None, Scope.OwnOrganization, .. Enumerable.Repeat(Scope.None, 6)],
        [Act.ReadAuditLog] = [Scope.OwnOrganization, Scope.OwnOrganization, Scope.None, Scope.None, Scope.None, Scope.None, Scope.None, Scope.None],
        [Act.ReadNames] = [Scope.None, Scope.None, Scope.None, Scope.None, Scope.Self, Scope.Any, Scope.None, Scope.None],
        [Act.ExplainResults] = [Scope.None, Scope.ResultOnly, Scope.None, Scope.None, Scope.Self, Scope.None, Scope.None, Scope.None],
        [Act.ReadUsers] = [Scope.AdminsOfAnyOrganization, Scope.UsersOfOwnOrganization, Scope.AssignedBorrowers, Scope.Self, Scope.Self, Scope.Any, Scope.None, Scope.None],
        [Act.ChangeUsers] = [Scope.Self, Scope.UsersOfOwnOrganization, Scope.Self, Scope.Self, Scope.Self, Scope.None, Scope.None, Scope.None],
        [Act.ReadMemberFiles] =
        [
            Scope.None, Scope.OwnOrganization, Scope.AssignedBorrowers, Scope.None, Scope.Self, Scope.None, Scope.None,
            Scope.None,
        ],
        [Act.AssignBorrowers] = [Scope.None, Scope.OwnOrganization, Scope.None, Scope.None, Scope.None, Scope.None, Scope.None, Scope.None],
        [Act.ManageOrganization] = [Scope.None, Scope.OwnOrganization, Scope.None, Scope.None, Scope.None, Scope.None, Scope.None, Scope.None],
        [Act.ReadOrganization] = [Scope.Any, Scope.OwnOrganization, Scope.OwnOrganization, Scope.OwnOrganization, Scope.OwnOrganization, Scope.Any, Scope.None, Scope.None],
    };

    [Fact]
    public void Rows_of_our_own_give_each_role_what_is_written_here_and_nothing_else()
    {
        foreach (var (act, scopes) in Own)
            foreach (var (role, scope) in Enum.GetValues<Role>().Zip(scopes))
                Assert.Equal((act, role, scope), (act, role, Rights.Of(role, act)));
    }

    [Fact]
    public void An_auditor_sees_no_more_than_an_admin_and_changes_only_the_own_account()
    {
        Assert.All(Enum.GetValues<Act>().Except([Act.ChangeUsers]), act =>
        {
            Assert.Contains(Rights.Of(Role.Auditor, act), (Scope[])[Scope.None, Rights.Of(Role.OriginatorAdmin, act)]);
            // Opening a file is a command only for the sake of the audit log.
            Assert.Equal(act != Act.ReadMemberFiles, Rights.OnlyReads(Role.Auditor, act));
        });
        Assert.Equal(Scope.Self, Rights.Of(Role.Auditor, Act.ChangeUsers));
        Assert.Equal(Scope.None, Rights.Of(Role.Auditor, Act.ManageOrganization));
    }

    private static string[] Split(string line) => [.. line.Trim('|').Split('|').Select(cell => cell.Trim())];
}
