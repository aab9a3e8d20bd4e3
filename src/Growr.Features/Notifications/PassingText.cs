using Growr.Features.Accounts;

namespace Growr.Features.Notifications;

/// <summary>Words that cannot be checked again, and are not trusted after a while.</summary>
internal sealed record PassingText(string Words, DateTimeOffset Until) : TextCause
{
    public override Task<string?> WriteAsync(GrowrNode node, User to) =>
        Task.FromResult(node.Now < Until ? Words : null);
}
