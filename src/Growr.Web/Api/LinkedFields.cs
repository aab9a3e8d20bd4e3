using GraphQL.Resolvers;
using GraphQL.Types;
using Growr.Actors.Books;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Nostr;
using Growr.Features.Projects;
using Growr.Features.Registers;
using Growr.Web.Api.Types;

namespace Growr.Web.Api;

/// <summary>
/// Fields that lead from one record to another. Each needs the right of the other record's query. What the records of
/// one level lead to is asked for together, and each once.
/// </summary>
internal sealed class LinkedFields(RecordTypes types)
{
    private const string Borrower = "The borrower, for admins of the organization and the agent who visits the "
        + "borrower. Null for everybody else, and once the borrower's record is erased.";

    private static readonly Access ToProjects = Access.To(Act.ReadProjects) with { ForKeys = ApiRight.ReadProjects };
    private static readonly Access ToLoans = Access.To(Act.ReadLoans) with { ForKeys = ApiRight.ReadLoans };

    public void AddAll()
    {
        One<LoanView, ProjectShown>("project", "The project of the loan; null if you can no longer see it.",
            ToProjects, loan => loan.ProjectKey.Value, async (call, key) =>
                await call.FindProjectAsync(new(key)) is { } own ? ProjectShown.Of(call.Node, call.Tenant, own) : null);
        One<IntentView, ProjectShown>("project", "The project; null if you can no longer see it.",
            ToProjects, intent => intent.ProjectKey.Value, (call, key) => call.FindAnyProjectAsync(new(key)));
        Many<PaymentView, LoanView>("loan", "The loan that the payment is for.",
            ToLoans, payment => payment.Facts.LoanKey.Value, LoanAccess.FindLoansAsync);
        Many<LoanView, BorrowerName>("borrower", Borrower, BorrowerName.Right, loan => loan.UserDid,
            BorrowerName.OfSubjectsAsync);
        Many<PaymentView, BorrowerName>("borrower", Borrower, BorrowerName.Right,
            payment => BookKeys.Loan(payment.Facts.ProjectKey, payment.Facts.LoanKey.Value), BorrowerName.OfLoansAsync);
        types.Object<LoanView>().AddField(new FieldType
        {
            Name = "isSandbox",
            Description = "Whether the lender is a sandbox, which moves no real money.",
            ResolvedType = RecordTypes.Required(new BooleanGraphType()),
            Resolver = new FuncFieldResolver<object?>(context =>
                context.Gate.Node.IsSandbox(context.Request.Caller.Tenant)),
        });
        types.Object<ProjectShown>().AddField(new FieldType
        {
            Name = "npub",
            Description = "Its key on Nostr; null for a draft, a private project, a sandbox, or without relays.",
            ResolvedType = new StringGraphType(),
            Resolver = new FuncFieldResolver<object?>(context =>
                context.Gate.Get<ProjectIdentities>().NpubOf((ProjectShown)context.Source!)),
        });
        Open<PayoutTo>(to => to.Target);
        Open<PaymentFacts>(facts => facts.Target);
        types.Object<LoanView>().Fields.Find("reference")!.Resolver = new FuncFieldResolver<string?>(async context =>
            context.Source is LoanView { Reference: { } number } loan
                ? await context.Gate.Get<BorrowerTexts>().ShownAsync(loan, number)
                : null);
        OpenText<LoanProposal>("reason", proposal => proposal.Reason);
        OpenText<NewCollateral>("identifier", item => item.Identifier);
    }

    private void OpenText<T>(string field, Func<T, string> box) =>
        types.Object<T>().Fields.Find(field)!.Resolver = new FuncFieldResolver<string?>(async context =>
            context.Request.Caller.KnowsPeople
                ? await context.Gate.Get<BorrowerTexts>().OpenedAsync(
                    context.Request.Caller.Tenant, box((T)context.Source!)) ?? ""
                : "");

    /// <summary>Where money is sent is encrypted in the record, and decrypted only for those who ask for it.</summary>
    private void Open<T>(Func<T, string?> target) =>
        types.Object<T>().Fields.Find("target")!.Resolver = new FuncFieldResolver<string?>(async context =>
            target((T)context.Source!) is { } box && context.Request.Caller.KnowsPeople
                ? await context.Gate.Get<PayoutTargets>().OpenedAsync(
                    context.Request.Caller.Tenant, box)
                : null);

    private void One<TFrom, TTo>(
        string name, string description, Access right, Func<TFrom, string> key, Func<Call, string, Task<TTo?>> find)
        where TTo : class =>
        Many(name, description, right, key, (call, keys) => ApiRequest.EachAsync(keys, one => find(call, one)));

    private void Many<TFrom, TTo>(
        string name, string description, Access right, Func<TFrom, string> key,
        Func<Call, IReadOnlyCollection<string>, Task<IReadOnlyDictionary<string, TTo>>> find) where TTo : class =>
        types.Object<TFrom>().AddField(new FieldType
        {
            Name = name,
            Description = description,
            ResolvedType = types.Object<TTo>(),
            Resolver = new FuncFieldResolver<object?>(context =>
            {
                var (gate, request) = (context.Gate, context.Request);
                return request.Load($"{name} of {typeof(TFrom).Name}", key((TFrom)context.Source!),
                    keys => find(gate.Admit(request.Caller, right), keys));
            }),
        });
}
