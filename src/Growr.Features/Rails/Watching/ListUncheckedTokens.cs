using Growr.Actors.Tenancy;
using Growr.Features.Rates;

namespace Growr.Features.Rails.Watching;

/// <summary>
/// The dollar tokens of your connected wallets for which no source has a price now. Payments in them wait for an
/// admin, or for a rate that admins enter.
/// </summary>
[Named("uncheckedTokens"), Needs(Act.ManageOrganization)]
internal sealed record ListUncheckedTokens : Query<IReadOnlyList<string>>
{
    protected override async Task<IReadOnlyList<string>> RunAsync(Call call)
    {
        var wallets = call.Get<Wallets>();
        var found = new List<string>();
        foreach (var kind in wallets.Offered)
            foreach (var token in kind.Tokens.Where(one => one.IsDollar && !found.Contains(one.Name)))
                if (await wallets.CurrentAsync(call.Tenant, kind) is not null
                    && await call.Get<DollarPegs>().CheckAsync(token.Name) is null)
                    found.Add(token.Name);
        return found;
    }
}
