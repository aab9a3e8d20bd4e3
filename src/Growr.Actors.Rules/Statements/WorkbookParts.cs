using System.Globalization;
using System.IO.Compression;
using System.Xml;

namespace Growr.Actors.Statements;

/// <summary>
/// Looks through an xlsx file before its reader does, which has no limits: it keeps all shared texts and styles, and
/// builds each row whole.
/// </summary>
internal static class WorkbookParts
{
    /// <returns>What the reader will not tell about each sheet.</returns>
    /// <exception cref="StatementException">Not a workbook, or one that passes a limit.</exception>
    public static List<SheetOutline> Check(WatchedFile file)
    {
        using var zip = new ZipArchive(file, ZipArchiveMode.Read, leaveOpen: true);
        var parts = file.Piece(() => zip.Entries);
        if (parts.All(part => !part.FullName.StartsWith("xl/", StringComparison.Ordinal)))
            throw new StatementException(
                "This is a ZIP file without a workbook. Unpack it, and send the statements in it one by one."
            );
        if (parts.Sum(part => part.Length) > BytesMax)
            throw new StatementException(
                $"This workbook unpacks to more than {BytesMax / 1024 / 1024} MB. Export a shorter "
                    + "period, or save it as CSV."
            );
        var (content, kept) = (new FileContent(file.Stop), 0);
        var outlines = new XlsxOutlines();
        foreach (var part in parts)
        {
            outlines.Begin(part.FullName);
            using var unpacked = part.Open();
            using var bytes = new WatchedFile(unpacked, file.Stop);
            try
            {
                using var xml = new XmlNodes(bytes, content, settings => XmlReader.Create(bytes, settings));
                Check(xml, outlines, ref kept);
            }
            catch (XmlException)
            {
                // Pictures are parts, too. Where the reader needs a damaged part, it stops at the same place.
            }
        }
        return outlines.Sheets();
    }

    /// <param name="xml">One part.</param>
    /// <param name="outlines">Is shown each node.</param>
    /// <param name="kept">Elements outside of rows.</param>
    private static void Check(XmlNodes xml, XlsxOutlines outlines, ref int kept)
    {
        var (rowDepth, textDepth, row, inRow, inText) = (int.MaxValue, int.MaxValue, 0, 0, 0);
        var line = 0;
        while (xml.Next())
        {
            if (!xml.IsElement)
            {
                outlines.See(xml.Now, line);
                continue;
            }
            var (depth, name) = (xml.Now.Depth, xml.Now.LocalName);
            if (depth <= rowDepth)
            {
                rowDepth = name == "row" ? depth : int.MaxValue;
                if (++kept > FileContent.ValuesMax)
                    throw FileContent.TooManyValues;
                // Rows with the same number are one.
                if (name == "row")
                {
                    var number = int.TryParse(xml.Now.GetAttribute("r"), CultureInfo.InvariantCulture, out var told)
                        ? told
                        : row + 1;
                    // The reader puts a row whose number is too low into the next line.
                    line = number == row ? line : Math.Max(number, line + 1);
                    (row, inRow) = (number, number == row ? inRow : 0);
                }
            }
            else if (++inRow > RowElementsMax)
                throw XmlNodes.TooManyParts(xml.Line, RowElementsMax);
            if (depth <= textDepth)
                (textDepth, inText) = (name is "si" or "is" ? depth : int.MaxValue, 0);
            else if (++inText > TextElementsMax)
                throw XmlNodes.TooManyParts(xml.Line, TextElementsMax);
            outlines.See(xml.Now, line);
        }
    }

    private const long BytesMax = 128L * 1024 * 1024;

    // All 16,384 cells, each with a formula and a value.
    private const int RowElementsMax = 50_000;

    // A text whose formatting changes some hundred times. The reader copies it for each change.
    private const int TextElementsMax = 2_000;
}
