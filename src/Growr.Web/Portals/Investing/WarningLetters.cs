using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Wording;
using Growr.Features.Ledgers;
using Growr.Features.Network.Remote;
using Growr.Node.Hosting;
using Growr.Web.Portals.Investing.Remote;

namespace Growr.Web.Portals.Investing;

/// <summary>Lists in an e-mail the warnings that its reader would see in the portfolio, in the same words.</summary>
internal sealed class WarningLetters : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Add(new NoticeDetails(Notice.InvestmentWarning, ListAsync))
        .Add(new NoticeDetails(Notice.LenderInConflict, ListAsync))
        .Add(new NoticeDetails(Notice.LenderAtOtherHost, ListAsync))
        .Add(new NoticeDetails(Notice.LenderChangedHost, ListChangesAsync));

    private static (Gate Gate, Words T, Caller Caller) Open(GrowrNode node, NoticeReader reader)
    {
        var (gate, user) = (node.Get<Gate>(), reader.User);
        return (gate, Words.Of(Translation.Find(Words.Catalog.In(user.Locale).Code)!),
            gate.Placed(new(UserLifecycle.RoleOf(user.Type), user.Id, user.Tenant, Session: "letter")));
    }

    private static Task<List<RemoteIntentView>> DealsAsync(Gate gate, Caller caller) =>
        Lists.AllAsync<RemoteIntentView>(
            after => gate.AskAsync(caller, new ListRemoteIntents { First = Paging.SizeMax, After = after }));

    private static async Task<string> ListChangesAsync(GrowrNode node, NoticeReader reader)
    {
        var (gate, T, caller) = Open(node, reader);
        var lines = from deal in (await DealsAsync(gate, caller)).DistinctBy(deal => deal.OrganizationDid)
                    where deal.HostChangedAt is not null
                    let at = deal.HostChangedAt!.Value.UtcDateTime
                    orderby at descending
                    select $"{Short(deal.Organization)}\n{T.HostChange(DateOnly.FromDateTime(at))}";
        return string.Join("\n\n", lines).Replace('\u00a0', ' ');
    }

    private static async Task<string> ListAsync(GrowrNode node, NoticeReader reader)
    {
        var (gate, T, caller) = Open(node, reader);
        var here = await Lists.AllAsync<InvestorLedger>(
            after => gate.AskAsync(caller, new ListLedgers { First = Paging.SizeMax, After = after }));
        var elsewhere = await DealsAsync(gate, caller);
        string?[] paragraphs =
        [
            .. here.Where(one => one.Move is null).Select(one => Paragraph(
                one.Project, one.Organization, one.Page(), one.Ledger, one.Ledger.Warnings.Select(said => said.Code))),
            .. elsewhere.Select(deal =>
                Paragraph(deal.Project, deal.Organization, $"invest/remote/{deal.Id}", deal.Ledger, deal.Warnings)),
        ];
        return string.Join("\n\n", paragraphs.OfType<string>()).Replace('\u00a0', ' ');

        string? Paragraph(string project, string lender, string page, Ledger ledger, IEnumerable<string> codes)
        {
            var lines = codes.Distinct().Select(code => LineOf(T, code, ledger)).ToList();
            var link = reader.Site is { } site ? $"\n{site}/{page}" : "";
            return lines is [] ? null : $"{Short(project)}, {Short(lender)}\n{string.Join('\n', lines)}{link}";
        }
    }

    private static string LineOf(Words T, string code, Ledger ledger)
    {
        var transfers = ledger.ItemsWarnedOf(code).TakeLast(TransfersMax)
            .Select(item => $"\n  {T.Of(item.Amount)}, {T.Of(item.On)}");
        var warning = RemoteWarnings.InWords(T, code, ledger)?[0] ?? T["Needs your attention"];
        return $"- {warning}{string.Concat(transfers)}";
    }

    // A lender of another node chooses these names.
    private static string Short(string name) => string.Concat(TypedText.OneLine(name).EnumerateRunes().Take(NameMax));

    private const int TransfersMax = 10, NameMax = 80;
}
