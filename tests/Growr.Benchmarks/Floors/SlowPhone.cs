using System.Diagnostics;
using System.Net.Sockets;
using System.Text;

namespace Growr.Benchmarks.Floors;

/// <summary>One request over a line that carries so many bytes a second, and buffers next to nothing.</summary>
internal sealed class SlowPhone(Uri node, string token, int bytesPerSecond, CancellationToken stop)
{
    /// <returns>The first line of the answer, and its length with the headers.</returns>
    public async Task<(string Status, long Bytes)> SendAsync(string request, byte[] body)
    {
        using var line = new TcpClient { ReceiveBufferSize = PieceBytes, SendBufferSize = PieceBytes };
        await line.ConnectAsync(node.Host, node.Port, stop);
        var stream = line.GetStream();
        string[] head =
        [
            $"{request} HTTP/1.1", $"Host: {node.Authority}", $"Authorization: Bearer {token}", "Connection: close",
            $"Content-Length: {body.Length}", "", "",
        ];
        await stream.WriteAsync(Encoding.ASCII.GetBytes(string.Join("\r\n", head)), stop);
        var began = Stopwatch.StartNew();
        for (var sent = 0; sent < body.Length; sent += PieceBytes)
        {
            await PaceAsync(began, sent);
            await stream.WriteAsync(body.AsMemory(sent, Math.Min(PieceBytes, body.Length - sent)), stop);
        }
        return await ReceiveAsync(stream);
    }

    private async Task<(string, long)> ReceiveAsync(NetworkStream stream)
    {
        var piece = new byte[PieceBytes];
        long received = await stream.ReadAsync(piece, stop);
        var status = Encoding.ASCII.GetString(piece, 0, (int)received).Split('\r')[0];
        for (var began = Stopwatch.StartNew(); await stream.ReadAsync(piece, stop) is > 0 and var read;)
            await PaceAsync(began, received += read);
        return (status, received);
    }

    private Task PaceAsync(Stopwatch began, long bytes) => Task.Delay(
        TimeSpan.FromSeconds(Math.Max(0, (double)bytes / bytesPerSecond - began.Elapsed.TotalSeconds)), stop);

    private const int PieceBytes = 16 * 1024;
}
