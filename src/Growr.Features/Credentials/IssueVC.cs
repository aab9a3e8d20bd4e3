using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Notifications;

namespace Growr.Features.Credentials;

/// <summary>
/// Issues a credential to a borrower in your organization's name, and puts it into their record. Only the borrower can
/// read it again.
/// </summary>
/// <param name="Credential">The credential.</param>
/// <param name="WaitsForWallet">True to issue it also if the borrower keeps the record in a wallet. It is then among
/// their `waitingCredentials`.</param>
[Needs(Act.IssueCredentials), ForKeys(ApiRight.IssueCredentials), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record IssueVC(NewCredential Credential, bool WaitsForWallet = false) : Command<IssuedCredential>
{
    protected override async Task<IssuedCredential> RunAsync(Call call)
    {
        call.NeedsIssuer();
        var (id, record) = await call.Get<Borrowers>().OfAsync(call, Credential.BorrowerId);
        if (record.Custodian == Custodian.Self && !WaitsForWallet)
            throw new RefusedError(Codes.IllegalState,
                "This borrower keeps credentials in a wallet of their own. Use `offerCredential` instead.");
        var order = new IssueOrder
        {
            Tenant = call.Tenant,
            CommandId = call.Command,
            By = call.User,
            CredentialId = call.NewId("credential"),
            Category = Credential.Category,
            Claims = call.ClaimsOf(Credential),
            Person = Credential.BorrowerId,
            Holder = WalletGateway.HolderOf(record),
            ValidityMonths = Credential.ValidityMonths,
        };
        var issued = record.Custodian == Custodian.Self
            ? await call.Get<WaitingCredentials>().IssueAsync(id, order)
            : await RecordIssuance.IssueAsync(call.Node, id, order);
        await call.Get<IdentityNotes>().NoteIssuedAsync(call.Tenant, order.Person, order.Category, order.Claims);
        // If the borrower was waiting for such a credential, that is over.
        (await call.Node.Entities.Send(new IssuerCommands.AnswerWish(
            call.IssuerId(), new($"{call.Command}:answer"), call.User, Credential.BorrowerId, Credential.Category)))
                .OrThrow();
        if (call.Get<TextQueue>().AreSent)
            await TellAsync(call, issued);
        return issued;
    }

    protected override Task<IssuedCredential> RepeatAsync(Call call) => call.IssuedAsync(call.NewId("credential"));

    private async Task TellAsync(Call call, IssuedCredential issued)
    {
        var borrower = (await call.Get<UserAccounts>().FindAsync(Credential.BorrowerId))!;
        await call.Get<TextQueue>()
            .AddAsync(borrower, issued.Id, MessageKind.NewCredential, new CredentialText(issued.StatusIndex));
    }
}
