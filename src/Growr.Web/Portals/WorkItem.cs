namespace Growr.Web.Portals;

/// <summary>One line of a list of work.</summary>
/// <param name="Title">What is to be done, and whom it is about.</param>
/// <param name="Path">The page on which it is done.</param>
public record WorkItem(string Title, string Path)
{
    /// <summary>The path of a task that no page helps with, because somebody else must be asked.</summary>
    public const string Nowhere = "";

    /// <summary>True for a fault, which comes before everyday work.</summary>
    public bool IsWarning { get; init; }

    /// <summary>Shown as it is, such as the words of an error.</summary>
    public string? Note { get; init; }

    /// <summary>The part of the office's work that it belongs to; null in the operator's list.</summary>
    public WorkKind? Kind { get; init; }

    /// <summary>How long it has waited; null where nothing records that.</summary>
    public int? AgeDays { get; init; }
}

public enum WorkKind { Organization, Loans, Money, Capital, People, Groups }
