namespace Growr.Features.Imports;

/// <summary>What the rows of every kind of list report.</summary>
internal interface IImportRow
{
    int Line { get; }

    int Sheet { get; }

    ImportFault? Reason { get; }
}
