using System.Net;
using Growr.Web.Http;

namespace Growr.Host.Tests.Web.Http;

public sealed class CallerReaderTests
{
    [Theory]
    [InlineData("127.0.0.1", null)]
    [InlineData("::1", null)]
    [InlineData("192.0.2.7", "192.0.2.7")]
    [InlineData("::ffff:192.0.2.7", "192.0.2.7")]
    [InlineData("2001:db8:1:2:3:4:5:6", "2001:db8:1:2::")]
    public void A_client_is_its_network_and_this_machine_is_nobody_in_particular(string address, string? from) =>
        Assert.Equal(from, CallerReader.FromOf(IPAddress.Parse(address)));
}
