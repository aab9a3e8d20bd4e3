using System.Net;

namespace Growr.Web.Http;

/// <summary>Where metrics are offered, and to whom besides this machine.</summary>
internal sealed record MetricsSettings(IPEndPoint At, IReadOnlyList<IPNetwork> Collectors);
