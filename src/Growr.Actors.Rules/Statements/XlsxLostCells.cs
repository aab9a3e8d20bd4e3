using System.Xml;

namespace Growr.Actors.Statements;

/// <summary>Finds the lost cells of an xlsx file, while it is shown the nodes of all parts.</summary>
internal sealed class XlsxLostCells
{
    private readonly List<string> _sheetIds = [];
    private readonly Dictionary<string, string> _targets = [];
    private readonly Dictionary<string, LostCells> _parts = new(StringComparer.OrdinalIgnoreCase);
    private LostCells _cells = new();
    private string _part = "";
    private string? _cellType;
    private int? _cellDepth;
    private int _column;
    private int _count;
    private bool _isInValue;

    /// <summary>In the order of the sheets.</summary>
    public List<LostCells> Sheets() => _sheetIds.ConvertAll(id =>
        _parts.GetValueOrDefault(_targets.GetValueOrDefault(id, "")) ?? new LostCells());

    public void Begin(string part)
    {
        _part = part.Replace('\\', '/');
        _parts[_part] = _cells = new LostCells();
        _cellDepth = null;
    }

    /// <param name="node">Of the part that has begun.</param>
    /// <param name="line">Of the present row.</param>
    /// <exception cref="StatementException">There are too many values.</exception>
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
            case "sheet" when _part.Equals("xl/workbook.xml", StringComparison.OrdinalIgnoreCase):
                _sheetIds.Add(node.GetAttribute("id", Relations) ?? "");
                break;
            case "Relationship" when _part.Equals("xl/_rels/workbook.xml.rels", StringComparison.OrdinalIgnoreCase):
                var target = node.GetAttribute("Target") ?? "";
                _targets[node.GetAttribute("Id") ?? ""] = target.StartsWith('/') ? target[1..] : $"xl/{target}";
                break;
            case "row":
                _column = -1;
                break;
            case "c":
                _column = ColumnOf(node.GetAttribute("r")) ?? _column + 1;
                _cellType = node.GetAttribute("t");
                _cellDepth = node.Depth;
                _isInValue = false;
                break;
        }
    }

    private void SeeInCell(XmlReader node, int line)
    {
        if (node.NodeType == XmlNodeType.Element)
        {
            _isInValue = node.LocalName != "f";
            if (!_isInValue)
                Put(line, LostCells.Formula);
            // A formula can give an empty text.
            else if (_cellType is "str" or "inlineStr")
                _cells.Remove(line, _column);
        }
        else if (_isInValue && node.NodeType == XmlNodeType.Text)
        {
            if (_cellType == "e")
                Put(line, LostCells.IsError(node.Value) ? node.Value : LostCells.Error);
            else
                _cells.Remove(line, _column);
        }
    }

    private void Put(int line, string text)
    {
        if (++_count > FileContent.ValuesMax)
            throw FileContent.TooManyValues;
        _cells.Put(line, _column, text);
    }

    /// <summary>Of a name such as "AB12", from 0.</summary>
    private static int? ColumnOf(string? name) => name is [>= 'A' and <= 'Z', ..]
        ? name.TakeWhile(char.IsAsciiLetterUpper).Take(LettersMax)
            .Aggregate(0, (number, letter) => number * Letters + (letter - 'A' + 1)) - 1
        : null;

    private const string Relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private const int Letters = 26;
    private const int LettersMax = 3;
}
