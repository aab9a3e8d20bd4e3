using Growr.Features.Accounts;

namespace Growr.Features.Notifications;

/// <summary>What a borrower hears of the event at this offset of the journal.</summary>
internal sealed record BorrowerText(long Offset) : EventText(Offset)
{
    protected override async Task<string?> WriteAsync(GrowrNode node, User to, StoredEvent stored) =>
        (await node.Get<BorrowerNews>().OfAsync(stored))?.Text;
}

/// <summary>The same for a guarantor. Later news has another ID, and a message of its own.</summary>
internal sealed record GuarantorText(long Offset, string Id) : EventText(Offset)
{
    protected override async Task<string?> WriteAsync(GrowrNode node, User to, StoredEvent stored) =>
        (await node.Get<GuarantorTexts>().OfAsync(stored)).Find(one => one.To.Id == to.Id && one.Id == Id).Text;
}

internal abstract record EventText(long Offset) : TextCause
{
    public sealed override async Task<string?> WriteAsync(GrowrNode node, User to) =>
        node.Journal.Read(to.Tenant, after: Offset - 1, max: 1) is [var stored] && stored.Offset == Offset
            ? await WriteAsync(node, to, stored)
            : null;

    protected abstract Task<string?> WriteAsync(GrowrNode node, User to, StoredEvent stored);
}

internal sealed record ReminderText(LoanKey Loan, DateOnly RemindedOn, DateOnly Today, DateOnly LateSince) : TextCause
{
    public override async Task<string?> WriteAsync(GrowrNode node, User to) =>
        (await node.Get<BorrowerNews>().ReminderAsync(to.Tenant, this))?.Text;
}
