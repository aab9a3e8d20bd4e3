using Growr.Features.Reports;

namespace Growr.Host.Tests.Simulation;

/// <summary>An office that has corrected its mistakes has the same figures as one that made none.</summary>
internal static class TwinCheck
{
    public static async Task RunAsync(Play play, Dictionary<Office, PeriodFigures> reports)
    {
        var claims = await play.BothAsync(office => Figures.OfClaimsAsync(play, office, reports[office]));
        Compare(claims[play.Careful], claims[play.Careless]);
        Accounts(play, reports);
    }

    public static void Accounts(Play play, Dictionary<Office, PeriodFigures> reports) =>
        Compare(Figures.OfAccounts(reports[play.Careful]), Figures.OfAccounts(reports[play.Careless]));

    private static void Compare(Figures careful, Figures careless) => FailedCheckException.ThrowIfAny("a twin",
        careful.Differences(careless).Select(one => $"{one.Name} is {one.There:N2} instead of {one.Here:N2}"));
}
