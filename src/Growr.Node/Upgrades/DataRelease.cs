using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Node.Running;
using Growr.Node.Tenancy;

namespace Growr.Node.Upgrades;

/// <summary>
/// The stamp of a node's data, which is the oldest release that may run on it. It is stored with the books and the
/// journal. The first start of a release raises it before anything else is written, and older programs then refuse.
/// </summary>
internal sealed class DataRelease
{
    private readonly RocksCoreStorage _cores;
    private readonly string _folder;
    private readonly Database _journal;
    private readonly Version _own;
    private readonly Version _stamp;

    /// <summary>Reads the stamp, and writes nothing.</summary>
    /// <exception cref="UserError">This program may not run on the data, or not beside the running members.</exception>
    public DataRelease(RocksCoreStorage cores, string? database, Version? own = null)
    {
        _cores = cores;
        _folder = Path.GetDirectoryName(cores.Folder)!;
        _own = own ?? Releases.Present;
        var file = Path.Combine(_folder, NodeFolder.JournalName);
        // A command about the books may run without the database.
        _journal = database is null ? UpgradeCheck.FileOrEmpty(file) : new PostgresDatabase(database);
        var ofBooks = cores.OldestRelease ?? Releases.First;
        RequireReadable(ofBooks);
        var ofJournal =
            database is null ? UpgradeCheck.Read(file, JournalRelease.Read) : ReleaseRow.Look(database, _own);
        _stamp = ofJournal > ofBooks ? ofJournal : ofBooks;
        RequireReadable(_stamp);
        IsOutdated = _stamp < Format && HasData();
    }

    /// <summary>Whether the data was that of an earlier release when it was read.</summary>
    public bool IsOutdated { get; }

    private Version Format => Releases.FormatOf(_own);

    private Database Accounts =>
        _journal.IsFile ? UpgradeCheck.FileOrEmpty(Path.Combine(_folder, TenantTables.AccountsFile)) : _journal;

    /// <summary>Stamps the data for this release. A call that was cut short can be repeated.</summary>
    /// <exception cref="UserError">A member of another release has just joined.</exception>
    public void Stamp()
    {
        if (IsOutdated && _cores.OldestRelease != Format)
            Accounts.Change(tables => FirstRelease.ForgetSubjects(tables, _stamp));
        RequireReadable(_journal.IsFile
            ? _journal.Use(connection => JournalRelease.Raise(connection, Format))
            : _journal.Change(Locks.Release, connection => ReleaseRow.Raise(connection, _own)));
        _cores.RequireRelease(Format);
    }

    private bool HasData() => _cores.Keys.Count > 0
        || File.Exists(Path.Combine(_folder, OrganizationFile.FileName)) || _journal.NewestOffset() > 0;

    private void RequireReadable(Version stamp)
    {
        if (_own < stamp)
            throw new UserError($"This is release {_own}, and the data needs {stamp} or newer. Install {stamp} here, "
                + "or restore a backup from before the upgrade.");
    }
}
