using Growr.Actors.Statements;
using Growr.Actors.Tenancy;

namespace Growr.Features.Statements;

/// <summary>
/// Compares a statement with the books: which of its entries the books have or wait for, which not, and what the
/// statement lacks. Nothing is posted, and nothing of the statement is kept. With `agentCashMax`, agents' deposits in
/// it are confirmed as by `confirmDeposit`, except for an API key. Reads camt.052, camt.053, camt.054, MT940, OFX, and
/// tables with a line of headings. Larger files and workbooks: POST them to /statements.
/// </summary>
/// <param name="Statement">The statement, at most 200000 characters and 1000 entries.</param>
/// <param name="Format">You can leave this out: the node recognizes the format.</param>
/// <param name="DateOrder">Order of day and month in dates such as 03/04/2026, if nothing in the file shows it.</param>
/// <param name="DecimalSeparator">Decimal separator of amounts such as 10.000, if nothing in the file shows it.</param>
/// <param name="Currency">Currency of amounts that name none; by default the organization's.</param>
/// <param name="Account">The account that the statement is of. With it, `balances` are compared, and `missing` has only
/// the movements of that account.</param>
/// <param name="Columns">What columns of this table contain, each by its exact heading or its letter. This overrules
/// the usual headings and saved layouts.</param>
/// <param name="BankAccount">The number of the bank account that the statement is of. With BANK, it is needed if
/// several are open.</param>
[Needs(Act.MoveLoans), ForKeys(ApiRight.ReadAccounts), Costly]
internal sealed record Reconcile(
    string Statement, StatementFormat? Format = null, DateOrder? DateOrder = null,
    DecimalSeparator? DecimalSeparator = null, Currency? Currency = null, PaymentRail? Account = null,
    IReadOnlyList<LayoutColumn>? Columns = null, int? BankAccount = null)
    : Query<Reconciliation>
{
    protected override Task<Reconciliation> RunAsync(Call call)
    {
        if (Statement.Length > CharactersMax)
            throw RefusedError.Invalid("statement", $"At most {CharactersMax} characters are read from this argument. "
                + $"POST the file to /statements, which takes more.");
        var wishes = new StatementWishes
        {
            DateOrder = DateOrder,
            DecimalSeparator = DecimalSeparator,
            Renamed = StatementWishes.RenamedBy(Columns),
            Currency = Currency,
            Account = Account,
            BankAccount = BankAccount,
            ExpectsBounces = true,
            EntriesMax = EntriesMax,
        };
        return new StatementDesk(call.Node).ReconcileAsync(call.Caller,
            hints => Task.FromResult(StatementFile.Read(Statement, hints with { Stop = call.Stop })), wishes,
            call.Stop);
    }

    private const int CharactersMax = 200_000;
    private const int EntriesMax = 1_000;
}
