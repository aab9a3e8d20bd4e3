using System.Collections.Immutable;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Credentials;

namespace Growr.Features.Network.Partners;

/// <summary>
/// Names the partner that keeps your record, and lets your organization tell its partners what you owe it. Your
/// applications then take from the keeper what your record here lacks. You need the same phone number at both lenders.
/// </summary>
/// <param name="OrganizationDid">DID of one of the `partners`.</param>
/// <param name="Code">The code that `shareRecord` gave you there.</param>
[Needs(Act.ReadCreditRecord), OnRepeat(Repeat.OwnAnswer)]
internal sealed record LinkRecord(string OrganizationDid, string Code) : Command<Keeper>
{
    protected override async Task<Keeper> RunAsync(Call call)
    {
        var partner = await call.Get<PartnerList>().RequireAsync(call.Tenant, OrganizationDid);
        var (code, (record, _)) = (Input.Code(Code), await call.Get<Borrowers>().OwnAsync(call));
        var borrower = (await call.Get<UserAccounts>().FindAsync(call.User))!;
        var phone = borrower.Phone ?? throw new RefusedError(
            Codes.IllegalState, "A record is linked by a phone number, and your account has none.");
        return await call.Get<Keepers>().LinkAsync(record, partner, phone, code);
    }

    protected override async Task<Keeper> RepeatAsync(Call call) =>
        (await call.Get<Keepers>().FindAsync(call.OwnRecordId()))?.Keeper ?? await base.RepeatAsync(call);
}

/// <summary>The partner that keeps your record; null if you have linked none.</summary>
[Named("recordKeeper"), Needs(Act.ReadCreditRecord)]
internal sealed record GetKeeper : Query<Keeper?>
{
    protected override async Task<Keeper?> RunAsync(Call call) =>
        (await call.Get<Keepers>().FindAsync(call.OwnRecordId()))?.Keeper;
}

/// <summary>Another lender that keeps your record.</summary>
/// <param name="OrganizationDid">DID of the lender.</param>
/// <param name="Name">Name of the lender.</param>
/// <param name="Categories">Kinds of credentials that you let it show, as of its last answer.</param>
internal sealed record Keeper(string OrganizationDid, string Name, ImmutableArray<string> Categories);
