using System.Collections.Immutable;
using Growr.Actors.Tenancy;
using Growr.Features.Credentials;

namespace Growr.Features.Network.Partners;

/// <summary>The last 100 debts that partners have reported of you within 90 days, newest first.</summary>
[Named("debtAnswers"), Needs(Act.ReadCreditRecord)]
internal sealed record ListDebtAnswers : Query<IReadOnlyList<DebtAnswer>>
{
    protected override async Task<IReadOnlyList<DebtAnswer>> RunAsync(Call call) =>
        [.. (await call.Get<RecordNotes>().AllAsync(call.OwnRecordId(), DebtInquiry.Heard))
            .OrderByDescending(one => one.At).Take(Paging.SizeMax)];
}

/// <summary>What a partner has reported of your debts for one application. Only you can read it.</summary>
/// <param name="RequestId">ID of the application's presentation request.</param>
/// <param name="OrganizationDid">DID of the partner.</param>
/// <param name="Name">Name of the partner.</param>
/// <param name="At">When it answered.</param>
/// <param name="Owed">The principal, for each currency.</param>
/// <param name="Monthly">What these loans take of a month, for each currency.</param>
/// <param name="DaysLate">The most days that one of them was late.</param>
/// <param name="Signed">The answer with the partner's signature, a compact JWS.</param>
internal sealed record DebtAnswer(
    string RequestId, string OrganizationDid, string Name, DateTimeOffset At, ImmutableArray<Money> Owed,
    ImmutableArray<Money> Monthly, int DaysLate, string Signed);
