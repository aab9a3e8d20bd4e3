namespace Growr.Web.Ussd.Gateways;

/// <summary>The gateways whose forms the node speaks.</summary>
internal static class UssdGateways
{
    public static IReadOnlyList<IUssdGateway> All { get; } = [new AfricasTalking(), new Hubtel(), new Hollatags()];

    /// <summary>The gateway with exactly this name, or null.</summary>
    public static IUssdGateway? Named(string name) => All.FirstOrDefault(gateway => gateway.Name == name);
}
