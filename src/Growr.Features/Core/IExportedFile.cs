using Growr.Node.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Growr.Features.Core;

/// <summary>A file that a feature adds to the export of an organization.</summary>
internal interface IExportedFile
{
    /// <summary>The name in the archive.</summary>
    string Name { get; }

    /// <summary>Each is written as one line of JSON.</summary>
    IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books);

    /// <summary>Further files that the lines name. The content of a damaged one is null.</summary>
    IAsyncEnumerable<(string Name, byte[]? Content)> AttachedAsync(TenantId tenant) =>
        AsyncEnumerable.Empty<(string, byte[]?)>();
}

/// <summary>Reads one field of the rows with a prefix, from a book as it was when the export began.</summary>
internal delegate IEnumerable<string> BookValues(string book, string prefix, string field);

internal static class ExportedFiles
{
    public static NodeBuilder Exported<T>(this NodeBuilder node) where T : class, IExportedFile =>
        node.Add(ServiceDescriptor.Singleton<IExportedFile, T>());
}
