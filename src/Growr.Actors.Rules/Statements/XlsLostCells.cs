namespace Growr.Actors.Statements;

/// <summary>
/// Finds the error cells of an xls file by the bytes of their records, in the order of the file. A record that the
/// file's container has split is missed.
/// </summary>
internal static class XlsLostCells
{
    /// <summary>In the order of the sheets.</summary>
    /// <exception cref="StatementException">There are too many values.</exception>
    public static List<LostCells> In(Stream file)
    {
        var sheets = new List<LostCells>();
        var bytes = new byte[BlockBytes + RecordBytes];
        var count = 0;
        for (long start = 0; start < file.Length; start += BlockBytes)
        {
            file.Position = start;
            var length = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
            for (var at = 0; at < Math.Min(length, BlockBytes); at++)
            {
                var record = bytes.AsSpan(at, length - at);
                // BOF of a worksheet.
                if (record is [0x09, 0x08, 8 or 16, 0, 0, 5 or 6, 0x10, 0, ..] && sheets.Count < SheetRows.SheetsMax)
                    sheets.Add(new LostCells());
                if (ErrorIn(record) is not { } error || sheets.Count == 0)
                    continue;
                if (++count > FileContent.ValuesMax)
                    throw FileContent.TooManyValues;
                sheets[^1].Put((record[4] | (record[5] << 8)) + 1, record[6], error);
            }
        }
        return sheets;
    }

    /// <summary>BOOLERR and FORMULA: type, length, row, column and format of two bytes each, then the value.</summary>
    private static string? ErrorIn(ReadOnlySpan<byte> record) => record switch
    {
        [0x05, 0x02, 8, 0, _, _, _, 0, _, _, var code, 1, ..] => TextOf(code),
        [0x06, 0x00, _, _, _, _, _, 0, _, _, 2, _, var code, _, _, _, 0xFF, 0xFF, ..] => TextOf(code),
        _ => null,
    };

    private static string? TextOf(byte code) => code switch
    {
        0x00 => "#NULL!",
        0x07 => "#DIV/0!",
        0x0F => "#VALUE!",
        0x17 => "#REF!",
        0x1D => "#NAME?",
        0x24 => "#NUM!",
        0x2A => "#N/A",
        _ => null,
    };

    private const int BlockBytes = 64 * 1024;
    private const int RecordBytes = 18;
}
