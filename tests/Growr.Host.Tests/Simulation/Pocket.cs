namespace Growr.Host.Tests.Simulation;

/// <summary>One person's own record of the money that has passed between her and the office.</summary>
internal sealed class Pocket
{
    private readonly List<PocketLine> _lines = [];

    public IReadOnlyList<PocketLine> Lines => _lines;

    /// <summary>What she has paid, unless it has bounced.</summary>
    public decimal Paid => _lines.Where(line => line is { Amount: > 0, BouncedOn: null }).Sum(line => line.Amount);

    public decimal Got => -_lines.Where(line => line.Amount < 0).Sum(line => line.Amount);

    public void Pay(decimal amount, DateOnly on) => Add(new(on, amount));

    /// <param name="amount">What has reached her.</param>
    /// <param name="on">Its day.</param>
    /// <param name="keptBack">What the office has kept of it, for an earlier loan or for tax.</param>
    public void Get(decimal amount, DateOnly on, decimal keptBack = 0) => Add(new(on, -amount) { KeptBack = keptBack });

    public void Bounce(Slip slip, DateOnly on)
    {
        var at = _lines.LastIndexOf(new(slip.On, slip.Amount));
        _lines[at] = _lines[at] with { BouncedOn = on };
    }

    /// <summary>For a payout that was ordered, and then did not leave.</summary>
    public void Clear() => _lines.Clear();

    private void Add(PocketLine line)
    {
        if (line.Amount != 0)
            _lines.Add(line);
    }
}

/// <summary>Above zero the person has paid the amount, and below zero she has got it.</summary>
internal sealed record PocketLine(DateOnly On, decimal Amount)
{
    public DateOnly? BouncedOn { get; init; }
    public decimal KeptBack { get; init; }
}
