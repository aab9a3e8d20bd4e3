using Microsoft.AspNetCore.Components;

namespace Growr.Web.Portals.Parts;

/// <summary>What all fields share: a label, the value that was sent last, and the reason when it was refused.</summary>
public abstract class FieldPart : PortalPart
{
    /// <summary>That of the use case's argument, so that a refusal finds its field.</summary>
    [Parameter, EditorRequired]
    public string Name { get; set; } = "";

    [Parameter, EditorRequired]
    public string Label { get; set; } = "";

    [Parameter]
    public string? Hint { get; set; }

    /// <summary>Until the form was sent.</summary>
    [Parameter]
    public string? Value { get; set; }

    [Parameter]
    public bool IsOptional { get; set; }

    /// <summary>Null in a filter, whose values are in the address.</summary>
    [CascadingParameter(Name = "Form")]
    public string? Form { get; set; }

    protected string? Shown => Form is null ? Visit.Asked(Name) ?? Value : IsSent ? Visit.Form![Name] : Value;

    /// <summary>Why its value was refused; null if it was not.</summary>
    protected string? Fault { get; private set; }

    protected bool IsWrong => Fault is not null;

    /// <summary>The browser scrolls to the first wrong field, which may be far down a page.</summary>
    protected bool HasFocus { get; private set; }

    protected bool IsRequired => !IsOptional && Form is not null;

    private bool IsSent => Form is not null && Visit.Form?.Name == Form;

    protected override void OnInitialized()
    {
        if (!IsSent || Visit.Faults.Where(fault => fault.Field == Name).ToList() is not [_, ..] own)
            return;
        HasFocus = Visit.Faults.All(fault => fault.Label is null);
        Fault = string.Join(' ', own.Select(fault => fault.Text));
        own.ForEach(fault => fault.Label = Label);
    }
}
