using Growr.Features.Network.Remote;
using Microsoft.AspNetCore.Components;

namespace Growr.Web.Portals.Investing.Remote;

/// <summary>A part of a page that shows one investment on another node.</summary>
public abstract class RemotePart : LoadingPart
{
    [Parameter, EditorRequired]
    public RemoteIntentView Deal { get; set; } = null!;

    protected string Place => $"invest/remote/{Deal.Id}";
}
