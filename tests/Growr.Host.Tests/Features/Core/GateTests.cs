using GraphQL.Types;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Host.Run;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using Growr.Web.Api;
using Growr.Web.Api.Types;

namespace Growr.Host.Tests.Features.Core;

public sealed class GateTests(ApiNode node)
{
    /// <summary>The only fields that need no session.</summary>
    private static readonly string[] WaysIn =
        ["bookProof", "publicContact", "publicFigures", "publicLoans", "registerInvited",
        "networkCoverage", "networkOrganizations", "networkProjects", "reputation",
        "askToInvest", "askToJoin", "investmentOffers", "loanOfferSearch", "loanOffers", "marketSummary",
        "getFeed", "getZaps", "nostrProfile", "payLink", "quotePayLink", "seniorTerms", "lenderPictures",
        "publicLender",
        "_service", "beginSocialLogin", "findPublic", "getOTP", "getStatusList", "loginByEmail", "loginByPhone",
            "loginBySocial", "project", "refreshToken", "registerBorrower", "registerInvestor", "registerOperator",
            "registerOriginator", "setPassword", "setPIN", "setUpNode", "verifyReceipt"];

    [Fact]
    public void The_gate_asks_the_table_for_every_role_and_every_action()
    {
        foreach (var role in Enum.GetValues<Role>())
            foreach (var act in Enum.GetValues<Act>())
            {
                var caller = new Caller(role, new ActorId("x"), new TenantId("coop"), role == Role.Public ? null : "s1");
                if (role != Role.Public && Rights.Of(role, act) != Scope.None) Assert.Equal(Rights.Of(role, act), Gate.ScopeOf(caller, Access.To(act)));
                else Assert.Equal(role == Role.Public ? Codes.Unauthenticated : Codes.Forbidden, Assert.Throws<RefusedError>(() => Gate.ScopeOf(caller, Access.To(act))).Refusal.Code);
            }
    }

    [Fact]
    public async Task Every_field_of_the_schema_but_the_ways_in_is_shut_to_who_is_not_signed_in()
    {
        var schema = new GrowrSchema(Composition.Features);
        schema.Initialize();
        foreach (var (kind, root) in (ValueTuple<string, IObjectGraphType>[])[("query", schema.Query), ("mutation", schema.Mutation!), ("subscription", schema.Subscription!)])
            foreach (var field in root.Fields.Where(field => !WaysIn.Contains(field.Name)))
                Assert.Equal((field.Name, Codes.Unauthenticated), (field.Name, await node.Public.CodeAsync(Ask(kind, field), Variables(field))));
    }

    [Fact]
    public async Task Every_role_is_refused_over_HTTP_what_the_table_does_not_give_it_and_every_field_is_open_to_somebody()
    {
        var schema = new GrowrSchema(Composition.Features);
        schema.Initialize();
        var people = new Dictionary<Role, ApiClient>
        {
            [Role.NodeOperator] = node.Operator, [Role.OriginatorAdmin] = node.Admin, [Role.OriginatorAgent] = await node.MemberAsync("ORIGINATOR_AGENT", "+254729000021"),
            [Role.Investor] = await node.InvestorAsync("matrix@funds.example"), [Role.Borrower] = await node.MemberAsync("BORROWER", "+254729000022"),
        };
        var (refused, let, given, reached) = (0, 0, new HashSet<(Role, Act)>(), new HashSet<(Role, Act)>());
        foreach (var (kind, root) in (ValueTuple<string, IObjectGraphType>[])[("query", schema.Query), ("mutation", schema.Mutation!), ("subscription", schema.Subscription!)])
            foreach (var field in root.Fields)
            {
                if (((Access)field.Metadata[UseCaseFields.AccessKey]!).Act is not { } act) continue;
                var through = 0;
                foreach (var (role, person) in people)
                {
                    var isRefused = Rights.Of(role, act) == Scope.None;
                    if (kind == "subscription" && !isRefused) continue;     // it would go on
                    var answer = (await person.AskAsync(Ask(kind, field), Variables(field))).ToString();
                    Assert.DoesNotContain(Codes.Unauthenticated, answer, StringComparison.Ordinal);
                    if (isRefused) Assert.Equal((field.Name, role, true), (field.Name, role, answer.Contains(Refusal, StringComparison.Ordinal)));
                    // What a field lets through may be less than the table gives, by its scope.
                    if (!isRefused) given.Add((role, act));
                    if (!answer.Contains(Refusal, StringComparison.Ordinal))
                    {
                        through++;
                        reached.Add((role, act));
                    }
                    if (isRefused) refused++;
                    else let++;
                }
                if (kind != "subscription" && people.Keys.Any(role => Rights.Of(role, act) != Scope.None)) Assert.True(through > 0, $"{field.Name} is open to nobody");
            }
        Assert.Empty(given.Except(reached));        // a right that opens no field is none
        TestContext.Current.TestOutputHelper!.WriteLine($"interop: rights over HTTP: {refused} cells refused, {let} asked further");
        Assert.True(refused > 50 && let > 30, $"{refused} refused, {let} asked further");
    }

    private const string Refusal = "Your role does not allow this.";

    private static string Ask(string kind, FieldType field)
    {
        var arguments = field.Arguments?.Where(argument => argument.ResolvedType is NonNullGraphType).ToList() ?? [];
        var declared = arguments.Count == 0 ? "" : $"({string.Join(", ", arguments.Select(argument => $"${argument.Name}: {argument.ResolvedType}"))})";
        var given = arguments.Count == 0 ? "" : $"({string.Join(", ", arguments.Select(argument => $"{argument.Name}: ${argument.Name}"))})";
        return $"{kind}{declared} {{ {field.Name}{given} {(Bare(field.ResolvedType!) is IObjectGraphType or UnionGraphType ? "{ __typename }" : "")} }}";
    }

    private static Dictionary<string, object?> Variables(FieldType field) =>
        field.Arguments?.Where(argument => argument.ResolvedType is NonNullGraphType).ToDictionary(argument => argument.Name, argument => Sample(argument.ResolvedType!)) ?? [];

    private static object? Sample(IGraphType type) => Bare(type) switch
    {
        IInputObjectGraphType input => input.Fields.Where(field => field.ResolvedType is NonNullGraphType).ToDictionary(field => field.Name, field => Sample(field.ResolvedType!)),
        EnumerationGraphType names => names.Values.First().Name,
        IntGraphType or LongGraphType => 1,
        BooleanGraphType => false,
        JsonScalar => new Dictionary<string, object?>(),
        _ => "x",
    };

    private static IGraphType Bare(IGraphType type) => type is IProvideResolvedType { ResolvedType: { } inner } ? Bare(inner) : type;
}
