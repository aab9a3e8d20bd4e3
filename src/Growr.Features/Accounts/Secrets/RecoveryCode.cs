using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Feeds;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Accounts;

/// <summary>
/// By which whoever has the data folder comes back as an operator: a file beside the keys with the hash of a code, good once and for an hour. The node looks at it when
/// somebody shows one, so it need not be stopped.
/// </summary>
internal sealed class RecoveryCode(string folder, TimeProvider clock, ILogger? log = null) : IRecoveryCode
{
    public const string FileName = "operator.recovery";

    public static readonly TimeSpan Lifetime = TimeSpan.FromHours(1);

    private readonly string _file = Path.Combine(folder, FileName);

    /// <summary>Makes a code; one that was made before is worth nothing any more.</summary>
    /// <param name="keys">The node's secret. Members of a cluster, which do not have the file, know the code by it.</param>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    public string Make(KeyStore keys)
    {
        var until = clock.GetUtcNow() + Lifetime;
        var code = SharedRecoveryCode.Make(keys, until);
        var written = $"{_file}.new";
        File.Delete(written);
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows()) options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        using (var file = new StreamWriter(written, options))
            file.Write(string.Create(CultureInfo.InvariantCulture, $"{Hash(code)} {until.ToUnixTimeSeconds()}"));
        File.Move(written, _file, overwrite: true);
        FolderFlush.Flush(folder);
        return code;
    }

    public bool IsRight(string code) => Read()?.Split(' ') is [var hash, var until]
        && OneTimeCodes.IsSame(hash, Hash(code)) && clock.GetUtcNow().ToUnixTimeSeconds() < long.Parse(until, NumberStyles.None, CultureInfo.InvariantCulture);

    public Task<bool> TakeAsync(string code) => Task.FromResult(Take(code));

    private bool Take(string code)
    {
        if (!IsRight(code)) return false;
        var taken = $"{_file}.{Ids.NewRandom()}";
        try { File.Move(_file, taken); }
        catch (FileNotFoundException) { return false; }
        FolderFlush.Flush(folder);      // used stays used, also when the power goes
        File.Delete(taken);
        return true;
    }

    public override string ToString() => "recovery code";

    private string? Read()
    {
        try { return File.Exists(_file) ? File.ReadAllText(_file) : null; }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // Invitations come by here, too, and are not to fail for it.
            log?.LogError(fault, "{File} cannot be read, so its recovery code does not work; run growr operator "
                + "recover as the user that runs the node", _file);
            return null;
        }
    }

    private static string Hash(string code) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(code)));
}
