namespace Growr.Benchmarks.Floors;

/// <summary>The worst ratio of two figures that is accepted, if any, and the one that is aimed at.</summary>
internal sealed record Floor(double? Worst, double Aim)
{
    public static readonly string Head =
        $"{"row",-54} {"figure",9} {"beside",9} {"unit",-4} {"ratio",6} {"floor",8} {"aim",5}";

    public bool IsMoreBetter { get; init; } = Aim > Worst;

    /// <summary>Whether the ratio counts whole things, so that a fraction of one is not counted.</summary>
    public bool IsWhole { get; init; }

    public static void PrintWithoutAim(string row, double figure, double beside, string unit) =>
        Console.WriteLine(Columns(row, figure, beside, unit, figure / beside));

    public void Print(string row, double figure, double beside, string unit) =>
        Print(row, figure, beside, unit, IsWhole ? Math.Floor(figure / beside) : figure / beside);

    public void Print(string row, double figure, double beside, string unit, double ratio)
    {
        var isMet = IsMoreBetter ? ratio >= (Worst ?? Aim) : ratio <= (Worst ?? Aim);
        var verdict = ratio <= 0 || beside <= 0 ? "TOO SMALL TO TELL"
            : Worst is null ? (isMet ? "aim met" : "aim not met")
            : isMet ? "met" : "MISSED";
        Console.WriteLine($"{Columns(row, figure, beside, unit, ratio)} "
            + $"{(IsMoreBetter ? ">=" : "<=")} {Worst,5:0.00} {Aim,5:0.00}  {verdict}");
    }

    /// <summary>Measures both figures of a row and prints it, or why it has failed.</summary>
    public Task RowAsync(string row, string unit, Func<Task<double[]>> measure, CancellationToken stop) =>
        FloorTable.TryAsync(row, async () =>
        {
            var figures = await measure();
            Print(row, figures[0], figures[1], unit);
        }, stop);

    private static string Columns(string row, double figure, double beside, string unit, double ratio) =>
        $"{row,-54} {figure,9:0.00} {beside,9:0.00} {unit,-4} {ratio,6:0.00}";
}
