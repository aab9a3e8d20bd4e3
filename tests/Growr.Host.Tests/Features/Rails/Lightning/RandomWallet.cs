using System.Security.Cryptography;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Features.Rails.Providers.Lightning;

namespace Growr.Host.Tests.Features.Rails.Lightning;

/// <summary>
/// A wallet and its relay in memory. A seed decides which optional fields of NIP-47 it leaves out, and whether each
/// request and answer comes at once, late, twice or never. It carries a request out at most once, but may pay an
/// invoice again for each new request. Its errors can follow a payment that succeeds.
/// </summary>
internal sealed class RandomWallet(int seed, TimeProvider clock) : INwcClient
{
    // Polls and payouts run side by side, so each has its own dice.
    private readonly Random _listing = Dice(seed, 1), _looking = Dice(seed, 2), _paying = Dice(seed, 3);
    private readonly int _quirks = Dice(seed, 4).Next();
    private readonly Lock _turn = new();
    private readonly List<Entry> _log = [];
    private readonly HashSet<string> _sent = [];
    private readonly List<Action> _later = [];
    private readonly Dictionary<string, TestInvoice> _payees = [];
    private readonly Dictionary<string, NwcAnswer> _answers = [];
    private Dictionary<string, NwcAnswer> _heard = [];
    private int _requests;

    /// <summary>True once nothing is lost or put off any more.</summary>
    public bool IsCalm { get; set; }

    public bool ProvesPayouts => !Has(Quirks.NoPreimages);

    /// <summary>Whether its list or a look-up shows a paid invoice with its preimage.</summary>
    public bool ProvesIncome =>
        ProvesPayouts && !(Has(Quirks.NoHashes) && (Has(Quirks.FindsNothing) || Has(Quirks.NoStates)));

    /// <summary>The satoshis of each payment that has come or left, by the wallet's own log.</summary>
    public List<long> Settled(bool isOut) => InTurn(() =>
        _log.Where(one => one.IsOut == isOut && one.State == "settled").Select(one => one.Invoice.Sat).ToList());

    /// <summary>Whether its history shows such a payment as made or on its way. It shows no unread request.</summary>
    public bool ShowsPayment(long sat) =>
        InTurn(() => _log.Exists(one => one is { IsOut: true, State: not "failed" } && one.Invoice.Sat == sat));

    public string PayeeInvoice(long sat) => InTurn(() =>
    {
        var invoice = TestInvoice.Of(sat, Now, _paying.GetItems([90, 600, 600, 3600, 3600, 86_400], 1)[0]);
        return (_payees[invoice.Text] = invoice).Text;
    });

    /// <summary>A payer pays one of the wallet's invoices, sooner or later.</summary>
    public void Receive(string invoice) => Later(() => End(_log.Single(one => one.Invoice.Text == invoice), true));

    /// <summary>The owner pays somebody without the node, sooner or later.</summary>
    public void Spend(long sat) => Later(() => End(Add(TestInvoice.Of(sat, Now, 60), isOut: true), true));

    /// <summary>Some of what was put off happens now.</summary>
    public void Tick()
    {
        lock (_turn)
            foreach (var act in _later.FindAll(_ => IsCalm || _paying.Next(3) == 0))
            {
                _later.Remove(act);
                act();
            }
    }

    public Task<NwcAnswer> AskAsync(string method, object parameters, CancellationToken stop) => InTurn(() =>
    {
        var wish = JsonSerializer.SerializeToElement(parameters);
        var dice = method == NwcClient.LookUpInvoice ? _looking : _listing;
        return Task.FromResult(method switch
        {
            NwcClient.MakeInvoice => Make(wish),
            _ when Sometimes(dice, 15) => Error(dice, NwcAnswer.NoAnswer, NwcAnswer.RateLimited, "INTERNAL"),
            NwcClient.ListTransactions => List(wish),
            NwcClient.GetBalance =>
                Result(new { balance = (FundsSat + Settled(false).Sum() - Settled(true).Sum()) * 1000 }),
            _ => LookUp(wish.Text("payment_hash")),
        });
    });

    public string SignPayment(object parameters) =>
        $"{Interlocked.Increment(ref _requests)} {JsonSerializer.SerializeToElement(parameters).Text("invoice")}";

    public Task<NwcAnswer?> PayAsync(string request, CancellationToken stop) => InTurn(() =>
    {
        if (Sometimes(_paying, 10)) return Task.FromResult<NwcAnswer?>(null);
        var (heard, isLost) = (_heard, Sometimes(_paying, 30));
        // An earlier copy may still be on its way when a repeat is refused unread.
        if (!_sent.Add(request) && Sometimes(_paying, 40)) Answer(new(default, NwcAnswer.RateLimited));
        else if (!isLost) CarryOut(request, Answer);
        if (Sometimes(_paying, isLost ? 70 : 20)) Later(() => CarryOut(request, Answer));
        return Task.FromResult<NwcAnswer?>(heard.Remove(request, out var answer) ? answer : NwcAnswer.Silence);

        void Answer(NwcAnswer said)
        {
            if (!Sometimes(_paying, 30)) heard.TryAdd(request, said);
            if (Sometimes(_paying, 40)) Later(() => heard.TryAdd(request, said));
        }
    });

    public Task<NwcAnswer?> TakeLateAnswerAsync(string request) =>
        InTurn(() => Task.FromResult(_heard.Remove(request, out var answer) ? answer : null));

    /// <summary>The node has stopped, and hears no more answers to what it has sent.</summary>
    public void Dispose() => InTurn(() => _heard = []);

    private long Now => clock.GetUtcNow().ToUnixTimeSeconds();

    private void CarryOut(string request, Action<NwcAnswer> answer)
    {
        var invoice = _payees[request.Split(' ')[1]];
        var isUsed = !Has(Quirks.PaysByRequest) && _log.Exists(one => one.Invoice == invoice && one.State != "failed");
        if (!_answers.TryAdd(request, NwcAnswer.Silence)) answer(_answers[request]);
        else if (Sometimes(_paying, 20)) Say(Error(_paying, "INSUFFICIENT_BALANCE", "QUOTA_EXCEEDED"));
        else if (isUsed || invoice.ExpiresAt <= Now) Say(Error(_paying, "OTHER"));
        else Route(Add(invoice, isOut: true), Say);

        void Say(NwcAnswer said) => answer(_answers[request] = said);
    }

    private void Route(Entry payment, Action<NwcAnswer> answer)
    {
        var timesOut = Sometimes(_paying, 20);
        if (timesOut) answer(Error(_paying, "INTERNAL", "PAYMENT_FAILED"));
        if (Sometimes(_paying, 40)) Later(Finish);
        else Finish();

        void Finish()
        {
            End(payment, isPaid: !Sometimes(_paying, 45));
            if (timesOut) return;
            answer(payment.State == "failed" ? Error(_paying, "PAYMENT_FAILED") : Result(Shown(payment)));
        }
    }

    private NwcAnswer Make(JsonElement wish)
    {
        var invoice = TestInvoice.Of(wish.Whole("amount")!.Value / 1000, Now, wish.Whole("expiry")!.Value);
        return Result(new { invoice = Add(invoice, isOut: false).Invoice.Text });
    }

    private NwcAnswer List(JsonElement wish) => Result(new
    {
        transactions = _log.Where(one => one.State == "settled" && (wish.Text("type") is null || one.IsOut))
            .Where(one => !(one.At < wish.Whole("from") || one.At > wish.Whole("until"))).Reverse()
            .Skip((int)(wish.Whole("offset") ?? 0)).Take(Has(Quirks.ShortPages) ? 2 : (int)wish.Whole("limit")!)
            .Select(one => Shown(one, isBare: Has(Quirks.NoHashes))),
    });

    private NwcAnswer LookUp(string? hash) =>
        _log.Where(one => one.Invoice.Hash == hash).MaxBy(one => (one.State == "settled", one.State == "pending"))
            is { } found && !Has(Quirks.FindsNothing)
            ? Result(Shown(found))
            : new(default, NwcAnswer.NotFound);

    private object Shown(Entry one, bool isBare = false) => new
    {
        type = one.IsOut ? "outgoing" : "incoming",
        state = Has(Quirks.NoStates) ? null
            : Has(Quirks.Expires) && one.State != "settled" && one.Invoice.ExpiresAt < Now ? "expired"
            : one.State,
        payment_hash = isBare ? null : one.Invoice.Hash,
        invoice = isBare || Has(Quirks.NoInvoices) ? null : one.Invoice.Text,
        preimage = isBare || Has(Quirks.NoPreimages) || one.State != "settled" ? null : one.Invoice.Preimage,
        amount = one.Invoice.Sat * 1000,
        fees_paid = 0,
        created_at = one.At,
        settled_at = one.SettledAt,
    };

    private Entry Add(TestInvoice invoice, bool isOut)
    {
        _log.Add(new(invoice, isOut, Now));
        return _log[^1];
    }

    private void End(Entry entry, bool isPaid) =>
        (entry.State, entry.SettledAt) = isPaid ? ("settled", Now) : ("failed", (long?)null);

    private void Later(Action act)
    {
        lock (_turn) _later.Add(act);
    }

    private T InTurn<T>(Func<T> work)
    {
        lock (_turn) return work();
    }

    private bool Has(Quirks quirk) => (_quirks & (int)quirk) == (int)quirk;

    private bool Sometimes(Random dice, int percent) => !IsCalm && dice.Next(100) < percent;

    // Seeds that follow each other would give similar numbers.
    private static Random Dice(int seed, byte use) =>
        new(BitConverter.ToInt32(SHA256.HashData([.. BitConverter.GetBytes(seed), use])));

    private static NwcAnswer Error(Random dice, params string[] codes) => new(default, codes[dice.Next(codes.Length)]);

    private static NwcAnswer Result(object result) => new(JsonSerializer.SerializeToElement(result));

    private const long FundsSat = 1_000_000;

    private sealed record Entry(TestInvoice Invoice, bool IsOut, long At)
    {
        public string State { get; set; } = "pending";
        public long? SettledAt { get; set; }
    }

    /// <summary>Half of all wallets have a quirk of one bit, and a quarter one of two bits.</summary>
    private enum Quirks
    {
        PaysByRequest = 1,
        ShortPages = 1 << 1,
        NoInvoices = 1 << 2,
        Expires = 1 << 3,
        NoStates = 3 << 4,
        NoHashes = 3 << 6,
        NoPreimages = 3 << 8,
        FindsNothing = 3 << 10,
    }
}
