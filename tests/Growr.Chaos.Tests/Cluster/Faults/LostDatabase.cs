using System.Text.Json;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>
/// The database is lost after a payout and a repayment that a backup by hand lacks. The cluster is restored from that
/// backup as docs/operating/restore.md says. The operator gives up the newer automatic one, and an admin wrongly lets
/// the payout leave again.
/// </summary>
internal sealed class LostDatabase(ClusterUnderTest cluster, Workload load, Backups backups, Report report)
{
    private readonly Office _office = load.Offices.First();

    private string Backup => $"{cluster.Room.Folder}/backup.tar.gz";

    private string[] Shared => ["--database", cluster.Database.Local, "--key-file", cluster.KeyFile];

    private string[] Passphrase => ["--passphrase-file", $"{cluster.Room.Folder}/passphrase"];

    public async Task RunAsync()
    {
        var loan = await _office.SignedAsync(isMobile: true);
        await Shell.ScriptAsync("""umask 077; echo four random words here >"$1" """, Passphrase[1]);
        await Shell.RunAsync(
            [Shell.Growr, "backup", "--data", cluster.Members[0].Data, "--to", Backup, .. Shared, .. Passphrase]);
        var rewind = _office.Admin.Remember() + _office.SecondAdmin.Remember() + load.Operator.Remember();
        await _office.SendAsync(loan);
        await RepayAsync(loan, times: 1);
        await backups.MakeOneAsync();

        await RestoreAsync();
        rewind();
        await _office.Paybill.PayAsync(Receipt, loan.Phone, Repayment);
        Assert.Equal("503", await _office.Paybill.LastAnswerAsync());
        await backups.GiveUpNewerAsync();
        await StopAsync();
        report.Print(await Shell.RunAsync(
            [Shell.Growr, "book", "accept-loss", _office.Id, "--data", cluster.Members[1].Data, .. Shared]));
        await cluster.StartAsync();

        await _office.ConnectAsync();
        var arrival = await UnmatchedAsync(loan);
        var payment = await _office.OrderAsync(loan);
        var held = await Assert.ThrowsAsync<InvalidDataException>(() => _office.SendAsync(loan, payment));
        Assert.Contains("RAIL_UNAVAILABLE", held.Message, StringComparison.Ordinal);
        var first = (await _office.Paybill.PaidOutAsync()).Single(one => one.To == loan.Phone);
        var resumption = $"""
            provider: "MPESA", notForLoans: ["{first.Receipt}"], isComplete: true,
            statement: "Date,Amount,Reference\n{TimeProvider.System.GetUtcNow():yyyy-MM-dd},-{loan.Amount},{first.Receipt}"
            """;
        await _office.Admin.ChangeAsync("resumePayouts", resumption, selection: null);
        await _office.SecondAdmin.ChangeAsync("resumePayouts", resumption, selection: null);
        await _office.SendAsync(loan, payment);
        var assignment = $"key: \"{arrival}\", loanKey: \"{loan.Key}\"";
        await _office.Admin.ChangeAsync("assignArrival", assignment, "key");
        await _office.SecondAdmin.ChangeAsync("assignArrival", assignment, "key");
        await RepayAsync(loan, times: 2);

        Assert.Equal([first], (await _office.Paybill.PaidOutAsync()).Where(one => one.To == loan.Phone));
        Assert.All([News.PaidOut, News.Received], words => Assert.Single(load.Inbox.Letters.Distinct(), letter =>
            letter.To == loan.Phone && letter.Text.Contains(words, StringComparison.Ordinal)));
        report.Print("After the restore: 1 transfer in the provider's log, and 1 key for each of its 2 messages");
    }

    /// <summary>The lost repayment comes again before its loan is paid out, and so waits for an admin.</summary>
    private async Task<string> UnmatchedAsync(SignedLoan loan)
    {
        await _office.Paybill.PayAsync(Receipt, loan.Phone, Repayment);
        var arrival = default(JsonElement);
        await Wait.UntilAsync($"{Receipt} waits for an admin", async () => (arrival = await _office.Admin.AskAsync(
            $$"""{ arrival(provider: "MPESA", proof: "{{Receipt}}") { key doubt } }""")).Find("doubt") is not null);
        Assert.Equal("NO_OPEN_LOAN", arrival.Text("doubt"));
        return arrival.Text("key");
    }

    private async Task RepayAsync(SignedLoan loan, int times)
    {
        await _office.ArriveAsync(loan, Repayment, Receipt);
        await Wait.UntilAsync("the borrower is told", () => load.Inbox.CountOf(new(loan.Phone, News.PaidOut)) >= times
            && load.Inbox.CountOf(new(loan.Phone, News.Received)) >= times);
    }

    /// <summary>The first member gets the restored folder, and the others keep theirs.</summary>
    private async Task RestoreAsync()
    {
        var first = cluster.Members[0];
        await StopAsync();
        await cluster.Database.EmptyAsync();
        Directory.Delete(first.Data, recursive: true);
        await Shell.RunAsync(
            [Shell.Growr, "restore", Backup, "--data", first.Data, "--database", cluster.Database.Local, .. Passphrase]);
        first.Start();
        await first.StartedAsync();
        await cluster.StartAsync();
    }

    private Task StopAsync() => Task.WhenAll(cluster.Members.Select(member => member.EndAsync("TERM")));

    private const string Receipt = "TLRESTORE1";
    private const int Repayment = 500;
}
