using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Loans;

namespace Growr.Features.Tenancy;

/// <summary>Begins the export of an organization.</summary>
internal sealed class OrganizationExporter(
    GrowrNode node, AccountsStore store, Profiles profiles, IEnumerable<IExportedFile> files, BorrowerTexts texts,
    AuditLog log)
{
    /// <summary>Fixes the moment. Each part is read before those that it refers to, so no reference dangles.</summary>
    public async Task<OrganizationExport> BeginAsync(TenantId tenant)
    {
        var books = node.BooksOf(tenant);
        await books.CaughtUpAsync();
        var export = new OrganizationExport(node.Organizations.First(one => one.Id == tenant), node, files, texts, log)
        {
            At = node.Settings.Clock.GetUtcNow(),
            Books = [.. books.Handles.Select(book => new ExportedBook(node, tenant, book.Kind, book.Core.Head))],
            Damaged = [.. books.OutOfService.Select(book => $"books/{ExportedBook.NameOf(book.Kind)}")],
        };
        try
        {
            export.Moment = await ExportMoment.ReadAsync(tenant, node.Tenancy.Tables, store, profiles, export.People);
            export.Documents = node.Documents.HashesOf(tenant);
            return export;
        }
        catch
        {
            export.Dispose();
            throw;
        }
    }
}
