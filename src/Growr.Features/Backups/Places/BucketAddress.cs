namespace Growr.Features.Backups.Places;

/// <summary>A bucket, written as <c>https://HOST/BUCKET[/FOLDER][?region=NAME]</c>.</summary>
/// <param name="Server">The scheme, host and port.</param>
/// <param name="Bucket">The name of the bucket.</param>
/// <param name="Prefix">The folder with a slash at its end, or nothing.</param>
/// <param name="Region">The region for which requests are signed.</param>
internal sealed record BucketAddress(Uri Server, string Bucket, string Prefix, string Region)
{
    /// <exception cref="UserError">The text has another form. It is not repeated, as it may contain a key.</exception>
    public static BucketAddress Parse(string text) => Read(text) ?? throw new UserError(
        "Write the address of a bucket as https://HOST/BUCKET, without keys. A folder and ?region=NAME can follow.",
        UserError.Usage);

    /// <returns>Null if the text has another form.</returns>
    public static BucketAddress? Read(string text)
    {
        if (!Uri.TryCreate(text, UriKind.Absolute, out var url)
            || url is not { Scheme: "https" or "http", UserInfo: "", Fragment: "" }
            || Uri.UnescapeDataString(url.AbsolutePath).Split('/', StringSplitOptions.RemoveEmptyEntries)
                is not [var bucket, .. var folders]
            || RegionOf(url) is not { } region || !IsName(region) || !IsName(bucket))
            return null;
        return new(new(url, "/"), bucket, string.Concat(folders.Select(folder => $"{folder}/")), region);
    }

    public override string ToString() => $"{Server}{Bucket}/{Prefix}".TrimEnd('/');

    private static string? RegionOf(Uri url) => (url.Query.Split('='), url.Host.Split('.')) switch
    {
        (["?region", var named], _) => named,
        ([""], ["s3", var inHost, _, _, ..]) when inHost.Contains('-', StringComparison.Ordinal) => inHost,
        ([""], _) => "us-east-1",
        _ => null,
    };

    private static bool IsName(string text) =>
        text != "" && text.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '.' or '_');
}
