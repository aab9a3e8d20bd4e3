namespace Growr.Features.Backups.Places;

/// <summary>Where backups are kept. A failure is a <see cref="UserError"/> that says what to do.</summary>
internal interface IBackupPlace
{
    /// <summary>The path or address, which contains no secret.</summary>
    string Name { get; }

    /// <summary>The size of each file in bytes, by its name.</summary>
    Task<Dictionary<string, long>> ListAsync(CancellationToken stop);

    /// <summary>Stores a file. It appears under its name whole or not at all.</summary>
    /// <param name="name">A name that is not in use.</param>
    /// <param name="content">A stream that can seek.</param>
    /// <param name="sent">Is told how many bytes have been sent.</param>
    /// <param name="stop">Ends the upload.</param>
    Task PutAsync(string name, Stream content, Action<long> sent, CancellationToken stop);

    Stream Open(string name, long lengthBytes, CancellationToken stop);

    /// <summary>Reads a file back.</summary>
    /// <returns>Its SHA-256 in lower-case hex; null if its disk cannot read it.</returns>
    Task<string?> HashAsync(string name, long lengthBytes, CancellationToken stop);

    /// <returns>The reason if the place refuses this file, as a lock does; null if it is deleted.</returns>
    Task<string?> DeleteAsync(string name, CancellationToken stop);

    /// <summary>The first files with a prefix that are deleted, but that the place keeps as old versions.</summary>
    Task<IReadOnlyList<string>> ListDeletedAsync(string prefix, CancellationToken stop) =>
        Task.FromResult<IReadOnlyList<string>>([]);

    /// <summary>Whether a failed upload of this size leaves parts behind, which no listing shows.</summary>
    bool SendsInParts(long lengthBytes) => false;

    /// <summary>Removes such parts.</summary>
    /// <param name="prefix">Begins the names of the files.</param>
    /// <param name="isAbandoned">Chooses the files by their names.</param>
    /// <param name="stop">Ends the requests.</param>
    /// <returns>The reason if the place refuses that; null if they are removed.</returns>
    Task<string?> AbortUploadsAsync(string prefix, Func<string, bool> isAbandoned, CancellationToken stop) =>
        Task.FromResult<string?>(null);

    bool SharesDiskWith(string dataFolder) => false;

    /// <summary>Whether one broken drive destroys both, even if each has its own file system and free space.</summary>
    bool IsLostWith(string dataFolder) => false;
}
