namespace Growr.Benchmarks.Floors;

/// <summary>The worst ratio of two figures that is accepted, and the one that is aimed at.</summary>
internal sealed record Floor(double Worst, double Aim)
{
    public static readonly string Head =
        $"{"row",-54} {"figure",9} {"beside",9} {"unit",-4} {"ratio",6} {"floor",8} {"aim",5}";

    public void Print(string row, double figure, double beside, string unit)
    {
        var (ratio, isMoreBetter) = (figure / beside, Aim > Worst);
        var verdict = figure <= 0 || beside <= 0 ? "TOO SMALL TO TELL"
            : (isMoreBetter ? ratio >= Worst : ratio <= Worst) ? "met" : "MISSED";
        Console.WriteLine($"{row,-54} {figure,9:0.00} {beside,9:0.00} {unit,-4} {ratio,6:0.00} "
            + $"{(isMoreBetter ? ">=" : "<=")} {Worst,5:0.00} {Aim,5:0.00}  {verdict}");
    }

    /// <summary>Measures both figures of a row and prints it, or why it has failed.</summary>
    public Task RowAsync(string row, string unit, Func<Task<double[]>> measure, CancellationToken stop) =>
        FloorTable.TryAsync(row, async () =>
        {
            var figures = await measure();
            Print(row, figures[0], figures[1], unit);
        }, stop);
}
