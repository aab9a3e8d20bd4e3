using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>The two accounts of a wallet. Capital's transactions are published, so their coins never meet.</summary>
internal sealed record WalletAccounts(Descriptor Capital, Descriptor Loans)
{
    public const string CapitalSetting = "capitalDescriptor", LoansSetting = "loansDescriptor";

    /// <exception cref="RefusedError">One of them cannot be used.</exception>
    public static WalletAccounts Read(IReadOnlyDictionary<string, string> settings, BitcoinNetwork network)
    {
        var (capital, loans) = (Named(CapitalSetting), Named(LoansSetting));
        return capital.Id != loans.Id ? new(capital, loans) : throw RefusedError.Invalid(
            LoansSetting, "Capital and loans have the same key. Use two accounts of the wallet.");

        Descriptor Named(string name) =>
            Descriptor.Read(settings[name], network, out var fault) ?? throw RefusedError.Invalid(name, fault!);
    }

    public WalletKey KeyAt(Branch branch, int number) => new(
        branch is Branch.Capital or Branch.CapitalChange ? Capital : Loans,
        branch is Branch.Capital or Branch.Loans ? Descriptor.Receiving : Descriptor.Change,
        number);

    public Branch BranchOf(WalletKey key) => Enum.GetValues<Branch>().First(one => KeyAt(one, key.Number) == key);
}
