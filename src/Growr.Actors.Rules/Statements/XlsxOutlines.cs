using System.Globalization;
using System.Xml;

namespace Growr.Actors.Statements;

/// <summary>
/// Finds the outlines of an xlsx file's sheets, while it is shown the nodes of all parts. The reader takes only "1" for
/// a yes, but LibreOffice writes "true".
/// </summary>
internal sealed class XlsxOutlines
{
    private readonly List<string> _sheetIds = [];
    private readonly Dictionary<string, string> _targets = [];
    private readonly Dictionary<string, SheetOutline> _parts = new(StringComparer.OrdinalIgnoreCase);
    private SheetOutline _sheet = new();
    private string _part = "";
    private string? _date1904;
    private string? _cellType;
    private int? _cellDepth;
    private int _column;
    private int _count;
    private bool _isInValue;

    /// <summary>In the order of the sheets.</summary>
    public List<SheetOutline> Sheets() => _sheetIds.ConvertAll(id =>
    {
        var sheet = _parts.GetValueOrDefault(_targets.GetValueOrDefault(id, "")) ?? new SheetOutline();
        sheet.DayZero = IsYes(_date1904) ? DayZero1904 : DayZero1900;
        sheet.DateShift = _date1904 is "true" ? DayZero1904 - DayZero1900 : TimeSpan.Zero;
        return sheet;
    });

    public void Begin(string part)
    {
        _part = part.Replace('\\', '/');
        _sheet = new SheetOutline { HiddenLines = [], LastLine = 0, Width = 0 };
        _parts.TryAdd(_part, _sheet);
        _cellDepth = null;
    }

    /// <param name="node">Of the part that has begun.</param>
    /// <param name="line">Of the present row.</param>
    /// <exception cref="StatementException">There are too many values, or the reader cannot read this form.</exception>
    public void See(XmlReader node, int line)
    {
        if (node.Depth > _cellDepth)
        {
            SeeInCell(node, line);
            return;
        }
        _cellDepth = null;
        if (node.NodeType != XmlNodeType.Element)
            return;
        switch (node.LocalName)
        {
            case "workbook" when node.NamespaceURI == Strict:
                throw new StatementException(
                    "This workbook is saved as Strict Open XML. Save it as an ordinary Excel workbook, and send that.");
            case "workbookPr" when Is("xl/workbook.xml") && node.Depth == 1:
                _date1904 = node.GetAttribute("date1904");
                break;
            case "sheet" when Is("xl/workbook.xml"):
                _sheetIds.Add(node.GetAttribute("id", Relations) ?? "");
                break;
            case "Relationship" when Is("xl/_rels/workbook.xml.rels"):
                var target = node.GetAttribute("Target") ?? "";
                _targets[node.GetAttribute("Id") ?? ""] = target.StartsWith('/') ? target[1..] : $"xl/{target}";
                break;
            case "col" when IsYes(node.GetAttribute("hidden")):
                HideColumns(NumberIn(node, "min"), NumberIn(node, "max"));
                break;
            case "row":
                _column = -1;
                if (IsYes(node.GetAttribute("hidden")) || NumberIn(node, "ht") == 0)
                    _sheet.HiddenLines!.Add(line);
                break;
            case "c":
                _column = ColumnOf(node.GetAttribute("r")) ?? _column + 1;
                _cellType = node.GetAttribute("t");
                _cellDepth = node.Depth;
                _isInValue = false;
                break;
        }
    }

    private void HideColumns(double? first, double? last) => _sheet.HiddenColumns.UnionWith(
        Enumerable.Range(0, FileContent.ColumnsMax).Where(place => place + 1 >= first && place + 1 <= last));

    private void SeeInCell(XmlReader node, int line)
    {
        if (_column >= FileContent.ColumnsMax)
            return;
        _sheet.LastLine = line;
        _sheet.Width = Math.Max(_sheet.Width, _column + 1);
        if (node.NodeType == XmlNodeType.Element)
        {
            _isInValue = node.LocalName != "f";
            if (!_isInValue)
                Put(line, LostCells.Formula);
            // A formula can give an empty text.
            else if (_cellType is "str" or "inlineStr")
                _sheet.Lost.Remove(line, _column);
        }
        else if (_isInValue && node.NodeType == XmlNodeType.Text)
        {
            if (_cellType == "e")
                Put(line, LostCells.IsError(node.Value) ? node.Value : LostCells.Error);
            else
                _sheet.Lost.Remove(line, _column);
        }
    }

    private void Put(int line, string text)
    {
        if (++_count > FileContent.ValuesMax)
            throw FileContent.TooManyValues;
        _sheet.Lost.Put(line, _column, text);
    }

    private bool Is(string part) => _part.Equals(part, StringComparison.OrdinalIgnoreCase);

    private static bool IsYes(string? attribute) => attribute is "1" or "true";

    private static double? NumberIn(XmlReader node, string attribute) =>
        double.TryParse(node.GetAttribute(attribute), CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>Of a name such as "AB12", from 0.</summary>
    private static int? ColumnOf(string? name) => name is [var first, ..] && char.IsAsciiLetter(first)
        ? name.TakeWhile(char.IsAsciiLetter).Take(LettersMax)
            .Aggregate(0, (number, letter) => number * Letters + (char.ToUpperInvariant(letter) - 'A' + 1)) - 1
        : null;

    private static readonly DateTime DayZero1900 = new(1899, 12, 30);
    private static readonly DateTime DayZero1904 = new(1904, 1, 1);

    private const string Strict = "http://purl.oclc.org/ooxml/spreadsheetml/main";
    private const string Relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private const int Letters = 26;
    private const int LettersMax = 3;
}
