using System.Text.RegularExpressions;
using Growr.Features.Core.Store;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Growr.Host.Tests.Features.Core;

/// <summary>The container finds a missing service only when it is asked for, so these tests ask.</summary>
public sealed partial class FeatureTests(ApiNode node)
{
    private IServiceProvider Services => node.Gate.Get<IServiceProvider>();

    [Fact]
    public void Every_service_can_be_made() => Assert.All(
        Composition.Features.All<ServiceDescriptor>(), one => Assert.NotNull(Services.GetService(one.ServiceType)));

    [Fact]
    public void Every_service_that_the_sources_ask_for_was_added()
    {
        var asked = (
            from file in Directory.EnumerateFiles(Path.Combine(Sources.Root, "src"), "*", SearchOption.AllDirectories)
            where Path.GetExtension(file) is ".cs" or ".razor"
            from Match one in Asking().Matches(File.ReadAllText(file))
            select one.Groups[1].Value).ToHashSet();
        Assert.InRange(asked.Count, 40, 1_000);
        var made = Composition.Features.Assemblies.SelectMany(assembly => assembly.GetTypes())
            .Where(type => asked.Contains(type.Name) && !type.IsNested)
            .Where(type => Services.GetService(type) is not null);
        Assert.Empty(asked.Except(made.Select(type => type.Name)));
    }

    [Fact]
    public async Task A_table_with_the_ID_of_an_organization_or_a_person_goes_with_its_organization()
    {
        await using var db = node.Gate.Get<AccountsStore>().Db();
        var personal = db.Model.GetEntityTypes()
            .Where(table => (table.FindProperty("TenantId") ?? table.FindProperty("UserId")) is not null)
            .Select(table => table.GetTableName()).ToList();
        Assert.Contains("users", personal);
        Assert.Empty(personal.Except(Composition.Features.All<FeatureTable>()
            .Where(table => table.Owner.Condition is not null).Select(table => table.Name)));
    }

    [GeneratedRegex(@"\b(?:call|_?[gG]ate|stage)\s*\.Get<(\w\w+)>")]
    private static partial Regex Asking();
}
