using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Funding;

namespace Growr.Features.Investing;

/// <summary>Keeps an investor from being erased who has a contract or capital, here or on another node.</summary>
internal sealed class InvestmentGuard(IntentDesk desk, IHoldingsElsewhere elsewhere) : IErasureGuard
{
    public static RefusedError StillInvested => new(Codes.IllegalState,
        "This investor has a contract or capital in a project. Nothing can be erased until it is settled.");

    public async Task RequireErasableAsync(Call call, User person)
    {
        if (person.Type == UserType.Investor
            && (await desk.IsInvestedAsync(person.Id) || await elsewhere.BindAsync(person.Id)))
            throw StillInvested;
    }
}
