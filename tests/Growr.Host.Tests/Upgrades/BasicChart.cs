using System.Globalization;
using System.Web;
using Growr.Actors.Accounting;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Upgrades;

/// <summary>
/// Makes the files that releases before 2.0.0 gave without <c>chart=full</c> from today's exports. They had only the
/// accounts of 1.2.0, no retained earnings, and no columns for waivers or guarantors.
/// </summary>
internal static class BasicChart
{
    private static readonly Dictionary<int, int> Nearest = new()
    {
        [1130] = 2100,
        [2005] = 2000,
        [2030] = 2000,
        [2040] = 2000,
        [2045] = 2100,
        [2050] = 2020,
        [2060] = 2100,
        [2130] = 2100,
        [3100] = 2000,
        [3110] = 5020,
        [4050] = 4010,
        [4060] = 4030,
        [5050] = 5040,
        [5060] = 4000,
        [5061] = 4020,
        [5070] = 5040,
        [5080] = 5040,
        [5090] = 5040,
    };

    private static readonly Dictionary<int, string> Names = typeof(LedgerAccount).GetFields()
        .Select(field => (LedgerAccount)field.GetValue(null)!)
        .ToDictionary(account => account.Number, account => account.Name);

    /// <summary>The file that an earlier release would have sent for this path.</summary>
    public static async Task<string> DownloadAsync(ApiClient admin, string path)
    {
        var rows = await RowsAsync(admin, path);
        var address = new Uri(admin.Endpoint, path);
        var query = HttpUtility.ParseQueryString(address.Query);
        var shown = (address.Segments[^1], query["chart"]) switch
        {
            ("loans.csv", null) => Before("Charges waived", rows),
            ("journal.csv", null) => Journal(rows).Prepend(rows[0]),
            ("balances.csv", null) => await BalancesAsync(admin, rows[0], address.Query, query["from"]),
            _ => rows,
        };
        return string.Concat(shown.Select(row => $"{row}\r\n"));
    }

    private static async Task<string[]> RowsAsync(ApiClient admin, string path)
    {
        using var file = await admin.SendAsync(null, method: HttpMethod.Get, to: new Uri(admin.Endpoint, path));
        var rows = (await file.EnsureSuccessStatusCode().Content.ReadAsStringAsync()).Split("\r\n")[..^1];
        return [.. Before("Loan number", [.. Before("Guarantee", rows)])];
    }

    // Names can contain commas, so the later columns are counted from the end.
    private static IEnumerable<string> Before(string heading, string[] rows)
    {
        var later = rows[0].Split(',').SkipWhile(one => one != heading).Count();
        var mark = later > 0 && IsOfSandbox(rows[0]) ? 1 : 0;
        return rows.Select(row => row.Split(','))
            .Select(cells => string.Join(',', [.. cells[..^later], .. cells[^mark..]]));
    }

    private static IEnumerable<string> Journal(string[] rows) =>
        from entry in Entries(rows).Index()
        from line in entry.Item
        let debit = line.Amount > 0 ? Text(line.Amount) : ""
        let credit = line.Amount < 0 ? Text(-line.Amount) : ""
        select $"{entry.Index + 1},{line.On},{line.Account},{Names[line.Account]},{debit},{credit},{line.Currency},"
            + line.Rest;

    // Lines of one entry can cancel each other on the nearest account, so the balances come from the journal.
    private static async Task<IEnumerable<string>> BalancesAsync(
        ApiClient admin, string head, string query, string? firstDay)
    {
        var lines = await LinesAsync(query);
        List<Line> earlier = firstDay is null
            ? []
            : await LinesAsync($"?until={DateOnly.Parse(firstDay, CultureInfo.InvariantCulture).AddDays(-1):O}");
        var rows =
            from key in earlier.Concat(lines).Select(line => line.Key).Distinct().Order()
            let opening = earlier.Where(line => line.Key == key).Sum(line => line.Amount)
            let debit = lines.Where(line => line.Key == key && line.Amount > 0).Sum(line => line.Amount)
            let credit = lines.Where(line => line.Key == key && line.Amount < 0).Sum(line => -line.Amount)
            select $"{key.Account},{Names[key.Account]},{Text(opening)},{Text(debit)},{Text(credit)},"
                + $"{Text(opening + debit - credit)},{key.Currency}{(IsOfSandbox(head) ? ",TEST" : "")}";
        return rows.Prepend(head);

        async Task<List<Line>> LinesAsync(string period) =>
            [.. Entries(await RowsAsync(admin, $"/export/journal.csv{period}")).SelectMany(entry => entry)];
    }

    /// <summary>The entries on the nearest accounts, without those of which no line is left.</summary>
    private static IEnumerable<List<Line>> Entries(string[] rows) => rows.Skip(1).Select(Line.Parse)
        .GroupBy(line => line.Entry)
        .Select(entry => entry
            .GroupBy(line => Nearest.GetValueOrDefault(line.Account, line.Account))
            .Select(same => same.First() with { Account = same.Key, Amount = same.Sum(line => line.Amount) })
            .Where(line => line.Amount != 0).ToList())
        .Where(entry => entry is not []);

    private static bool IsOfSandbox(string head) => head.EndsWith(",Sandbox", StringComparison.Ordinal);

    private static string Text(decimal amount) => amount.ToString("0.00", CultureInfo.InvariantCulture);

    private sealed record Line(string Entry, string On, int Account, decimal Amount, string Currency, string Rest)
    {
        public (int Account, string Currency) Key => (Account, Currency);

        public static Line Parse(string row)
        {
            var cells = row.Split(',', count: 8);
            return new(cells[0], cells[1], (int)Number(cells[2]), Number(cells[4]) - Number(cells[5]), cells[6],
                cells[7]);
        }

        private static decimal Number(string cell) => decimal.Parse($"0{cell}", CultureInfo.InvariantCulture);
    }
}
