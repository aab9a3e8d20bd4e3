using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Network.Remote;

namespace Growr.Host.Tests.Simulation;

/// <summary>A fund's node warns of each difference between a lender's word and the world, and of nothing else.
/// </summary>
internal static class FundCheck
{
    private const string Name = "the fund";
    private const int PatienceDays = 7;

    private static readonly string[] OfHealth = ["OVERDUE", "BREACH", "AT_RISK"];

    public static async Task RunAsync(Play play)
    {
        var fund = play.Fund!;
        foreach (var office in (Office[])[play.Careful, play.Careless])
        {
            var view = await fund.HearAsync(office);
            FailedCheckException.ThrowIfAny(Name, Unwarned(play, fund.Node.Desk.Last[office.Did], view));
            if (office.Corrections.Count > 0)
                continue;
            if (office == play.Careless && !view.Ledger.Warnings.IsEmpty)
            {
                await FundMoves.AcceptAsync(fund, office, view.Ledger, play.Today);
                view = await fund.HearAsync(office);
            }
            await AgreesAsync(play, office, view);
        }
    }

    public static void Require(bool holds, string finding)
    {
        if (!holds)
            throw new FailedCheckException(Name, finding);
    }

    private static IEnumerable<string> Unwarned(Play play, LendersDesk.Told told, RemoteIntentView view)
    {
        var (ledger, isBehind) = (view.Ledger, view.Warnings.Contains("BEHIND"));
        var (real, warned) = (play.Fund!.Transfers, ledger.Warnings.Select(one => one.About).OfType<string>().ToList());
        var stated = told.Statement.Entries
            .Where(entry => entry.Status is FundingRowStatus.Confirmed or FundingRowStatus.Unmatched).ToList();
        foreach (var entry in stated.Where(entry => !real.Exists(one => one.IsIn(entry))))
            if (!warned.Contains(entry.Key.Value))
                yield return $"{entry.Amount} is stated as {entry.Proof} and never moved, without a warning";
        // In an old statement, a line can find another entry of its amount. The warning BEHIND then stands for it.
        foreach (var (_, slip, _, _) in real.Where(one => !stated.Exists(one.IsIn)))
            if (play.Today >= slip.On.AddDays(PatienceDays) && !ledger.Items.Any(item =>
                new[] { item.Payment, item.Arrival }.Any(line => line?.Reference == slip.Reference
                    && (warned.Contains(item.FundingKey?.Value ?? line.Id)
                        || (isBehind && item.Reference != slip.Reference)))))
                yield return $"{slip.Amount:N2} has moved as {slip.Reference} and is not stated, without a warning";
        if ((play.Careful.Host.Clock.GetUtcNow() - told.At).TotalDays >= PatienceDays
            && real.Sum(one => one.Direction == FundingDirection.Incoming ? one.Slip.Amount : -one.Slip.Amount) > 0
            && !ledger.Warnings.Contains(new("NOT_HEARD")))
            yield return $"nothing was heard since {told.At:d}, without a warning";
    }

    // The due is worked out from the world alone: 10 % a year on what has really moved, by ACT/360.
    private static IEnumerable<(string Code, string Cause)> Needed(Play play, ProjectHealth health)
    {
        if (play.Terms is not { Days: [{ On: var day }, ..] } terms)
            yield break;
        var real = play.Fund!.Transfers.ToLookup(one => one.Kind);
        var capital = real[FundingKind.Principal].Select(one => (one.Slip.On,
            Amount: one.Direction == FundingDirection.Incoming ? one.Slip.Amount : -one.Slip.Amount)).ToList();
        var unpaid = capital.Sum(one => one.Amount * Math.Max(0, day.DayNumber - one.On.DayNumber)) / 3600
            - real[FundingKind.Yield].Sum(one => one.Slip.Amount);
        if (play.Today > day && unpaid >= 0.02m)
        {
            yield return ("OVERDUE", $"{unpaid:N2} were due on {day:O}");
            yield return ("BREACH", $"{unpaid:N2} were due on {day:O}");
        }
        if (capital.Sum(one => one.Amount) <= 0)
            yield break;
        if (RateE4.FromPercent(health.AtRiskPercent) > terms.AtRiskMax)
            yield return ("BREACH", $"{health.AtRiskPercent} % are at risk");
        if (!TermsMoves.KeepsCover(health))
            yield return ("BREACH", $"the cover is {health.CoverPercent} %");
    }

    private static async Task AgreesAsync(Play play, Office office, RemoteIntentView view)
    {
        var (ledger, real) = (view.Ledger, play.Fund!.Transfers.ToLookup(one => one.Direction, one => one.Slip.Amount));
        var (paid, back) = (real[FundingDirection.Incoming].Sum(), real[FundingDirection.Outgoing].Sum());
        var open = ledger.Stated + ledger.OnItsWay + ledger.OwedBack + ledger.Disputed;
        var shown = (ledger.Items.Sum(item => item.Paid().Units()), ledger.Confirmed.Units(), open.Units());
        var items = string.Join(", ", ledger.Items.Select(item => $"{item.Reference} {item.Amount} {item.State}"));
        Require(shown == (paid, back, 0),
            $"paid, confirmed and open are {shown} instead of {(paid, back, 0)}: {items}");

        var health = (await office.AskAsync(new GetProjectHealth(office.Project)))!;
        // The fund judges the cover once its regular visit has copied the loans that belong to the statement.
        if (!TermsMoves.KeepsCover(health) && !view.Warnings.Contains("BREACH"))
        {
            await play.Fund.Node.VisitAsync();
            view = await play.Fund.HearAsync(office);
        }
        FailedCheckException.ThrowIfAny(Name, Needed(play, health).Where(one => !view.Warnings.Contains(one.Code))
            .Select(one => $"{one.Cause}, without the warning {one.Code}"));
        var isHealthy = health is { State: HealthState.Good, AtRiskPercent: <= 5 } && TermsMoves.KeepsCover(health)
            && health.Dues.All(due => due.Unpaid.IsZero || due.On >= play.Today);
        FailedCheckException.ThrowIfAny(Name, view.Warnings.Except(isHealthy ? [] : OfHealth)
            .Select(code => $"it warns of {code} without a cause: {items}"));
    }
}
