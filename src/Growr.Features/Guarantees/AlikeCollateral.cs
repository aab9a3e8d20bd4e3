using System.Globalization;
using Growr.Actors.Lending;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>Finds items of which one's number contains the other's, as "Motorbike KMDA 123B" and "KMDA 123B".</summary>
internal sealed class AlikeCollateral(
    AccountsStore store, CollateralRegister register, LoanLookup lookup, Guarantors guarantors, BorrowerTexts texts)
{
    /// <summary>The items that the office holds, and whose numbers are like this one without being the same.</summary>
    public async Task<List<HeldItem>> FindAsync(TenantId tenant, string identifier)
    {
        var number = CollateralRegister.Bare(identifier);
        var held = await HeldAsync(tenant, one => AreAlike(one.Number, number));
        return held.FindAll(one => AreAlike(one.Number, number));
    }

    /// <summary>What the office holds of everybody who has ever pledged one of the wanted numbers.</summary>
    public async Task<List<HeldItem>> HeldAsync(TenantId tenant, Func<PledgedNumber, bool> isWanted) =>
        await HeldAsync(tenant, (await register.NumbersAsync(tenant)).Where(isWanted).Select(one => one.Pledger));

    /// <summary>Notes all pairs of pledged items, so that the inbox need not open every number.</summary>
    public async Task NotePairsAsync(TenantId tenant, DateTimeOffset now)
    {
        var all = await register.NumbersAsync(tenant);
        var doubtful = all.Where(one => all.Exists(other => AreAlike(one.Number, other.Number)));
        var pledged = (await HeldAsync(tenant, doubtful.Select(one => one.Pledger))).FindAll(one => one.IsPledged);
        var marks =
            from longer in pledged
            from shorter in pledged
            where longer.Number.Length > shorter.Number.Length && AreAlike(longer.Number, shorter.Number)
            select MarkOf(new(longer.Item, shorter.Item)).Adding(tenant, now);
        await store.WriteAsync([.. marks]);
    }

    public async Task<List<ItemPair>> PairsAsync(TenantId tenant) =>
    [
        .. from name in (await store.DoAsync(db => Pairs.ReadBelowAsync(db, tenant))).Keys.Order(StringComparer.Ordinal)
           let parts = name.Split(' ')
           select new ItemPair(ItemOf(parts[0], parts[1]), ItemOf(parts[2], parts[3])),
    ];

    public Task ForgetAsync(TenantId tenant, ItemPair pair) => store.DoAsync(db => MarkOf(pair).ClearAsync(db, tenant));

    /// <summary>For bare numbers.</summary>
    public static bool AreAlike(string one, string other) => one != other && one != "" && other != ""
        && (one.Contains(other, StringComparison.Ordinal) || other.Contains(one, StringComparison.Ordinal));

    private async Task<List<HeldItem>> HeldAsync(TenantId tenant, IEnumerable<ActorId> pledgers)
    {
        var held = new List<HeldItem>();
        foreach (var pledger in pledgers.Distinct())
            foreach (var loan in await lookup.LoansOfAsync(tenant, pledger))
                foreach (var (item, identifier) in await CollateralShown.TakenAsync(guarantors, texts, loan))
                    if (item.Status is CollateralStatus.Pledged or CollateralStatus.ToHandBack)
                        held.Add(new(new(loan.Key, item.Number), pledger, identifier ?? "",
                            item.Status == CollateralStatus.Pledged));
        return held;
    }

    private static Mark<DateTimeOffset> MarkOf(ItemPair pair) =>
        Pairs.Below($"{pair.First.Loan} {pair.First.Number} {pair.Second.Loan} {pair.Second.Number}");

    private static LoanItem ItemOf(string loan, string number) =>
        new(new(loan), int.Parse(number, CultureInfo.InvariantCulture));

    private static readonly Mark<DateTimeOffset> Pairs = Mark.Instant("alike collateral ");
}

internal sealed record HeldItem(LoanItem Item, ActorId Pledger, string Identifier, bool IsPledged)
{
    public string Number { get; } = CollateralRegister.Bare(Identifier);

    public override string ToString() => $"{Item}";
}

internal sealed record ItemPair(LoanItem First, LoanItem Second);
