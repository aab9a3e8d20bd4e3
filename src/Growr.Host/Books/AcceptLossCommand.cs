using System.CommandLine;
using Growr.Actors.Common;
using Growr.Host.Cli;
using Growr.Node.Running;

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
        var data = DataOption.Of("Data folder of a stopped node.");
        var command = new Command(
            "accept-loss", "Give up what an organization did after the restored backup, and begin new books for it.")
        {
            organization, data,
        };
        var reason = new ReasonOption(command);
        var owner = new OwnerOptions(command, data);
        command.SetAction(arguments => Run(
            arguments.GetValue(organization)!, reason.Read(arguments), owner.Read(arguments),
            new Output(output, errors, json: false)));
        return command;
    }

    private static int Run(string nameOrId, string? reason, BookOwner owner, Output print)
    {
        using var books = new StoredBooks(owner);
        var editions = new NewEditions(owner, books, owner.Database) { Reason = reason };
        var before = editions.Organizations.Read().FirstOrDefault(one => one.Id.Value == nameOrId || one.Name == nameOrId)
            ?? throw new UserError(
                $"There is no organization {TypedText.Quoted(nameOrId)}. growr book audit lists the names.");
        if (!editions.HasStoppedBook(before))
            throw new UserError($"No book of {before.Label} in {owner.Folder} holds anything that is lost, so nothing "
                + "was changed. In a cluster, name the folder of a member that reports the loss.");
        var replaced = editions.Begin(before, heldBlocks: _ => null);
        print.Say($"{before.Label} goes on from the restored events. The next start writes its books under new keys.");
        foreach (var book in replaced)
            print.Say($"Tell those who follow its public book {book.Name} that {book.Key} is now {book.NewKey}.");
        print.Say("Its admins must enter again what happened after the backup.");
        return 0;
    }
}
