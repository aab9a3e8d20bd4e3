using Growr.Actors.Lending;
using Growr.Features.Loans;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Spending;

/// <summary>A rail that pays to something else than the addresses that it watches.</summary>
internal interface IHasTargets
{
    /// <inheritdoc cref="IPaying.TargetOf"/>
    string? TargetOf(string typed);
}

/// <summary>Checks where a borrower wants a loan, by the network that this node would pay on.</summary>
internal sealed class WalletTargets(Wallets wallets) : IPayoutAddresses
{
    public PayoutTo? Checked(PayoutTo? to)
    {
        if (to?.Target is not { } typed || wallets.On(to.Rail) is not { } kind)
            return null;
        var text = typed.Length > CharsMax ? "" : TypedText.Visible(typed).Trim();
        var target = kind is IHasTargets own ? own.TargetOf(text) : kind.AddressOf(text);
        return target is not null ? to with { Target = target } : throw RefusedError.Invalid(
            "payoutTo.target", $"We cannot pay to this address by {kind.Title}. Copy it from your wallet again.");
    }

    // Sealed, it must still fit a loan.
    private const int CharsMax = 900;
}
