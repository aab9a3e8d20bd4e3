namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>The way to one wallet. It repeats no request by itself. Thread-safe.</summary>
internal interface INwcClient : IDisposable
{
    /// <summary>Makes a call that moves no money.</summary>
    Task<NwcAnswer> AskAsync(string method, object parameters, CancellationToken stop);

    /// <summary>Makes a request for <c>pay_invoice</c>. Nothing leaves.</summary>
    string SignPayment(object parameters);

    /// <summary>Sends such a request. Without an answer it may still be carried out, even hours later.</summary>
    /// <returns>Null if no relay was reached, so that nothing has left.</returns>
    Task<NwcAnswer?> PayAsync(string request, CancellationToken stop);

    /// <summary>Gives, once, the answer that came after <see cref="PayAsync"/> had ended; null if none has.</summary>
    Task<NwcAnswer?> TakeLateAnswerAsync(string request);
}
