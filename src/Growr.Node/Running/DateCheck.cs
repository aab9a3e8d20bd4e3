using Growr.Actors.Common;
using Growr.Node.Jobs;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Running;

/// <summary>
/// Takes confirmations for a <see cref="CheckedClock"/>, and logs when its doubt begins and ends. The members of a
/// cluster learn of a confirmation from their database. A file in the data folder carries the doubt over a restart.
/// </summary>
internal sealed class DateCheck(GrowrNode node) : Job<WholeNode>("date-check")
{
    private readonly CheckedClock? _clock = node.Settings.Clock as CheckedClock;
    private bool _wasInDoubt;

    public override bool IsOn => _clock is not null;

    public override bool RunsInDoubt => true;

    private string DoubtMark => Path.Combine(node.Folder.Path, "date.doubted");

    /// <summary>Call it before anything is stored or signed.</summary>
    public void Begin()
    {
        // One that has moved away closes no days, so time without events does not show that the node was off.
        _clock?.Begin(node.Folder.Journal.NewestInstant(),
            () => node.Organizations.Any(one => !one.IsSandbox && one.Move is null), File.Exists(DoubtMark));
        if (_clock is { Doubts: true, Today: { } today } && !TryConfirm(today))
            node.Settings.Log.LogError("--today names {Today:O}, which is not the date of the clock.", today);
    }

    /// <returns>False if the machine's clock has that date in no time zone.</returns>
    public bool TryConfirm(DateOnly today)
    {
        var now = node.Settings.Clock.Unchecked.GetUtcNow();
        if (today < DayOf(now.AddHours(-12)) || today > DayOf(now.AddHours(14)))
            return false;
        if (_clock is not { Doubts: true })
            return true;
        if (node.Homes is not null)
            Share(now);
        _clock.Accept(now);
        return true;
    }

    public override async Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        if (_clock!.Doubts && node.Homes is not null && ReadShared() is { } confirmed)
            _clock.Accept(confirmed);
        var isInDoubt = _clock.Doubts;
        if (isInDoubt && !_wasInDoubt)
            node.Settings.Log.LogError("The clock shows {Shown:O}, but the last accepted date is {Accepted:O}, so no "
                + "day is closed and changes wait. If the clock is wrong, correct it. Otherwise confirm the date on "
                + "the page /date, or start with --today.", DayOf(_clock.Machine.GetUtcNow()), DayOf(node.Now));
        else if (_wasInDoubt && !isInDoubt)
            node.Settings.Log.LogInformation("The date {Today:O} is accepted.", DayOf(node.Now));
        _wasInDoubt = isInDoubt;
        if (!isInDoubt)
            File.Delete(DoubtMark);
        else if (!File.Exists(DoubtMark))
            await File.WriteAllTextAsync(DoubtMark, "", CancellationToken.None);
        return isInDoubt ? Next.InDoubt : Next.Done;
    }

    private void Share(DateTimeOffset confirmed) => node.Folder.Journal.Change(Locks.Tables, connection =>
    {
        connection.Run("CREATE TABLE IF NOT EXISTS growr_date (ticks bigint NOT NULL)");
        connection.Run("INSERT INTO growr_date VALUES (@p1)", confirmed.UtcTicks);
    });

    private DateTimeOffset? ReadShared() => node.Folder.Journal.UseNow<DateTimeOffset?>(connection =>
        connection.Has("growr_date") && connection.Scalar("SELECT max(ticks) FROM growr_date") is long ticks
            ? new(ticks, TimeSpan.Zero)
            : null);

    private static DateOnly DayOf(DateTimeOffset at) => DateOnly.FromDateTime(at.UtcDateTime);
}
