using System.Reflection;
using Growr.Host.Run;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Growr.Actors.Tests.Architecture;

/// <summary>Which way the four projects of the program point, and which features need each other.</summary>
public sealed class LayerTests
{
    private const int FeaturesInCycleMax = 3;

    private static readonly string[] AddOns = ["Rails", "Escrow", "Rates", "Relays", "Nostr", "Network"];

    private static IEnumerable<Assembly> Layers => [.. Composition.Features.Assemblies, typeof(Composition).Assembly];

    [Fact]
    public void Each_layer_refers_only_to_those_below_it()
    {
        string[] order = ["Growr.Hypercore", "Growr.Actors", "Growr.Node", "Growr.Features", "Growr.Web", "growr"];
        Assert.Equal(order[2..], Layers.Select(layer => layer.GetName().Name));
        Assert.Empty(from layer in Layers
                     from used in layer.GetReferencedAssemblies()
                     where Array.IndexOf(order, used.Name) >= Array.IndexOf(order, layer.GetName().Name)
                     select $"{layer.GetName().Name} -> {used.Name}");
    }

    [Theory]
    [InlineData("Growr.Node", "Microsoft.AspNetCore GraphQL System.CommandLine")]
    [InlineData("Growr.Features", "Microsoft.AspNetCore GraphQL System.CommandLine")]
    [InlineData("Growr.Web", "System.CommandLine")]
    public void A_layer_does_not_know_what_belongs_above_it(string layer, string banned) =>
        Assert.Empty(from used in Named(layer).GetReferencedAssemblies()
                     from name in banned.Split(' ')
                     where used.FullName.StartsWith(name, StringComparison.Ordinal)
                     select used.Name);

    [Fact]
    public void A_feature_imports_none_that_comes_later_in_the_architecture()
    {
        var places = (from step in OrderOfFeatures().Index()
                      from feature in step.Item
                      select (feature, step.Index)).ToDictionary();
        var features = Named("Growr.Features").GetTypes().Select(type => FeatureOf(type.Namespace ?? ""));
        Assert.Equal(features.OfType<string>().Distinct().Order(), places.Keys.Order());

        var upwards = Arrows().Where(arrow => places[arrow.To] > places[arrow.From]).ToList();
        Assert.True(upwards is [], "Move these into a feature above all that they use:\n"
            + string.Join('\n', upwards.Select(arrow => arrow.Example).Distinct()));
    }

    [Fact]
    public void No_other_feature_imports_an_add_on()
    {
        var toAddOns = Arrows().Where(arrow => AddOns.Contains(arrow.To) && !AddOns.Contains(arrow.From));
        Assert.Empty(toAddOns.Select(arrow => arrow.Example));
        // An add-on that was renamed would escape the rule.
        Assert.Empty(AddOns.Except(Named("Growr.Features").GetTypes().Select(type => FeatureOf(type.Namespace ?? ""))));
    }

    [Fact]
    public void The_core_comes_first_and_no_cycle_has_more_than_three_features()
    {
        Assert.Equal(["Core"], OrderOfFeatures().First());
        Assert.All(OrderOfFeatures(), cycle => Assert.InRange(cycle.Length, 1, FeaturesInCycleMax));
    }

    [Fact]
    public void Whatever_enters_money_outside_the_add_ons_goes_past_the_guards()
    {
        // These end what has never counted, move money within one account, or finish what has passed the guards.
        string[] enterNothing =
        [
            "CashCodes", "DepositUse", "MoveToLoan", "PaymentAccess", "RejectRefund", "UndatedRepayments",
        ];
        var unguarded =
            from pair in References.Of(Named("Growr.Features"))
            where FeatureOf(pair.User.Namespace) is { } feature && !AddOns.Contains(feature)
            group pair.Used.Name by pair.User into used
            where (used.Contains("PaymentCommands") || used.Contains("FundingCommands"))
                && !used.Contains("HandEntries")
            select used.Key.Name;
        Assert.Equal(enterNothing, unguarded.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void No_feature_decides_a_check_of_an_application()
    {
        using var features = ModuleDefinition.ReadModule(Named("Growr.Features").Location);
        Assert.Empty(from method in features.GetTypes().SelectMany(type => type.Methods)
                     where method.HasBody
                     from instruction in method.Body.Instructions
                     where instruction.OpCode == OpCodes.Newobj
                         && instruction.Operand is MethodReference { DeclaringType.Name: "FailedCheck" }
                     select method.FullName);
    }

    /// <summary>The features in the table of ARCHITECTURE.md. Those of one step may import each other.</summary>
    private static IEnumerable<string[]> OrderOfFeatures() =>
        File.ReadLines(Path.Combine(Repository.Root, "ARCHITECTURE.md"))
            .SkipWhile(line => !line.StartsWith("| Core |", StringComparison.Ordinal))
            .TakeWhile(line => line.StartsWith('|'))
            .SelectMany(row => row.Split('|')[1].Split(','))
            .Select(step => step.Split('+', StringSplitOptions.TrimEntries));

    private static Assembly Named(string layer) => Layers.Single(one => one.GetName().Name == layer);

    private static IEnumerable<(string From, string To, string Example)> Arrows() =>
        from pair in References.Of(Named("Growr.Features"))
        let user = FeatureOf(pair.User.Namespace)
        let used = FeatureOf(pair.Used.Namespace)
        where user is not null && used is not null && user != used
        select (user, used, $"{pair.User.FullName} -> {pair.Used.FullName}");

    private static string? FeatureOf(string @namespace) =>
        @namespace.Split('.') is ["Growr", "Features", var feature, ..] ? feature : null;
}
