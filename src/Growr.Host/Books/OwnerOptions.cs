using System.CommandLine;
using Growr.Host.Run;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary>A <see cref="BookOwner"/>, as arguments.</summary>
internal sealed class OwnerOptions
{
    private readonly Option<string> _data;
    private readonly KeyFileOption _keyFile = new();
    private readonly DatabaseOption _database;

    /// <summary>Adds the options of a cluster to a command that has one for the data folder.</summary>
    public OwnerOptions(
        Command command, Option<string> data, string database = "The PostgreSQL database, if the node uses one")
    {
        (_data, _database) = (data, new DatabaseOption(database));
        _keyFile.AddTo(command);
        _database.AddTo(command);
    }

    /// <exception cref="UserError">It is a member, and its database is not named.</exception>
    public BookOwner Read(ParseResult arguments)
    {
        var (folder, keyFile) = (Path.GetFullPath(arguments.GetValue(_data)!), _keyFile.Read(arguments));
        if (keyFile is null && !NodeFolder.IsOfCluster(folder))
            return new BookOwner(folder);
        return new BookOwner(folder, keyFile, _database.Read(arguments) ?? throw new UserError(
            "The organizations of a cluster are in its database. Name it with --database or "
                + $"{DatabaseOption.Variable}.",
            UserError.Usage));
    }

    /// <summary>The database that was named, also without a cluster.</summary>
    public string? DatabaseOf(ParseResult arguments) => _database.Read(arguments);
}
