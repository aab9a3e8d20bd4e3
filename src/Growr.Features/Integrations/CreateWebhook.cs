using System.Collections.Immutable;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Integrations;

/// <summary>
/// Has the node send a signed message to an address for each change from now on, in order for each loan, and again
/// until it is taken.
/// </summary>
/// <param name="Url">A public address that begins with https://. Redirects are not followed.</param>
/// <param name="Topics">What it hears of; at least one.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record CreateWebhook(string Url, ImmutableArray<WebhookTopic> Topics) : Command<WebhookSecret>
{
    protected override async Task<WebhookSecret> RunAsync(Call call)
    {
        await call.RequireNoResetAsync();
        var (webhooks, id) = (call.Get<Webhooks>(), call.NewId("webhook"));
        if (Url.Length > UrlLengthMax || !Uri.TryCreate(Url.Trim(), UriKind.Absolute, out var place)
            || !webhooks.Post.MayAsk(place))
            throw RefusedError.Invalid("url", "Give a public address that begins with https:// and has no user name "
                + "or password in it, such as https://example.com/growr.");
        if (Topics.IsEmpty)
            throw RefusedError.Invalid("topics", "Give at least one topic, such as LOANS.");
        var forbidden = string.Join(", ", Topics.Where(topic => topic.IsForFunds() != call.Caller.IsOfFund).Distinct())
            .ToUpperInvariant();
        if (forbidden != "")
            throw RefusedError.Invalid("topics",
                $"Leave out {forbidden}. Only a fund can hear of investments, and it hears of nothing else.");
        var wanted = new WebhookRow
        {
            Id = id,
            TenantId = call.OwnTenant.Value,
            SealedUrl = webhooks.Post.Sealed(id, place.AbsoluteUri),
            Topics = NameList.Write(Topics),
            CreatedBy = call.User.Value,
            CreatedAt = call.Now,
            SecretId = WebhookRow.NewSecretId(id),
            Offset = call.Node.Journal.NewestOffset(),
        };
        var made = await webhooks.AddAsync(wanted) ?? throw new RefusedError(
            Codes.LimitExceeded, $"An organization can have at most {Webhooks.CountMax} webhooks. Delete one first.");
        return (made.SealedUrl, made.Topics) == (wanted.SealedUrl, wanted.Topics)
            ? await WebhookSecret.OfAsync(call, made, id)
            : throw RefusedError.CommandReused;
    }

    protected override async Task<WebhookSecret> RepeatAsync(Call call)
    {
        var id = call.NewId("webhook");
        return await WebhookSecret.OfAsync(call, await Webhook.RowAsync(call, id), id);
    }

    private const int UrlLengthMax = 2_000;
}
