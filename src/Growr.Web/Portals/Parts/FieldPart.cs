using Microsoft.AspNetCore.Components;

namespace Growr.Web.Portals.Parts;

/// <summary>What all fields share: a label, the value that was sent last, and the reason when it was refused.</summary>
public abstract class FieldPart : PortalPart
{
    private bool _takesStored;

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
    [CascadingParameter]
    public SendForm? Form { get; set; }

    /// <summary>The stored value, which the form carries beside what is typed; null if it need not.</summary>
    internal string? Carried => Form?.Version is null || Value is "" ? null : Value;

    /// <summary>What somebody else has saved since the form was shown; null if they have not changed this.</summary>
    internal string? Change { get; private set; }

    protected string? Shown =>
        Form is null ? Visit.Asked(Name) ?? Value : IsSent && !_takesStored ? Visit.Form![Name] : Value;

    /// <summary>Why its value was refused; null if it was not.</summary>
    protected string? Fault { get; private set; }

    protected bool IsWrong => Fault is not null;

    /// <summary>The browser scrolls to the first wrong field, which may be far down a page.</summary>
    protected bool HasFocus { get; private set; }

    protected bool IsRequired => !IsOptional && Form is not null;

    private bool IsSent => Form is not null && Visit.Form?.Name == Form.Name;

    protected override void OnInitialized()
    {
        if (IsSent && Form!.Version is not null)
            Merge(Visit.Form!);
        var isFilter = Form is null && Visit.Form is null;
        if (!(IsSent || isFilter) || Visit.Faults.Where(fault => fault.Field == Name).ToList() is not [_, ..] own)
            return;
        HasFocus = Visit.Faults.All(fault => fault.Label is null);
        Fault = string.Join(' ', own.Select(fault => fault.Text));
        own.ForEach(fault => fault.Label = Label);
    }

    /// <summary>A value as people read it.</summary>
    protected virtual string TextOf(string value) => value is "" ? "–" : value;

    // The form comes back with the newest version, so an old value in it would undo the other person's change.
    private void Merge(SentForm sent)
    {
        var before = Plain(sent[SentForm.Before + Name]);
        var typed = Plain(sent[Name]);
        var stored = Plain(Value);
        if (stored == before || stored == typed)
            return;
        _takesStored = typed == before;
        Change = T["Somebody has changed this from {0} to {1}.", TextOf(before), TextOf(stored)]
            + (_takesStored ? null : $" {T["Saving again replaces that with your entry."]}");
        sent.Changes.Add((Label, Change));

        static string Plain(string? value) => value?.ReplaceLineEndings("\n").Trim() ?? "";
    }
}
