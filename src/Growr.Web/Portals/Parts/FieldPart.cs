using Microsoft.AspNetCore.Components;

namespace Growr.Web.Portals.Parts;

/// <summary>What all fields share: a label, the value that was sent last, and a mark when it was refused.</summary>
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

    protected bool IsWrong => IsSent && Visit.Refused?.Refusal is { } refusal
        && refusal.Reasons.Select(reason => reason.Split(':')[0]).Append(refusal.Field)
            .Any(named => $".{named}".EndsWith($".{Name}", StringComparison.Ordinal));

    protected bool IsRequired => !IsOptional && Form is not null;

    private bool IsSent => Form is not null && Visit.Form?.Name == Form;
}
