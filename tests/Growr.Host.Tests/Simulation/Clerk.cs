namespace Growr.Host.Tests.Simulation;

/// <summary>Enters a slip in both offices, and makes the careless one's mistakes.</summary>
internal static class Clerk
{
    /// <param name="play">The story.</param>
    /// <param name="slip">What has really happened.</param>
    /// <param name="enter">Enters a slip, and gives the key of the entry.</param>
    /// <param name="reverse">Takes a wrong entry back.</param>
    /// <param name="lie">What the careless office enters instead; by default the dice decide.</param>
    /// <returns>The keys of the right entries. The careless office's may come only with its correction.</returns>
    public static async Task<Dictionary<Office, TKey>> EnterAsync<TKey>(
        this Play play, Slip slip, Func<Office, Slip, Task<TKey>> enter, Func<Office, TKey, Task> reverse,
        (string, Slip?)? lie = null)
    {
        var (keys, careless) = (new Dictionary<Office, TKey>(), play.Careless);
        await RightlyAsync(play.Careful);
        if (lie is null && play.Dice.Next(2) == 0)
        {
            await RightlyAsync(careless);
            return keys;
        }
        var ((mistake, typed), wrong) = (lie ?? Mistake(play.Dice, slip), default(TKey));
        var isEntered = typed is not null
            && await Office.IsAcceptedAsync(async () => wrong = await enter(careless, typed));
        play.Err(isEntered ? mistake : "forgets it", async () =>
        {
            await ReverseAsync();
            await RightlyAsync(careless);
        });
        if (play.Dice.Next(2) == 0)
            play.Later(Story.OfficeDayAfter(play.Today), BeginCorrectionAsync);
        return keys;

        async Task ReverseAsync()
        {
            if (!isEntered)
                return;
            isEntered = false;
            await reverse(careless, wrong!);
        }

        // Another open mistake could be in the way of the reversal, and would bring all corrections forward.
        async Task BeginCorrectionAsync()
        {
            if (!isEntered || careless.Corrections.Count > 1)
                return;
            play.Tell($"  The careless office reverses its entry of {slip.On:O}, and is interrupted.");
            await ReverseAsync();
        }

        async Task RightlyAsync(Office office) => keys[office] = await enter(office, slip);
    }

    /// <summary>For work that the careless office can only put off.</summary>
    public static async Task SoonerOrLaterAsync(this Play play, Func<Office, Task> work)
    {
        await work(play.Careful);
        if (play.Dice.Next(2) == 0)
            await work(play.Careless);
        else
            play.Err("forgets it", () => work(play.Careless));
    }

    /// <summary>A waiver or write-off is decided from the figures of its day, so the careless office first corrects
    /// today's mistakes.</summary>
    public static Task CorrectTodayAsync(this Play play) =>
        play.LastMistakeOn == play.Today ? play.Careless.CorrectAsync() : Task.CompletedTask;

    /// <summary>Notes a mistake of the careless office, with the work that will correct it.</summary>
    public static void Err(this Play play, string mistake, Func<Task> correct)
    {
        var day = play.LastMistakeOn = play.Today;
        play.Tell($"  The careless office {mistake}.");
        play.Careless.Corrections.Add(() =>
        {
            play.Tell($"  The careless office corrects a mistake of {day:O}.");
            return correct();
        });
    }

    private static (string, Slip?) Mistake(Random dice, Slip slip) => dice.Pick<(string, Slip?)>(
        ("forgets it", null),
        ("types ten times the amount", slip with { Amount = slip.Amount * 10 }),
        ("types a tenth of the amount", slip with { Amount = Math.Ceiling(slip.Amount / 10) }),
        ("dates it the first of the month", slip with { On = slip.On.AddDays(1 - slip.On.Day) }),
        ("copies the reference of the first capital", slip with { Reference = World.FirstReference }),
        ("mixes it up with another", slip with { IsMisplaced = true, Reference = $"OTHER{slip.Reference}" }));
}
