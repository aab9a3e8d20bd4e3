using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tests.Marketplace.Remote;
using Growr.Actors.Tests.Support;
using Growr.Hypercore.Crypto;
using static Growr.Actors.Tests.Marketplace.Ledgers.LedgerSamples;

namespace Growr.Actors.Tests.Marketplace.Ledgers;

/// <summary>The limits of an investment hold thirty busy years, warn at 80 %, and still stop a lying lender.</summary>
public sealed class LedgerLimitsTests
{
    private const int Months = 30 * 12, Weeks = 30 * 52;

    private static readonly ISigner Lender = Key(1), Investor = Key(2);

    private static LedgerFacts Funded => Nothing with { IsFunded = true };

    [Theory]
    [InlineData(0, 16, 0, false, false)]
    [InlineData(12, 16, 75, false, false)]
    [InlineData(7_999, 10_000, 79, false, false)]
    [InlineData(8_000, 10_000, 80, true, false)]
    [InlineData(16, 16, 100, true, false)]
    [InlineData(17, 16, 100, true, true)]
    [InlineData(long.MaxValue - 1, long.MaxValue, 99, true, false)]
    public void A_limit_is_near_from_80_percent_on(long used, long max, int percent, bool isNear, bool isExceeded)
    {
        var fullness = new Fullness(used, max);
        Assert.Equal((percent, isNear, isExceeded), (fullness.Percent, fullness.IsNearLimit, fullness.IsExceeded));
    }

    [Theory]
    [InlineData(LineKind.Disputed, 3_199, "")]
    [InlineData(LineKind.Disputed, 3_200, "LINES")]
    [InlineData(LineKind.Valued, 6_399, "")]
    [InlineData(LineKind.Valued, 6_400, "LINES")]
    public void Corrected_lines_count_and_valuations_count_only_at_the_fund(LineKind kind, int count, string near)
    {
        var lines = Enumerable.Range(1, count).Select(number =>
            Dispute("f1") with { Id = $"{number}", Kind = kind, Replaces = $"{number - 1}" });

        Assert.Equal(near, NearIn(Funded.States(Payment("f1", 10)) with { Lines = [.. lines] }));
    }

    [Theory]
    [InlineData(7_999, "", false)]
    [InlineData(8_000, "CHANGES", false)]
    [InlineData(10_000, "CHANGES", false)]
    [InlineData(10_001, "CHANGES", true)]
    public void Each_earlier_version_of_an_entry_counts_once(int changes, string near, bool isRefused)
    {
        var versions = Enumerable.Range(1, changes + 1).Select(amount => Payment("f1", amount)).ToList();
        var facts = Funded with { Earlier = [.. versions, .. versions], Entries = [versions[^1]] };

        Assert.Equal(near, NearIn(facts));
        Assert.Equal(isRefused, LedgerLimits.ChangesOf(facts.Earlier, facts.Entries).IsExceeded);
    }

    [Fact]
    public void Entries_that_still_stand_are_no_changes_however_many_they_are()
    {
        var entries = Enumerable.Range(0, 2 * LedgerLimits.ChangesMax).Select(number => Refund($"r{number}", 1));
        var stated = entries.Select(entry => entry with { SourceId = "senior" });

        Assert.Equal(0, LedgerLimits.ChangesOf(entries, stated).Used);
    }

    [Fact]
    public void An_investment_that_is_over_has_no_warning_of_a_limit()
    {
        var facts = Funded with { Limits = [(LedgerLimits.Rounds, new(8, 10)), (LedgerLimits.Books, new(7, 10))] };

        Assert.Equal(("ROUNDS", ""), (NearIn(facts), NearIn(facts with { IsFunded = false })));
    }

    [Theory]
    [InlineData(Weeks, true)]
    [InlineData(StatementCheck.IntentsMax, true)]
    [InlineData(StatementCheck.IntentsMax + 1, false)]
    public void A_round_each_week_is_read_and_endless_rounds_are_not(int rounds, bool isRead)
    {
        var text = (Of(rounds, refunds: 0) with { Entries = [], Notes = null }).Sign(Lender);

        Assert.Equal(isRead, StatementCheck.Read(text, Lender.Did(), Investor.Did()) is not null);
    }

    [Fact]
    public void The_terms_of_as_many_rounds_are_kept_and_no_more()
    {
        var said = RemoteSamples.Said(IntentStatus.Funded);
        var state = RemoteIntent.Empty(EntityId.Parse("node/remote/one"));
        for (var round = 1; round <= StatementCheck.IntentsMax + 1; round++)
        {
            var intent = said.Intent with { Id = new($"i.{round}"), Promise = RemoteSamples.Promise };
            state = state.Apply(
                new RemoteIntentEvents.StatementHeard(Samples.Meta("node"), said with { Intent = intent }, false));
        }

        Assert.Equal(StatementCheck.IntentsMax, state.Promised!.Value.Length);
    }

    [Fact]
    public void Thirty_years_of_monthly_rounds_and_weekly_capital_and_yield_fit_into_one_project()
    {
        var statement = Of(rounds: Months, refunds: 2 * Weeks);

        Assert.InRange(statement.Notes!.Count, 2 * Weeks, ProjectInvestor.LinesMax);
        Assert.InRange(statement.Sign(Lender).Length, 2 * StatementParts.CharsMax, Statement.CharsMax);
    }

    [Fact]
    public void Thirty_years_in_which_each_of_those_entries_changes_twice_stay_below_the_warning()
    {
        var entries = Enumerable.Range(0, Months + 2 * Weeks).Select(number => Payment($"f{number}", 1)).ToList();
        var waiting = entries.Select(entry => entry with { Status = FundingRowStatus.Unmatched });

        var changes = LedgerLimits.ChangesOf(waiting.Concat(entries), entries.Select(Reverted));

        Assert.Equal((6_960L, false), (changes.Used, changes.IsNearLimit));
    }

    [Fact]
    public void Thirty_years_of_a_new_project_each_month_stay_below_the_warning_for_all_statements()
    {
        // Each pays its yield monthly for two years, and then its capital.
        var chars = Months * Of(rounds: 1, refunds: 24 + 1).Sign(Lender).Length;

        Assert.InRange(new Fullness(chars, StatementParts.CountMax * StatementParts.CharsMax).Percent, 20, 79);
    }

    [Theory]
    [InlineData(IntentStatus.Settled, 0, 0, true)]
    [InlineData(IntentStatus.Settled, 0, 1, false)]
    [InlineData(IntentStatus.Settled, 1, 0, false)]
    [InlineData(IntentStatus.Funded, 0, 0, false)]
    public void Only_a_settled_statement_with_nothing_new_but_its_dates_is_a_repeat(
        IntentStatus status, int owed, int lostSince, bool isRepeat)
    {
        var first = Of(rounds: 1, refunds: 1);
        first = first with
        {
            Intents = [first.Intents[0] with { Status = status }],
            Returns = new(Day, Kes(owed), Kes(0), Day, Kes(owed)),
        };
        var next = first with
        {
            IssuedAtSeconds = first.IssuedAtSeconds + 86_400,
            Returns = new(Day.AddDays(1), Kes(owed), Kes(lostSince), Day.AddDays(1), Kes(owed)),
        };

        Assert.Equal(isRepeat, next.RepeatsSettled(first));
    }

    private static string NearIn(LedgerFacts facts) => string.Join(' ', Ledger.Of(facts).Warnings
        .Where(warning => warning.Code == LedgerWarnings.NearLimit).Select(warning => warning.About));

    /// <summary>Each round has a payment with a receipt, and the investor has noted each transfer.</summary>
    private static Statement Of(int rounds, int refunds)
    {
        var id = new string('a', 36);
        var line = Received(id, 100_000) with { Id = id, Reference = "FT26061XK42P9QZ7", Seen = "0123456789abcdef" };
        var note = new InvestCall(Investor.Did(), Lender.Did(), new PublicKey(new byte[32]), line.Action()!.Value,
            new(id), line.ArgumentsIn(new(id))).Sign(Investor);
        return new()
        {
            Organization = Lender.Did(),
            Investor = Investor.Did(),
            IssuedAtSeconds = 1_800_000_000,
            Version = 1,
            Project = JsonSerializer.SerializeToElement(
                new { key = id, name = "Goats", currency = "KES", description = new string('x', 2_000) }),
            Intents = [.. Enumerable.Range(0, rounds).Select(Round)],
            Entries = [.. Enumerable.Range(0, rounds + refunds).Select(Entry)],
            Notes = [.. Enumerable.Repeat(note, rounds + refunds)],
        };

        StatedIntent Round(int number) => new(new($"{id}.{number}"), IntentStatus.Settled)
        {
            Amount = Kes(100_000),
            SourceId = "senior",
            ContractHash = new('c', 64),
        };

        StatedEntry Entry(int number) => Payment($"{number:D36}", 100_000) with
        {
            PaymentType = number < rounds ? FundingDirection.Incoming : FundingDirection.Outgoing,
            IntentId = new($"{id}.1"),
            SourceId = "senior",
            Proof = line.Reference,
            Receipt = number < rounds ? new('r', 1_000) : null,
        };
    }

    private static Ed25519Signer Key(byte seed) => new(KeyPair.FromSeed([.. Enumerable.Repeat(seed, 32)]));
}
