using System.Reflection;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.Extensions.DependencyInjection;

namespace Growr.Features.Core.Store;

/// <summary>
/// Tells EF Core the tables and migrations of the features. By itself it keeps one model for a type of context, and
/// looks for migrations in one assembly.
/// </summary>
internal sealed class FeatureModel(NodeFeatures features) : IDbContextOptionsExtension
{
    public NodeFeatures Features => features;

    public DbContextOptionsExtensionInfo Info => new Sameness(this);

    public void ApplyServices(IServiceCollection services) =>
        services.AddScoped<IMigrationsAssembly>(_ => new AllMigrations(features));

    public static SortedDictionary<string, TypeInfo> MigrationsOf(NodeFeatures features) => new(
        features.Types.Where(type => type.IsSubclassOf(typeof(Migration))).ToDictionary(
            type => type.GetCustomAttribute<MigrationAttribute>()!.Id, type => type.GetTypeInfo()),
        StringComparer.Ordinal);

    public void Validate(IDbContextOptions options) { }

    /// <summary>Contexts with the same features share their model.</summary>
    private sealed class Sameness(FeatureModel model) : DbContextOptionsExtensionInfo(model)
    {
        public override bool IsDatabaseProvider => false;

        public override string LogFragment => "";

        public override int GetServiceProviderHashCode() => model.Features.GetHashCode();

        public override bool ShouldUseSameServiceProvider(DbContextOptionsExtensionInfo other) =>
            other.Extension is FeatureModel same && same.Features == model.Features;

        public override void PopulateDebugInfo(IDictionary<string, string> debugInfo) { }
    }

    private sealed class AllMigrations(NodeFeatures features) : IMigrationsAssembly
    {
        public IReadOnlyDictionary<string, TypeInfo> Migrations => field ??= MigrationsOf(features);

        public ModelSnapshot? ModelSnapshot => null;

        public Assembly Assembly => typeof(FeatureModel).Assembly;

        public string? FindMigrationId(string nameOrId) => Migrations.ContainsKey(nameOrId) ? nameOrId : null;

        public Migration CreateMigration(TypeInfo migrationClass, string activeProvider)
        {
            var migration = (Migration)Activator.CreateInstance(migrationClass)!;
            migration.ActiveProvider = activeProvider;
            return migration;
        }
    }
}
