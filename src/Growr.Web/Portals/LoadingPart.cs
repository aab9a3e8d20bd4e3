using Microsoft.AspNetCore.Components;

namespace Growr.Web.Portals;

/// <summary>A part of a page that asks for what it shows, and is drawn once after that.</summary>
public abstract class LoadingPart : PortalPart
{
    public sealed override async Task SetParametersAsync(ParameterView parameters)
    {
        parameters.SetParameterProperties(this);
        await LoadAsync();
        await base.SetParametersAsync(ParameterView.Empty);
    }

    internal virtual Task LoadAsync() => Task.CompletedTask;
}
