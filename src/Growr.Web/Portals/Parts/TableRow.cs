using Microsoft.AspNetCore.Components;

namespace Growr.Web.Portals.Parts;

/// <summary>A row of a table.</summary>
/// <param name="Head">What the row is about.</param>
/// <param name="Cells">One for each further column. A text is a cell.</param>
public sealed record TableRow(string Head, params IReadOnlyList<TableCell> Cells)
{
    /// <summary>Where the head leads.</summary>
    public string? To { get; init; }

    /// <summary>True for a head that somebody typed.</summary>
    public bool IsName { get; init; }

    /// <summary>Shown beside the head, such as a status.</summary>
    public RenderFragment? Tags { get; init; }

    /// <summary>A box in front of the row, for a table inside a form. "row-0" is the ID of the first head.</summary>
    public RenderFragment? Tick { get; init; }
}

/// <summary>A cell of a table.</summary>
/// <param name="Text">What it shows, unless it has <see cref="Content"/>.</param>
public sealed record TableCell(string Text)
{
    /// <summary>Where the text leads.</summary>
    public string? To { get; init; }

    /// <summary>True for what somebody typed.</summary>
    public bool IsName { get; init; }

    /// <summary>A class of the style sheet, such as "in" for money that came in.</summary>
    public string? Look { get; init; }

    /// <summary>Markup instead of the text. A phone shows it only in the last column, and the text elsewhere.</summary>
    public RenderFragment? Content { get; init; }

    public static implicit operator TableCell(string text) => new(text);

    /// <summary>A form or a tag, for the last column.</summary>
    public static TableCell Of(RenderFragment content) => new("") { Content = content };

    /// <summary>What somebody typed; a dash for null.</summary>
    public static TableCell Name(string? text) => new(text ?? "–") { IsName = true };

    /// <summary>The number of a loan, a member or a payment.</summary>
    public static TableCell Number(string number) => new(number) { IsName = true, Look = "number" };
}

/// <summary>A column of a table. A text is a column of figures.</summary>
/// <param name="Title">Its heading.</param>
public sealed record TableColumn(string Title)
{
    /// <summary>True for words and days, which begin at the left.</summary>
    public bool IsText { get; init; }

    /// <summary>True if a phone leaves it out.</summary>
    public bool IsDetail { get; init; }

    /// <summary>The order that its heading leads to first; null if the list cannot be sorted by it.</summary>
    public Sorting? Sort { get; init; }

    public static implicit operator TableColumn(string title) => new(title);

    /// <summary>A column of words or days.</summary>
    public static TableColumn Text(string title) => new(title) { IsText = true };
}
