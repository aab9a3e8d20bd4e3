using System.Security.Cryptography;
using Growr.Host.Tests.Features.MemberFiles;

namespace Growr.Host.Tests.Simulation;

/// <summary>No book, public or not, has anything of a member's file, because a book cannot erase.</summary>
internal static class FileCheck
{
    public const string IdPrefix = "ZX-4417-";

    private const string ScanText = "Identity card of a member";

    public static readonly byte[] Scan = FileSteps.Pdf(ScanText);

    private static readonly string[] Traces =
    [
        IdPrefix, $"{FileSteps.Details.BirthDate:O}", FileSteps.Details.Address!, FileSteps.Details.NextOfKin!,
        FileSteps.Details.NextOfKinPhone!.TrimStart('+'), ScanText, Convert.ToBase64String(Scan)[..12],
        Convert.ToHexStringLower(SHA256.HashData(Scan)),
    ];

    public static bool AreKept(Office office) =>
        office.Host.Gate.Node.FindOrganization(office.Tenant)!.FileRules is not null;

    public static async Task RunAsync(Office office)
    {
        if (!AreKept(office))
            return;
        var books = office.Host.Gate.Node.BooksOf(office.Tenant);
        await books.CaughtUpAsync();
        var rows = (from book in books.Handles
                    from row in book.Read().Rows()
                    select (Book: book.Kind.Name, Text: $"{row.Key} {row.Value.ToJsonString()}")).ToList();
        Assert.Contains(rows, row => row.Book == "loans");
        FailedCheckException.ThrowIfAny("a member's file",
            from row in rows
            from trace in Traces
            where row.Text.Contains(trace, StringComparison.Ordinal)
            select $"the book {row.Book} has {trace}");
    }
}
