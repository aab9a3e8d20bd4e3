using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json;
using System.Threading.Channels;

namespace Growr.Host.Tests.Support;

/// <summary>The built program in a process of its own. It ends with this object, whatever became of the test.</summary>
public sealed class GrowrProcess : IAsyncDisposable
{
    // Only a guard against hanging: the served demo computes for 25 s, and shares two cores with other tests.
    private static readonly TimeSpan AnswerTime = TimeSpan.FromMinutes(5);

    private readonly Process _process;
    private readonly Channel<string> _output = Channel.CreateUnbounded<string>();
    private readonly Channel<string> _errors = Channel.CreateUnbounded<string>();
    private readonly ConcurrentQueue<string?> _log = [];
    private readonly string _line;

    private GrowrProcess(string? tempFolder, string[] arguments)
    {
        _line = $"growr {string.Join(' ', arguments)}";
        _process = new Process
        {
            StartInfo = new ProcessStartInfo(Path.Combine(AppContext.BaseDirectory, "growr"), arguments)
            {
                RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true,
            },
        };
        if (tempFolder is not null) (_process.StartInfo.Environment["TMPDIR"], _process.StartInfo.WorkingDirectory) = (tempFolder, tempFolder);
        _process.OutputDataReceived += (_, line) => Take(_output, line.Data);
        _process.ErrorDataReceived += (_, line) => _log.Enqueue(line.Data);
        _process.ErrorDataReceived += (_, line) => Take(_errors, line.Data);
    }

    public int Id => _process.Id;

    /// <summary>The last lines of stderr, for the message of a wait that fails.</summary>
    public string Log() => string.Join('\n', _log.TakeLast(50));

    public static GrowrProcess Start(params string[] arguments) => StartIn(tempFolder: null, arguments);

    /// <summary>Started in a folder of its own, which is also the one for what is temporary.</summary>
    public static GrowrProcess StartIn(string? tempFolder, params string[] arguments)
    {
        return new GrowrProcess(tempFolder, arguments).Begin();
    }

    private GrowrProcess Begin()
    {
        TestRun.CountProcess();
        _process.Start();
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
        return this;
    }

    /// <summary>Started with one more variable in its environment.</summary>
    public static GrowrProcess StartWith(string variable, string value, params string[] arguments)
    {
        var growr = new GrowrProcess(tempFolder: null, arguments);
        growr._process.StartInfo.Environment[variable] = value;
        return growr.Begin();
    }

    /// <summary>Started with more variables in its environment.</summary>
    public static GrowrProcess StartWith(IReadOnlyDictionary<string, string> variables, params string[] arguments)
    {
        var growr = new GrowrProcess(tempFolder: null, arguments);
        foreach (var (name, value) in variables) growr._process.StartInfo.Environment[name] = value;
        return growr.Begin();
    }

    /// <summary>Starts another build of the program.</summary>
    public static GrowrProcess StartOf(string program, params string[] arguments) =>
        StartOf(program, new Dictionary<string, string>(), arguments);

    /// <summary>Starts another build of the program, with more variables in its environment.</summary>
    public static GrowrProcess StartOf(
        string program, IReadOnlyDictionary<string, string> variables, params string[] arguments)
    {
        var growr = new GrowrProcess(tempFolder: null, arguments);
        growr._process.StartInfo.FileName = program;
        foreach (var (name, value) in variables) growr._process.StartInfo.Environment[name] = value;
        return growr.Begin();
    }

    /// <summary>Runs a command that ends by itself.</summary>
    public static async Task<GrowrResult> RunAsync(params string[] arguments)
    {
        await using var growr = Start(arguments);
        return await growr.EndAsync();
    }

    /// <summary>The next line of stdout.</summary>
    public Task<string> LineAsync() => NextAsync(_output);

    /// <summary>The next line of stdout as JSON.</summary>
    public async Task<JsonElement> JsonAsync()
    {
        var line = await LineAsync();
        try { return JsonDocument.Parse(line).RootElement; }
        catch (JsonException cause) { throw new InvalidOperationException($"{_line}: not JSON: {string.Join('\n', [line, .. (await EndAsync()).Output])}", cause); }
    }

    /// <summary>Reads stderr until a line contains some text.</summary>
    public async Task SaysAsync(string text)
    {
        while (!(await NextAsync(_errors)).Contains(text, StringComparison.Ordinal)) { }
    }

    /// <summary>Sends a signal by its name, such as TERM.</summary>
    public async Task SignalAsync(string name)
    {
        // Threads go on after STOP until the one that got the signal is scheduled.
        var stopped = name == "STOP" ? $"while grep -qs '^State:.[RSD]' /proc/{Id}/task/*/status; do :; done" : "";
        // The shell's own command: small systems have no program kill.
        using var kill = Process.Start("sh", ["-c", $"kill -{name} {Id}; {stopped}"]);
        await kill.WaitForExitAsync();
    }

    /// <summary>Waits for the end; what was not read yet is in the result.</summary>
    public async Task<GrowrResult> EndAsync()
    {
        using var deadline = new CancellationTokenSource(AnswerTime);
        try { await _process.WaitForExitAsync(deadline.Token); }
        catch (OperationCanceledException)
        {
            throw new TimeoutException($"{_line}: still running after {AnswerTime}.\n{Log()}");
        }
        return new GrowrResult(_process.ExitCode, await RestAsync(_output), await RestAsync(_errors));
    }

    public async ValueTask DisposeAsync()
    {
        if (!_process.HasExited) _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
    }

    private async Task<string> NextAsync(Channel<string> lines)
    {
        using var deadline = new CancellationTokenSource(AnswerTime);
        try { return await lines.Reader.ReadAsync(deadline.Token); }
        catch (OperationCanceledException)
        {
            throw new TimeoutException($"{_line}: no line in {AnswerTime}.\n{Log()}");
        }
        catch (ChannelClosedException)
        {
            throw new InvalidOperationException($"{_line}: ended before the line. Stderr: {string.Join('\n', await RestAsync(_errors))}");
        }
    }

    private static async Task<string[]> RestAsync(Channel<string> lines)
    {
        var rest = new List<string>();
        await foreach (var line in lines.Reader.ReadAllAsync()) rest.Add(line);
        return [.. rest];
    }

    private static void Take(Channel<string> lines, string? line)
    {
        if (line is null) lines.Writer.TryComplete();
        else lines.Writer.TryWrite(line);
    }
}
