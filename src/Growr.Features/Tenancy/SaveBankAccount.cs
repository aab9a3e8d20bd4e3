using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Tenancy;

/// <summary>
/// Adds, renames or closes a bank account. The first one names the account 1020, which has all earlier money by bank.
/// Any other change waits under `proposals` for a second person. The answer is true once it counts.
/// </summary>
/// <param name="Name">Its name, 1 to 60 characters.</param>
/// <param name="Number">The account to change; by default a new one.</param>
/// <param name="IsClosed">True if nothing new can be given to it.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record SaveBankAccount(string Name, int? Number = null, bool IsClosed = false)
    : ApprovingCommand<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        call.NeedsLender();
        var change = new ItemChange(Name.Trim(), Number, IsClosed);
        var subject = Number is { } known ? $"{known}" : call.NewId("bank account");
        return await call.Get<Proposals>().SubmitAsync(call, BankAccountProposal.Kind, subject, change)
            == ProposalOutcome.Done;
    }
}
