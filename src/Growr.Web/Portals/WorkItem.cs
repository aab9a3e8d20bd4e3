namespace Growr.Web.Portals;

/// <summary>One line of a list of work.</summary>
/// <param name="Title">What is to be done, and whom it is about.</param>
/// <param name="Path">The page on which it is done.</param>
public record WorkItem(string Title, string Path)
{
    /// <summary>True for a fault, which comes before everyday work.</summary>
    public bool IsWarning { get; init; }

    /// <summary>Shown as it is, such as the words of an error.</summary>
    public string? Note { get; init; }
}
