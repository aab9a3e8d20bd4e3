using System.CommandLine;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Cli;
using Growr.Node.Clustering;
using Growr.Node.Running;
using Growr.Node.Upgrades;

namespace Growr.Host.Books;

/// <summary>
/// <c>growr book accept-loss</c>: lets an organization go on from a backup that is older than its books. A key must
/// never sign a second version, so the organization gets new books under new keys, and the old ones stay as they are.
/// </summary>
internal static class AcceptLossCommand
{
    public static Command Build(TextWriter output, TextWriter errors)
    {
        var organization = new Argument<string>("ORGANIZATION") { Description = "Its name or its ID." };
        var data = new Option<string>("--data")
        {
            Description = "Data folder of a stopped node.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "growr-data",
        };
        var command = new Command(
            "accept-loss", "Give up what an organization did after the restored backup, and begin new books for it.")
        {
            organization, data,
        };
        var owner = new OwnerOptions(command, data);
        command.SetAction(arguments =>
            Run(arguments.GetValue(organization)!, owner.Read(arguments), new Output(output, errors, json: false)));
        return command;
    }

    private static int Run(string nameOrId, BookOwner owner, Output print)
    {
        using var books = new StoredBooks(owner);
        OrganizationList list = owner.Database is null
            ? new OrganizationFile(owner.Folder)
            : new OrganizationRows(new SharedDatabase(owner.Database));
        var before = list.Read().FirstOrDefault(one => one.Id.Value == nameOrId || one.Name == nameOrId)
            ?? throw new UserError(
                $"There is no organization {TypedText.Quoted(nameOrId)}. growr book audit lists the names.");
        if (books.Books.All(book => book.Tenant != before.Id || books.StandstillOf(book) is null))
            throw new UserError($"No book of {before.Label} in {owner.Folder} holds anything that is lost, so nothing "
                + "was changed. In a cluster, name the folder of a member that reports the loss.");
        if (owner.Database is not null && owner.Read(MemberRows.Read).Find(one => one.IsRunning) is { } running)
            throw new UserError($"{running.Name} is still running. Stop all members first.");

        list.Admit = new DataRelease(books.Cores, owner.Database, member: null).Admit;
        var edition = Ids.NewRandom();
        list.Change(before.Id, new OrganizationChange.AcceptLoss(edition) { Command = new(edition) },
            TimeProvider.System.GetUtcNow());

        print.Say($"{before.Label} goes on from the restored events. The next start writes its books under new keys.");
        using var keys = owner.OpenKeys();
        foreach (var kind in AllBooks.Kinds.Where(kind => kind.IsPublic && !before.IsSandbox))
            print.Say($"Tell those who follow its public book {kind.Name} that {KeyOf(kind, before.BookEdition)} is now "
                + $"{KeyOf(kind, edition)}.");
        print.Say("Its admins must enter again what happened after the backup.");
        return 0;

        string KeyOf(BookKind kind, string? of) => keys.Writer(BookCores.NameOf(before.Id, kind, of)).CoreKey.ToId();
    }
}
