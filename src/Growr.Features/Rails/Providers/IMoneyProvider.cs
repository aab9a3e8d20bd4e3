using System.Text.Json;
using Growr.Actors.Rails;
using Growr.Node.Outbound;

namespace Growr.Features.Rails.Providers;

/// <summary>
/// One organization's account with a provider of mobile money: the requests that the provider takes, and what its
/// callbacks mean. It decides nothing, keeps nothing but its token, and throws for no answer of the provider.
/// </summary>
internal interface IMoneyProvider
{
    /// <summary>What people type as the business number; null where they can only answer prompts.</summary>
    string? Paybill { get; }

    /// <summary>Tells the account that payouts come from apart from others at the same address.</summary>
    string PayingAccount { get; }

    /// <summary>The same for the account that repayments go to.</summary>
    string CollectingAccount { get; }

    /// <summary>Whether a payout that it has called failed may turn out to be paid. It must answer questions at once.
    /// </summary>
    bool MayPayFailed { get; }

    /// <summary>False if an order of this kind needs a setting that was left out.</summary>
    bool Takes(OrderKind kind);

    /// <summary>Why it cannot move this amount, in a sentence for people; null if it can.</summary>
    string? FaultOf(Money amount, OrderKind kind = OrderKind.Prompt);

    /// <summary>The same for orders that one wrong password stops together; null where none is used.</summary>
    string? OperatorOf(OrderKind kind);

    /// <summary>Tries the credentials. It may be repeated.</summary>
    /// <param name="confirmation">Where payments will be reported.</param>
    /// <param name="stop">Ends the waiting.</param>
    /// <returns>Why that failed, in a sentence without secrets; null if it worked.</returns>
    Task<string?> ConnectAsync(Uri confirmation, CancellationToken stop);

    /// <summary>Tells the provider where payments to <see cref="Paybill"/> are reported. It may take that only once.
    /// </summary>
    /// <param name="validation">Asked before a payment is taken.</param>
    /// <param name="confirmation">Told when it was taken.</param>
    /// <param name="stop">Ends the waiting.</param>
    /// <returns>Null if it worked, or there is no paybill.</returns>
    Task<RegistrationFault?> RegisterAsync(Uri validation, Uri confirmation, CancellationToken stop);

    /// <summary>Tries what an order needs, and moves no money. A refusal may also come by callback.</summary>
    /// <param name="order">A check or a payout that does not exist.</param>
    /// <param name="stop">Ends the waiting.</param>
    Task<RailNews> TryAsync(RailOrder order, CancellationToken stop);

    /// <summary>Gives an order. The same order is always the same request to the provider.</summary>
    Task<RailNews> SendAsync(RailOrder order, CancellationToken stop);

    /// <summary>Asks what became of an order. Where the answer comes by callback, this is WAITING.</summary>
    Task<RailNews> AskAsync(RailOrder order, CancellationToken stop);

    /// <summary>Payments to <see cref="Paybill"/> in a span of time; null if they could not be had.</summary>
    Task<IReadOnlyList<RailPayment>?> ListAsync(DateTimeOffset from, DateTimeOffset to, CancellationToken stop);

    /// <summary>The accounts whose balances it tells: CHECK for that of repayments, PAYOUT for the other.</summary>
    IReadOnlyList<OrderKind> Balances { get; }

    /// <summary>Asks for one of <see cref="Balances"/>. Where the amount comes by callback, this is WAITING.</summary>
    Task<RailNews> AskBalanceAsync(RailOrder order, CancellationToken stop);

    /// <summary>All the money in <see cref="Balances"/>.</summary>
    Money TotalOf(IEnumerable<Money> balances) => balances.Aggregate((sum, one) => sum + one);

    /// <summary>Reads a callback to the address of an order.</summary>
    /// <param name="kind">Of the order.</param>
    /// <param name="ending">What the adapter has put behind <see cref="RailOrder.Callback"/>.</param>
    /// <param name="body">As it came.</param>
    /// <returns>Null for what is not the provider's form; UNKNOWN where the provider has to be asked.</returns>
    RailNews? ReadNews(OrderKind kind, string ending, JsonElement body);

    /// <summary>Reads a validation or a confirmation. Null for another form.</summary>
    RailPayment? ReadPayment(JsonElement body);

    /// <summary>The JSON that answers a callback; false refuses a payment that is being validated.</summary>
    string Answer(bool isTaken);
}

/// <summary>Why addresses were not registered.</summary>
/// <param name="Message">A sentence without secrets.</param>
/// <param name="MayHaveWorked">True if the provider's answer was lost.</param>
internal sealed record RegistrationFault(string Message, bool MayHaveWorked = false);

/// <summary>What a provider is asked to do.</summary>
internal enum OrderKind
{
    /// <summary>Ask somebody on their phone to pay.</summary>
    Prompt,

    /// <summary>Send money to a phone.</summary>
    Payout,

    /// <summary>Say whether a payment that was reported is true. It is only asked, never sent.</summary>
    Check,

    /// <summary>Give a payment back to its payer.</summary>
    Return,
}

/// <summary>One order to a provider.</summary>
/// <param name="Kind">What is to be done.</param>
/// <param name="Id">A UUID of version 4, the same for each try.</param>
/// <param name="Amount">How much.</param>
/// <param name="Callback">For this order alone, with a slash at the end. The adapter adds one word.</param>
internal sealed record RailOrder(OrderKind Kind, Guid Id, Money Amount, Uri Callback)
{
    /// <summary>With + and the country code; for prompts and payouts.</summary>
    public string? Phone { get; init; }

    /// <summary>The code of a prompt; the provider's ID of the payment for a check or a return.</summary>
    public string? Reference { get; init; }

    /// <summary>
    /// <see cref="RailNews.Ticket"/> of this order, once it is known; for a check or a return that of the prompt by
    /// which the payment came, if it came by one.
    /// </summary>
    public string? Ticket { get; init; }

    public override string ToString() => $"{Kind} {Id}";
}

/// <summary>What a provider has said of an order.</summary>
internal sealed record RailNews(RailOutcome Outcome)
{
    /// <summary>By what the provider is asked about the order later.</summary>
    public string? Ticket { get; init; }

    /// <summary>The provider's ID of the money that moved, as receipts and statements show it.</summary>
    public string? Proof { get; init; }

    public Money? Amount { get; init; }

    /// <summary>When the money moved.</summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>The provider's code for a no, at most 60 characters. Never its free text, which names people.</summary>
    public string? Why { get; init; }

    /// <summary>What <see cref="Why"/> means; null if it calls for nobody, such as a declined prompt.</summary>
    public RefusalCause? Cause { get; init; }

    /// <summary>Of a prompt that was not sent because the phone is in another dialogue.</summary>
    public bool IsPhoneBusy { get; init; }

    /// <summary>Of a callback that says nothing itself. Never of an answer to a question: it would be asked for ever.
    /// </summary>
    public bool CallsForQuestion { get; init; }
}

/// <summary>Money that somebody has sent by themselves.</summary>
/// <param name="Proof">The provider's ID of it.</param>
/// <param name="Amount">Above zero.</param>
/// <param name="At">When it moved; null if the provider's time cannot be read.</param>
/// <param name="Reference">What the payer typed as the account; may be empty.</param>
/// <param name="Payer">The payer's number as the provider gives it: digits, masked, or their SHA-256 in hex.</param>
internal sealed record RailPayment(string Proof, Money Amount, DateTimeOffset? At, string Reference, string Payer)
{
    /// <summary>Whether it went to another business number, such as a till.</summary>
    public bool HasOtherPayee { get; init; }

    public override string ToString() => $"payment {Proof}";
}

/// <summary>A provider that the node has an adapter for.</summary>
/// <param name="Name">In upper case, as the API and stored events have it.</param>
/// <param name="Title">As people know it.</param>
/// <param name="Settings">What an organization enters to connect.</param>
/// <param name="Open">Makes the adapter; all required settings are there.</param>
internal sealed record ProviderKind(
    string Name, string Title, IReadOnlyList<ProviderSetting> Settings, Func<ProviderAccount, IMoneyProvider> Open);

/// <summary>One thing that an organization enters to connect.</summary>
/// <param name="Name">Its name, such as consumerKey.</param>
/// <param name="IsSecret">Whether it is never shown again.</param>
/// <param name="IsRequired">False if only some orders need it.</param>
internal sealed record ProviderSetting(string Name, bool IsSecret = false, bool IsRequired = true)
{
    /// <summary>Takes the value out of a pasted file, or refuses it; null if the value is entered by itself.</summary>
    public Func<string, string>? Extract { get; init; }
}

/// <summary>What an adapter works with.</summary>
/// <param name="Url">The provider's API, with a slash at the end.</param>
/// <param name="Settings">By their names; none is empty.</param>
/// <param name="Web">The way there.</param>
/// <param name="Clock">For tokens and time stamps.</param>
internal sealed record ProviderAccount(
    Uri Url, IReadOnlyDictionary<string, string> Settings, OutsideWeb Web, TimeProvider Clock)
{
    /// <summary>Whether the provider has had this node's addresses for this account before.</summary>
    public bool IsRegistered { get; init; }

    /// <inheritdoc cref="RailSetup.IsPayoutsOnly"/>
    public bool IsPayoutsOnly { get; init; }

    public override string ToString() => $"account at {Url.Host}";
}
