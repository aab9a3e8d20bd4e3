using System.Text.Json;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using Microsoft.EntityFrameworkCore.Storage.ValueConversion;

namespace Growr.Features.Core.Store;

/// <summary>How a feature adds its tables to <see cref="AccountsDb"/>. A migration of its own makes them.</summary>
internal static class FeatureTables
{
    /// <param name="node">Gets the table.</param>
    /// <param name="name">Its name in the database.</param>
    /// <param name="owner">Whose its rows are.</param>
    /// <param name="form">Its key, indexes and conversions.</param>
    public static NodeBuilder Table<TRow>(
        this NodeBuilder node, string name, TableOwner owner, Action<EntityTypeBuilder<TRow>> form)
        where TRow : class =>
        node.Add(new FeatureTable(name, owner)).Add(new TableForm(model => form(model.Entity<TRow>().ToTable(name))));

    /// <summary>Has the values of an enumeration stored by their names in upper snake case.</summary>
    public static NodeBuilder StoredByName<TEnum>(this NodeBuilder node) where TEnum : struct, Enum =>
        node.Add(new ColumnForm(columns => columns.Properties<TEnum>().HaveConversion<NameConverter<TEnum>>()));

    private sealed class NameConverter<TEnum>()
        : ValueConverter<TEnum, string>(value => Name(value), stored => Value(stored)) where TEnum : struct, Enum
    {
        private static readonly Dictionary<string, TEnum> ByName = Enum.GetValues<TEnum>().ToDictionary(Name);

        private static string Name(TEnum value) => JsonNamingPolicy.SnakeCaseUpper.ConvertName(value.ToString());

        private static TEnum Value(string stored) => ByName[stored];
    }
}

internal sealed record TableForm(Action<ModelBuilder> Apply);

internal sealed record ColumnForm(Action<ModelConfigurationBuilder> Apply);
