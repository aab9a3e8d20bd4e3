using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Watching;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Network;
using Growr.Features.Network.Watching;
using Growr.Features.Network.Witnessing;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Features.Network.Witnessing;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Microsoft.EntityFrameworkCore;
using DemoClock = Growr.Host.Demo.DemoClock;

namespace Growr.Host.Tests.Features.Network.Recovery;

/// <summary>A lender goes on from a plain copy of its folder. A fund is its witness.</summary>
[Slow]
public sealed class OldCopyTests : IAsyncDisposable
{
    private const string Reason = "We started an old copy by mistake.";
    private const string Alarm = "Other nodes hold two versions of your public books";

    private readonly DemoClock _clock = new(TimeProvider.System.GetUtcNow());
    private readonly TestFolder _copy = new();
    private readonly TestNode _lender, _fund;
    private TimeSpan _hour = TimeSpan.FromHours(1);
    private Account _operator = null!;
    private Office _office = null!;
    private Investment _deal = null!;

    public OldCopyTests() =>
        (_lender, _fund) = (new(_clock) { Changed = usual => usual with { PauseAfterRestore = _hour } }, new(_clock));

    private TenantId Tenant => new(_office.Id);

    private Conflicts Conflicts => _fund.Gate.Get<Conflicts>();

    [Fact]
    public async Task Public_books_wait_for_the_witness_at_every_start_so_that_an_old_copy_signs_nothing_twice()
    {
        await GoBackAsync();
        await _lender.StartAsync();
        var before = await ProjectBlocksAsync();
        await _office.ProjectAsync();
        await RestartAsync();
        Assert.Equal(before, await ProjectBlocksAsync());

        await _fund.StartAsync();
        await Wait.UntilAsync(() => $"{_lender.Log}".Contains("growr book recover", StringComparison.Ordinal));
        await _fund.Gate.VisitAsync(_lender.Did);
        Assert.Equal((true, before), (_lender.Node.IsPaused, await ProjectBlocksAsync()));
        Assert.False((await KnownAsync()).IsInConflict);
        var own = _lender.Gate.Get<OwnConflicts>();
        Assert.False(await own.TakeAsync(_deal.Lender, new((await KnownAsync()).Manifest.Book("loans")!.Key)));
        Assert.Empty(await own.MarkedAsync());

        await RecoverAsync();
        await Wait.UntilAsync(() => !_lender.Node.IsPaused);
        await Wait.UntilAsync(async () => await RecordAsync() is { Warnings: [LenderWarning.Restarted] });
        await _fund.StopAsync();
        await RestartAsync(TestNetwork.Usual);
        Assert.False(_lender.Node.IsPaused);
    }

    [Fact]
    public async Task After_a_conflict_the_fund_accepts_new_books_invests_and_cosigns_again_and_keeps_the_proof()
    {
        await GoBackAsync();
        _hour = TimeSpan.Zero;
        await _lender.StartAsync();
        await Wait.UntilAsync(() => !_lender.Node.IsPaused);
        await _office.ProjectAsync();
        await ProjectBlocksAsync();
        await _fund.StartAsync();
        await Wait.UntilAsync(async () => (await KnownAsync()).IsInConflict);
        Assert.Equal(Codes.IllegalState, await AcceptAsync());
        Assert.Contains("ask the lender to begin new books", await PageAsync());
        await Wait.UntilPassesAsync(async () => Assert.Contains(Alarm, await TodayAsync()));
        Assert.Matches($@"<a>\s*{Alarm}", await TodayAsync());
        await Wait.UntilAsync(() => WitnessedNetwork.Gauge(_lender.Gate, "conflicts.own") == 1);

        await RecoverAsync();
        await Wait.UntilAsync(() => WitnessedNetwork.Gauge(_lender.Gate, "conflicts.own") == 0);
        Assert.DoesNotContain(Alarm, await TodayAsync());
        await Wait.UntilAsync(async () => (await KnownAsync()).Manifest.RestartReason == Reason);
        Assert.Equal(Codes.IllegalState, await _deal.Investor.RefusalAsync("requestRemoteInvitation", _deal.Asking));
        Assert.Equal(Codes.Forbidden, await (await _deal.Investor.ClientAsync()).CodeAsync(Acceptance()));
        Assert.Equal((Codes.Validation, Codes.NotFound), (await AcceptAsync(" "), await AcceptAsync(did: _fund.Did)));
        Assert.Contains(Reason, await PageAsync());
        await PageClient.Of(await _operator.ClientAsync())
            .DoAsync("node/network", $"accept:{_deal.Lender}", "reason=We saw their bank statements.");
        Assert.Matches("(?s)New books accepted on.*We saw their bank statements", await PageAsync());
        var stored = await _fund.Gate.Get<AccountsStore>()
            .DoAsync(db => db.Conflicts.Select(row => row.AcceptedReason).FirstAsync(reason => reason != null));
        Assert.DoesNotContain("bank statements", stored);

        await _deal.GoAsync(Move.Request, Move.Fund);
        var loans = (await KnownAsync()).Manifest.Book("loans")!.Key.ToId();
        await Wait.UntilAsync(async () => await RecordAsync() is { WitnessedMonths: 1 } now && now.Book == loans);
        Assert.Equal([LenderWarning.Restarted, LenderWarning.FormerConflict], (await RecordAsync())!.Warnings);
        var proof = Assert.Single(await Conflicts.OfAsync(await KnownAsync()));
        Assert.NotNull(proof.ProvenAgainst((await KnownAsync()).Manifest));
        await LaterProofsAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _fund.DisposeAsync();
        await _lender.DisposeAsync();
        _copy.Dispose();
    }

    private async Task LaterProofsAsync()
    {
        var closed = _lender.Node.FindOrganization(Tenant)!.ClosedBooks!.Value.Single(book => book.Name == "loans");
        var writer = _lender.Node.Keys.Writer(BookCores.NameOf(Tenant, closed)).KeyPair;
        var late = DroppedBook.ProofAgainst(_lender.Node, Tenant, writer);
        Assert.True(await Conflicts.TakeAsync(await KnownAsync(), late));
        Assert.False((await KnownAsync()).IsInConflict);

        for (var book = 0; book <= Conflicts.OfOrganizationMax; book++)
            await Conflicts.TakeAsync(await KnownAsync(), DroppedBook.ProofAgainst(_lender.Node, Tenant));
        Assert.Equal(0, (await RecordAsync())!.Score);
        var kept = (await _fund.Gate.Get<Witnesses>().StatusAsync()).Conflicts;
        Assert.Equal(2 + Conflicts.OfOrganizationMax, kept.Count);
        Assert.Equal(Conflicts.OfOrganizationMax, (await Conflicts.OfAsync(await KnownAsync())).Count);
        await (await _operator.ClientAsync()).DataAsync(Acceptance());
        Assert.False((await KnownAsync()).IsInConflict);

        // The old copy lists the former books as open again.
        await _lender.StopAsync();
        Copy(_copy.Path, _lender.DataFolder);
        await RestartAsync();
        await Wait.UntilAsync(async () => (await KnownAsync()).IsInConflict);
        Assert.Equal(Codes.IllegalState, await AcceptAsync());
    }

    /// <summary>Both nodes end stopped. The fund holds a project that the lender's folder lacks.</summary>
    private async Task GoBackAsync()
    {
        var usual = TestNetwork.Usual with { VisitEvery = TimeSpan.FromMilliseconds(200) };
        await _fund.StartAsync(usual with { IsMirror = true, Join = [_lender.Address], Trusted = [_lender.Did] });
        await _lender.StartAsync(usual with { Join = [_fund.Address], Witnesses = [_fund.Did], Trusted = [_fund.Did] });
        Assert.False(_lender.Node.IsPaused);
        _office = await Office.OpenAsync(await _lender.OperatorAsync(), () => _lender.Public, _clock);
        _operator = await new Account(() => _fund.Public, "operator@node.example", _clock)
            .SecureAsync(await _fund.OperatorAsync());
        var investor = await Office.InvestorAsync(await _operator.ClientAsync(), () => _fund.Public, _clock);
        _deal = await _office.OfferAsync(investor, () => _fund.Gate.VisitAsync(_lender.Did));
        Assert.Equal(Codes.IllegalState, await AcceptAsync());
        await _lender.StopAsync();
        Copy(_lender.DataFolder, _copy.Path);
        await RestartAsync();
        await _office.OfferAsync(investor, () => _fund.Gate.VisitAsync(_lender.Did));
        await _lender.StopAsync();
        await _fund.StopAsync();
        Copy(_copy.Path, _lender.DataFolder);
        _clock.Advance(TimeSpan.FromMinutes(1));
    }

    private async Task RecoverAsync()
    {
        await _lender.StopAsync();
        string[] recover =
            ["book", "recover", "--peer", $"127.0.0.1:{_fund.Address.Port}", "--data", _lender.DataFolder, "--reason"];
        Assert.Contains("1 to 300", string.Concat((await InProcess.RunAsync([.. recover, new('x', 301)])).Errors));
        Assert.Empty((await InProcess.RunAsync([.. recover, Reason])).Errors);
        await RestartAsync();
    }

    private async Task RestartAsync(NetworkSettings? network = null)
    {
        await _lender.StopAsync();
        _clock.Advance(TimeSpan.FromMinutes(1));
        await _lender.StartAsync(network);
    }

    private async Task<ulong> ProjectBlocksAsync()
    {
        var books = _lender.Node.BooksOf(Tenant);
        await books.WholeAsync();
        return books.Handles.Single(one => one.Kind is ("projects", true, _)).Core.Head.LengthBlocks;
    }

    private async Task<KnownOrganization> KnownAsync() =>
        (await _fund.Gate.Get<KnownOrganizations>().FindAsync(_deal.Lender))!;

    private Task<Reputation?> RecordAsync() => _fund.Gate.AskAsync(Caller.Public, new GetReputation(_deal.Lender));

    private async Task<string> PageAsync() =>
        (await PageClient.Of(await _operator.ClientAsync()).GetAsync("node/network")).Html;

    private async Task<string> TodayAsync() =>
        (await PageClient.Of(await _office.Admin.ClientAsync()).GetAsync("office")).Html;

    private string Acceptance(string reason = "Checked.", string? did = null) => Account.Mutation(
        "acceptNewBooks", $"organizationDid: \"{did ?? _deal.Lender}\", reason: \"{reason}\"", "{ __typename }");

    private async Task<string> AcceptAsync(string reason = "Checked.", string? did = null) =>
        await (await _operator.ClientAsync()).CodeAsync(Acceptance(reason, did));

    private static void Copy(string from, string to)
    {
        Directory.Delete(to, recursive: true);
        foreach (var file in Directory.GetFiles(from, "*", SearchOption.AllDirectories))
        {
            var target = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.Copy(file, target);
        }
    }
}
