using System.CommandLine;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using Growr.Features.Core;
using Growr.Node.Outbound;
using Growr.Node.Running;
using Growr.Web.Ussd.Gateways;

namespace Growr.Host.Commands;

/// <summary><c>growr ussd</c>: a phone in the terminal, which calls a node as Africa's Talking does.</summary>
public static class UssdCommand
{
    public static Command Build(TextWriter output)
    {
        var url = new Argument<string>("URL")
        {
            Description = $"The node's address for Africa's Talking, such as {Example}.",
        };
        var phone = new Option<string>("--phone")
        {
            Description = "The number that dials, with + and the country code.",
            HelpName = "NUMBER",
            Required = true,
        };
        var command = new Command("ussd", "Try the USSD menu of a running node, with the terminal as the phone.")
        {
            url,
            phone,
        };
        command.SetAction(
            async (arguments, stop) =>
            {
                var node = ReadUrl(arguments.GetValue(url)!);
                var number = ReadPhone(arguments.GetValue(phone)!);
                using var http = OperatorHttp.To(node, AnswerTimeMax);
                var session = $"growr_{RandomNumberGenerator.GetHexString(32, lowercase: true)}";
                await DialAsync(new Call(http, node, session, number), output, stop);
                stop.ThrowIfCancellationRequested();
                return 0;
            }
        );
        return command;
    }

    // The address contains a secret, so no message repeats it.
    private static Uri ReadUrl(string text)
    {
        if (
            !Uri.TryCreate(text, UriKind.Absolute, out var url)
            || !url.AbsolutePath.Contains("/ussd/africastalking/", StringComparison.Ordinal)
        )
            throw new UserError(
                $"The URL is not a node's address for Africa's Talking. Write one such as {Example}.",
                UserError.Usage
            );
        if (url.Scheme != Uri.UriSchemeHttps && !(url.Scheme == Uri.UriSchemeHttp && url.IsLoopback))
            throw new UserError(
                "The URL must begin with https://, because PINs are sent to it. http:// works only on this machine.",
                UserError.Usage
            );
        return url;
    }

    internal static string ReadPhone(string text) =>
        Contact.Phone(text)?.Value
        ?? throw new UserError(
            $"\"{Printable.Text(text)}\" is not a phone number with a country code. Write one such as +254712123456.",
            UserError.Usage
        );

    private static async Task DialAsync(Call call, TextWriter output, CancellationToken stop)
    {
        var answers = new List<string>();
        try
        {
            while (true)
            {
                var screen = await call.AskAsync(string.Join('*', answers), stop);
                var lines = screen.Text.TrimEnd().Split('\n');
                await output.WriteAsync(Framed(lines));
                if (screen.IsLast)
                    return;
                if (await AnswerAsync(AsksForPin(lines[^1]), output, stop) is not { } answer)
                    break;
                answers.Add(answer);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Ctrl-C hangs up, as the end of input does.
        }
        await call.HangUpAsync();
    }

    private static string Framed(string[] lines)
    {
        var shown = Array.ConvertAll(lines, Printable.Text);
        var width = Math.Max(FrameWidthMin, shown.Max(line => line.Length));
        var edge = $"+{new string('-', width + 2)}+{Environment.NewLine}";
        return edge + string.Concat(shown.Select(line => $"| {line.PadRight(width)} |{Environment.NewLine}")) + edge;
    }

    private static bool AsksForPin(string line) =>
        line.Contains("PIN", StringComparison.Ordinal)
        || line.Contains("NIP", StringComparison.Ordinal)
        || line.Contains("code secret", StringComparison.OrdinalIgnoreCase);

    /// <summary>The next line of input; null at its end.</summary>
    private static async Task<string?> AnswerAsync(bool isSecret, TextWriter output, CancellationToken stop)
    {
        var isTyped = !Console.IsInputRedirected;
        if (isTyped)
            await output.WriteAsync("> ");
        // Reading the console cannot be cancelled, so Ctrl-C leaves it behind on a thread of its own.
        Func<string?> read = isTyped && isSecret ? ReadUnseen : Console.ReadLine;
        var answer = await Task.Run(read, stop).WaitAsync(stop);
        if (isTyped && (isSecret || answer is null))
            await output.WriteLineAsync();
        if (!isTyped && answer is not null)
            await output.WriteLineAsync($"> {(isSecret ? "****" : Printable.Text(answer))}");
        return answer;
    }

    private static string? ReadUnseen()
    {
        var typed = new StringBuilder();
        while (true)
        {
            var key = Console.ReadKey(intercept: true);
            if (key.Key == ConsoleKey.Enter)
                return typed.ToString();
            if (key.KeyChar == ControlD)
                return null;
            if (key.Key == ConsoleKey.Backspace)
                typed.Length = Math.Max(0, typed.Length - 1);
            else if (!char.IsControl(key.KeyChar))
                typed.Append(key.KeyChar);
        }
    }

    /// <summary>One dialogue with a node.</summary>
    private sealed class Call(HttpClient http, Uri node, string session, string phone)
    {
        public async Task<Screen> AskAsync(string path, CancellationToken stop)
        {
            var text = await PostAsync("text", path, stop);
            var isLast = text.StartsWith("END ", StringComparison.Ordinal);
            if (!isLast && !text.StartsWith("CON ", StringComparison.Ordinal))
                throw new UserError($"The answer of {node.Authority} is not a USSD screen. Check the URL.");
            return new Screen(text[4..], isLast);
        }

        public async Task HangUpAsync()
        {
            using var patience = new CancellationTokenSource(HangUpTimeMax);
            try
            {
                await PostAsync("status", "Incomplete", patience.Token);
            }
            catch (Exception fault) when (fault is UserError or OperationCanceledException)
            {
                // The node ends a silent session by itself.
            }
        }

        private async Task<string> PostAsync(string name, string value, CancellationToken stop)
        {
            using var form = new FormUrlEncodedContent(
                new Dictionary<string, string>
                {
                    ["sessionId"] = session,
                    ["serviceCode"] = "*384#",
                    ["networkCode"] = "99999",
                    ["phoneNumber"] = phone,
                    [name] = value,
                }
            );
            try
            {
                using var response = await http.PostAsync(node, form, stop);
                if (!response.IsSuccessStatusCode)
                    throw new UserError(Refused(response.StatusCode));
                return Encoding.UTF8.GetString(await response.Content.ReadAsByteArrayAsync(stop));
            }
            catch (HttpRequestException fault)
            {
                var why = Printable.Text(fault.GetBaseException().Message).TrimEnd('.');
                throw new UserError(
                    $"Cannot reach {node.Authority}: {why}. Check that the node runs with --http at this address."
                );
            }
            catch (OperationCanceledException) when (!stop.IsCancellationRequested)
            {
                throw new UserError($"{node.Authority} did not answer in time. Check the node's log, and try again.");
            }
        }

        private string Refused(HttpStatusCode status) =>
            status == HttpStatusCode.NotFound
                ? $"{node.Authority} has no USSD menu at this URL. Check the secret at its end, and that the node "
                    + "runs with GROWR_USSD for africastalking and takes calls from this machine."
                : $"{node.Authority} answered with HTTP status {(int)status}. Check the URL and the node's log.";
    }

    private const string Example = "http://127.0.0.1:8080/ussd/africastalking/SECRET";
    private const int FrameWidthMin = 32;
    private const char ControlD = '\u0004';
    private static readonly TimeSpan AnswerTimeMax = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan HangUpTimeMax = TimeSpan.FromSeconds(3);
}
