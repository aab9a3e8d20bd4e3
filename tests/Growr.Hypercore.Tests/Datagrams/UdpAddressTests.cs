using System.Buffers;
using CsCheck;
using Growr.Hypercore.Datagrams;

namespace Growr.Hypercore.Tests.Datagrams;

public sealed class UdpAddressTests
{
    [Fact]
    public void The_host_is_in_reading_order_and_the_port_little_endian()
    {
        Assert.True(UdpAddress.TryParse("127.0.0.1:49737", out var address));
        var output = new ArrayBufferWriter<byte>();
        address.Write(output);
        Assert.Equal("7f00000149c2", Convert.ToHexStringLower(output.WrittenSpan));
        Assert.Equal("127.0.0.1", address.HostText);
    }

    [Theory]
    [InlineData("")]
    [InlineData("example.org:1")]
    [InlineData("[::1]:49737")]
    [InlineData("127.0.0.1:65536")]
    [InlineData("127.0.0.1")]
    [InlineData("127.0.0.256:1")]
    [InlineData("127.0.1:1")]
    [InlineData("127.0.0.0.1:1")]
    [InlineData("127.0.0.1:+1")]
    public void What_is_no_IPv4_address_is_not_read(string text) => Assert.False(UdpAddress.TryParse(text, out _));

    [Fact]
    public void Every_address_survives_bytes_and_text() => Gen.Select(Gen.UInt, Gen.UShort).ForAll((host, port) =>
    {
        var address = new UdpAddress(host, port);
        var bytes = new byte[UdpAddress.Size];
        address.Write(bytes);
        ReadOnlySpan<byte> input = bytes;
        return UdpAddress.TryRead(ref input, out var read) && read == address && input.IsEmpty
            && UdpAddress.TryParse(address.ToString(), out var parsed) && parsed == address;
    });

    [Fact]
    public void Five_bytes_are_no_address()
    {
        ReadOnlySpan<byte> input = new byte[UdpAddress.Size - 1];
        Assert.False(UdpAddress.TryRead(ref input, out _));
        Assert.Equal(UdpAddress.Size - 1, input.Length);
    }
}
