using Microsoft.AspNetCore.Components;

namespace Growr.Web.Portals;

/// <summary>
/// A page does what its form says, loads what it shows, and is drawn once. A form that was refused comes back as it was
/// filled in, with the reason.
/// </summary>
public abstract class PortalPage : PortalPart
{
    public sealed override async Task SetParametersAsync(ParameterView parameters)
    {
        parameters.SetParameterProperties(this);
        if (Visit.Caller.IsOfFund && Places.IsForLenders(Visit.Path))
            throw new RefusedError(Codes.Forbidden, Visit.Words["This page is not for your kind of account."]);
        Admit();
        if (Visit.Form is { } form)
        {
            try
            {
                Visit.RequireOwnForm();
                await SendAsync(form);
            }
            // Signing in to an organization that has moved leads to the page about its move.
            catch (Exception fault) when (Visit.RefusalOf(fault) is { } refusal
                && (refusal.Code != Codes.OrgMoved || Visit.Me is not null))
            {
                Visit.Refuse(fault);
            }
        }
        if (IsShown)
            await LoadAsync();
        if (IsShown)
            await base.SetParametersAsync(ParameterView.Empty);
    }

    /// <summary>Turns away people whom the page is not for. Rights are the gate's business.</summary>
    internal virtual void Admit() { }

    /// <summary>Ends with <see cref="Visit.Done"/>, unless the page is to show the answer, such as a code.</summary>
    internal virtual Task SendAsync(SentForm form) => Task.CompletedTask;

    internal virtual Task LoadAsync() => Task.CompletedTask;

    /// <summary>Loads what a filter asks for. A value that is refused is marked there, and the page stays.</summary>
    internal async Task FilterAsync(Func<Task> load)
    {
        try
        {
            await load();
        }
        catch (RefusedError wrong) when (wrong.Refusal.Code == Codes.Validation)
        {
            Visit.Refuse(wrong);
        }
    }

    private bool IsShown => Visit is { GoesTo: null, File: null };
}
