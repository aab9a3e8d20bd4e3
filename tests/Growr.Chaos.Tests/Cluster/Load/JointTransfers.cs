namespace Growr.Chaos.Tests.Cluster;

/// <summary>The newest borrowers pay with one bank transfer, which an admin divides among their loans.</summary>
internal sealed class JointTransfers(Office office, Recorder recorder)
{
    private int _divided;

    public async Task DivideAsync()
    {
        var loans = office.NewestLoans;
        var proof = $"FT{recorder.Next():00000000}";
        // No other payment has this amount or its double, so none looks like a duplicate.
        var part = 100 + (_divided++ % 45);
        // All parts need the same day, also if midnight passes between them.
        var today = await office.BusinessDateAsync();
        foreach (var loan in loans)
        {
            await office.StepAsync(office.Admin, "addRepayment", $"""
                loanKey: "{loan.Key}", amount: {Office.Kes(part)}, rail: BANK, proof: "{proof}",
                transferTotal: {Office.Kes(part * loans.Length)}, valueDate: "{today}", isUnusual: true
                """, part);
            recorder.NewsDue.Enqueue(new(loan.Phone, News.Received));
        }
    }
}
