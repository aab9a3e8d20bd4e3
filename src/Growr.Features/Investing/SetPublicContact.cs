using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;

namespace Growr.Features.Investing;

/// <summary>
/// Sets whom investors can ask for an invitation. Everybody who sees a project of your organization can read it. It is
/// in no book, so it can be removed again. Returns the text that is shown now.
/// </summary>
/// <param name="Text">One line of up to 500 characters, such as "Write to invest@example.org". Leave it out to remove
/// it.</param>
[Needs(Act.ManageProjects), OnRepeat(Repeat.RunAgain)]
internal sealed record SetPublicContact(string? Text = null) : Command<string?>
{
    protected override async Task<string?> RunAsync(Call call)
    {
        Input.Plain(Text);
        var (tenant, text, keys) = (call.OwnTenant, Text is null ? "" : Input.Words(Text), call.Get<AccountKeys>());
        return await call.Get<AccountsStore>().DoAsync(async db =>
        {
            var row = await db.Set<PublicContactRow>().FindAsync(tenant.Value)
                ?? db.Add(new PublicContactRow { TenantId = tenant.Value }).Entity;
            if (!(await call.Get<DoneCommands>().TakeAsync(db, call, "public contact", text)).OrThrow())
                row.Seal(keys, text);
            return row.Open(keys);
        });
    }
}

/// <summary>The text is encrypted, because it can name a person.</summary>
internal sealed class PublicContactRow
{
    public required string TenantId { get; init; }

    public string Text { get; set; } = "";

    public void Seal(AccountKeys keys, string text) =>
        Text = text is "" ? "" : keys.Of(TenantId).SealAlike(TenantId, Field, text);

    public string? Open(AccountKeys keys) => Text is "" ? null : keys.Of(TenantId).OpenAlike(TenantId, Field, Text);

    public const string Field = "public contact";
}
