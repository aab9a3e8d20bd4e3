using System.Collections.Immutable;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Integrations;

/// <summary>
/// Makes a key with which a program acts in your name, within the rights that you give it. It stops working when it
/// expires, is revoked, or you are no longer an active admin.
/// </summary>
/// <param name="Name">What the key is for, such as "Accounting system".</param>
/// <param name="Rights">All that it may do; at least one. RECORD_PAYOUTS needs your `setUpBy` to be empty.</param>
/// <param name="ExpiresAt">When it stops working; at most two years from now.</param>
/// <param name="SecondFactor">A code of your authenticator, or a recovery code.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.RunAgain)]
internal sealed record CreateApiKey(
    string Name, ImmutableArray<ApiRight> Rights, DateTimeOffset ExpiresAt, string? SecondFactor = null)
    : Command<CreatedApiKey>
{
    protected override async Task<CreatedApiKey> RunAsync(Call call)
    {
        Input.Plain(Name.Trim(), "name");
        var keys = call.Get<ApiKeys>();
        var wanted = new ApiKeyRow
        {
            Id = $"key-{call.NewId("api key")}",
            TenantId = call.OwnTenant.Value,
            OwnerId = call.User.Value,
            Name = Input.Words(Name),
            Rights = NameList.Write(Rights),
            CreatedAt = call.Now,
            ExpiresAt = DateTimeOffset.FromUnixTimeMilliseconds(ExpiresAt.ToUnixTimeMilliseconds()),
        };
        if (await keys.FindAsync(call.Tenant, wanted.Id) is null)
            await AddAsync(call, wanted);
        var made = (await keys.FindAsync(call.Tenant, wanted.Id))!;
        // Whoever has reset the account since must not get the owner's key by a repeat.
        if ((await call.Get<UserAccounts>().FindAsync(call.User))?.Reset?.At > made.CreatedAt)
            throw new RefusedError(RepeatedCommand.AlreadyDone);
        return (made.Name, NameList.Write(made.Rights), made.ExpiresAt)
            == (wanted.Name, wanted.Rights, wanted.ExpiresAt)
            ? new CreatedApiKey(made.Id, keys.TokenOf(call.Tenant, wanted.Id).Reveal(), made)
            : throw RefusedError.CommandReused;
    }

    private async Task AddAsync(Call call, ApiKeyRow key)
    {
        await call.RequireNoResetAsync();
        if (Rights.IsEmpty)
            throw RefusedError.Invalid("rights", "Give the key at least one right, such as READ_LOANS.");
        if (ExpiresAt <= call.Now || ExpiresAt > call.Now.AddYears(2))
            throw RefusedError.Invalid("expiresAt", "Give a time in the future, at most two years from now.");
        // Another admin could make the key in this account, keep it until the account is confirmed, and then be the
        // second person for its payouts.
        if (Rights.Contains(ApiRight.RecordPayouts)
            && await call.Get<UserAccounts>().FindAsync(call.User) is { SetUpBy.IsEmpty: false })
            throw RefusedError.Invalid("rights", "A key that orders payouts needs a confirmed account. Ask a third "
                + "admin or an operator to confirm yours.");
        await call.ProveSecondFactorAsync(SecondFactor);
        if (!await call.Get<ApiKeys>().AddAsync(key))
            throw new RefusedError(
                Codes.LimitExceeded, $"An organization can have at most {ApiKeys.LiveMax} API keys. Revoke one first.");
    }
}

/// <summary>An API key that was just made.</summary>
/// <param name="Id">ID of the key.</param>
/// <param name="Token">What the program sends as its bearer token. Keep it secret; no query shows it again.</param>
/// <param name="ApiKey">The key.</param>
internal sealed record CreatedApiKey(ActorId Id, string Token, ApiKey ApiKey)
{
    public override string ToString() => $"{Id}";
}
