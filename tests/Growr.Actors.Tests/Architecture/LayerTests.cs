using System.Reflection;
using Growr.Host.Run;

namespace Growr.Actors.Tests.Architecture;

/// <summary>Which way the four projects of the program point, and which features need each other.</summary>
public sealed class LayerTests
{
    // Features need each other, so these are no tree. An arrow that goes must go from here, too.
    private static readonly Dictionary<string, string> FeatureArrows = new()
    {
        ["Accounting"] = "Accounts Payments Registers",
        ["Accounts"] = "Credentials Loans Registers Tenancy Texts",
        ["Credentials"] = "Accounts Funding Loans OpenId Projects Texts",
        ["Escrow"] = "Funding Investing Projects Rails Rates Tenancy",
        ["Exports"] = "Accounting Registers",
        ["Funding"] = "Accounts Documents Escrow Loans Payments Rails Registers",
        ["Help"] = "Accounts Registers",
        ["Impact"] = "Registers",
        ["Imports"] = "Accounts Credentials Loans Registers Statements",
        ["Integrations"] = "Accounts OpenId",
        ["Investing"] = "Accounts Documents Funding Loans Projects Registers",
        ["Live"] = "Loans Projects",
        ["Loans"] = "Accounting Accounts Credentials Documents Funding OpenId Payments Projects Registers",
        ["Network"] = "Accounts Funding Impact Investing Loans Operating Rails Rates",
        ["Nostr"] = "Projects Rails Registers Relays",
        ["OpenId"] = "Accounts Credentials Loans",
        ["Operating"] = "Accounts",
        ["Payments"] = "Accounts Funding Loans Rails Registers",
        ["Projects"] = "Funding Loans Registers",
        ["Rails"] = "Accounting Accounts Escrow Funding Investing Loans Payments Projects Rates Registers "
            + "Relays Statements Texts",
        ["Rates"] = "Accounts Rails",
        ["Registers"] = "Accounts Loans",
        ["Reports"] = "Accounting Accounts Loans Projects Registers",
        ["Statements"] = "Payments Tenancy",
        ["Tenancy"] = "Accounts Loans",
        ["Texts"] = "Accounts Documents Loans",
        ["Timelines"] = "Accounts Help Loans Payments Registers",
    };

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
    public void The_core_knows_no_feature_so_no_cycle_includes_it() =>
        Assert.Empty(Arrows().Where(arrow => arrow.From == "Core").Select(arrow => arrow.Example));

    [Fact]
    public void Features_need_each_other_only_as_listed()
    {
        var listed = FeatureArrows.SelectMany(one => one.Value.Split(' ').Select(to => (From: one.Key, To: to)));
        var found = Arrows().Where(arrow => arrow.To != "Core").ToList();
        var wrong = found.ExceptBy(listed, arrow => (arrow.From, arrow.To)).Select(arrow => $"not listed: {arrow}")
            .Concat(listed.Except(found.Select(arrow => (arrow.From, arrow.To))).Select(arrow => $"unused: {arrow}"));
        Assert.False(wrong.Any(), string.Join('\n', wrong));
    }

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
