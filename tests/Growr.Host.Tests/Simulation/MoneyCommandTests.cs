using Growr.Features.Core;
using Growr.Host.Run;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Simulation;

/// <summary>Every command counts as touching money, unless this file says why it does not.</summary>
public sealed class MoneyCommandTests
{
    // The lender's node does all that an investor on another node asks for through the commands of Investing.
    private static readonly string[] FeaturesWithoutMoney =
    [
        "Accounts", "Backups", "Credentials", "Help", "Integrations", "Network", "Nostr", "OpenId", "Operating",
        "Newcomers", "Tenancy", "Timelines", "Ledgers",
    ];

    private static readonly string[] WithoutMoney =
    [
        // These come before any money is owed or held.
        "ApproveInvestor", "RejectInvestor", "RejectInvitation", "RequestInvitation", "WithdrawIntent", "DeclineLoan",
        "DeclineNewPlan", "DeactivateProject", "ModifyProjectParams", "SetFundingStatus",
        // These change texts, people or the records of deliveries.
        "UpdateProject", "SetPublicContact", "EraseGuest", "SaveStatementLayout", "RemoveStatementLayout",
        "RequestServiceOtp", "ConfirmService",
        // These start or stop listening, or take a notice off a list.
        "CreateListener", "DisconnectRail", "RetryRail", "DismissPrompt", "ReviewBalance",
    ];

    private static IEnumerable<Type> Commands =>
        UseCaseInfo.In(Composition.Features).Where(one => one.IsCommand).Select(one => one.Type);

    [Fact]
    public void Every_command_that_touches_money_is_in_a_move_of_the_simulation()
    {
        var missing = Commands.Except(Simulated())
            .Where(command => !FeaturesWithoutMoney.Contains(command.Namespace!.Split('.')[2]))
            .Select(command => command.Name).Except(WithoutMoney).ToList();
        Assert.True(missing is [], $"No move in Simulation/Moves sends {string.Join(", ", missing)}. Add one.");
    }

    [Fact]
    public void Only_commands_that_exist_and_are_not_simulated_are_excused() =>
        Assert.Empty(WithoutMoney.Except(Commands.Except(Simulated()).Select(one => one.Name)));

    /// <summary>The commands that moves make. The deep run shows that the node also carries each of them out.</summary>
    internal static IEnumerable<Type> Simulated()
    {
        var folder = Path.Combine(Sources.Root, "tests/Growr.Host.Tests/Simulation/Moves");
        var moves = string.Concat(Directory.GetFiles(folder).Select(File.ReadAllText));
        return Commands.Where(command => moves.Contains($"new {command.Name}(", StringComparison.Ordinal));
    }
}
