using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tests.Support;
using Microsoft.Extensions.Time.Testing;
using static Growr.Actors.Tests.Funding.FundingExamples;
using static Growr.Actors.Tests.Payments.PaymentExamples;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Payments;

/// <summary>Project, funds, proofs and payments as running entities; the loan is played by the test.</summary>
public sealed class PaymentActorTests : IAsyncDisposable
{
    private readonly FakeTimeProvider _clock = new(Decisions.Now);
    private readonly LocalEntities _entities;
    private readonly List<IEntityMessage> _toLoan = [];

    public PaymentActorTests()
    {
        _entities = new LocalEntities(NodeTypes.All, _clock)
            .With<Project, IProjectCommand, IProjectEvent>(EntityKinds.Projects)
            .With<FundingAccount, IFundingCommand, IFundingEvent>(EntityKinds.Funding)
            .With<Proof, IProofCommand, IProofEvent>(EntityKinds.Proofs)
            .With<Payment, IPaymentCommand, IPaymentEvent>(EntityKinds.Payments);
        _entities.Intercept = PlayLoan;
    }

    [Fact]
    public async Task Activating_a_project_opens_its_account_before_it_is_answered()
    {
        await OpenProject();
        Assert.Equal(FundingStatus.Active, Assert.Single((await Funds()).Sources).Status);
        Assert.Equal(FundingStatus.Active, Assert.Single((await _entities.Ask<ProjectView>(new ProjectQueries.GetProject(Id))).Funding).Status);
    }

    [Fact]
    public async Task A_bank_reference_is_used_once_in_the_tenant()
    {
        await OpenProject();
        await _entities.Ask<FundingReplies.Recorded>(Fund("f1", 10_000));
        Assert.Equal(Codes.Duplicate, (await _entities.Ask<Replies.Refused>(Fund("f2", 10_000) with { Proof = "BANK-f1" })).Refusal.Code);
        Assert.Equal(Kes(10_000), (await Funds()).Available);
    }

    [Fact]
    public async Task Cash_is_paid_out_and_repaid_through_loan_and_funds()
    {
        await OpenProject();
        await _entities.Ask<FundingReplies.Recorded>(Fund("f1", 10_000));
        await _entities.Ask<Replies.Done>(AddDisbursement());
        Assert.Equal((Kes(5_000), Kes(5_000)), ((await Funds()).Available, (await Funds()).Reserved));
        await _entities.Ask<Replies.Done>(Confirm());
        Assert.Equal(PaymentStatus.Confirmed, (await Payment(PaymentId)).Status);
        await _entities.Ask<Replies.Done>(Request() with { EntityId = Second });
        await _entities.Ask<Replies.Done>(Confirm() with { EntityId = Second });
        var taken = await Payment(Second);
        Assert.Equal((PaymentStatus.Confirmed, Kes(10_000)), (taken.Status, taken.OutstandingAfter));
        Assert.Equal((Kes(5_900), Kes(0), Kes(100)), ((await Funds()).Available, (await Funds()).Reserved, (await Funds()).Income));
    }

    [Fact]
    public async Task A_wrong_code_is_answered_the_same_when_it_is_sent_again_after_a_restart()
    {
        await OpenProject();
        await _entities.Ask<Replies.Done>(Request());
        var wrong = Confirm(WrongCode);
        Assert.Equal(Codes.CodeInvalid, (await _entities.Ask<Replies.Refused>(wrong)).Refusal.Code);
        await _entities.RestartAsync(PaymentId);
        Assert.Equal(Codes.CodeInvalid, (await _entities.Ask<Replies.Refused>(wrong)).Refusal.Code);
        Assert.Equal(1, (await Payment(PaymentId)).WrongCodes);
    }

    [Fact]
    public async Task A_confirmation_is_answered_the_same_after_the_payment_was_taken_back()
    {
        await OpenProject();
        await _entities.Ask<Replies.Done>(Request());
        var confirm = Confirm();
        var first = await _entities.Ask<Replies.Done>(confirm);
        await _entities.Ask<Replies.Done>(new PaymentCommands.ReversePayment(PaymentId, new CommandId("back"), ActorId.System, null, "It bounced."));
        Assert.Equal(PaymentStatus.Reversed, (await Payment(PaymentId)).Status);
        Assert.Equal(first, await _entities.Ask<Replies.Done>(confirm));
    }

    [Theory]
    [InlineData(EntityKinds.Loans)]
    [InlineData(EntityKinds.Funding)]
    public async Task A_confirmation_cut_short_by_a_crash_is_completed_once(string lostBefore)
    {
        await OpenProject();
        await _entities.Ask<Replies.Done>(Request());
        var lost = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _entities.Intercept = message =>
        {
            if (message.EntityId.Kind != lostBefore || lost.Task.IsCompleted) return PlayLoan(message);
            lost.SetResult();
            return LocalEntities.Lost;
        };
        var confirm = Confirm();
        _entities.Tell(confirm);
        await lost.Task;
        await _entities.RestartAsync(PaymentId);
        await _entities.Ask<Replies.Done>(confirm);
        Assert.Equal(PaymentStatus.Confirmed, (await Payment(PaymentId)).Status);
        Assert.Single(_toLoan.OfType<LoanCommands.RegisterRepayment>().DistinctBy(repay => repay.CommandId));
        Assert.Equal((Kes(900), Kes(100)), ((await Funds()).Available, (await Funds()).Income));
    }

    [Fact]
    public async Task A_confirmed_repayment_stores_twice_and_its_funds_once()
    {
        await OpenProject();
        await _entities.Ask<Replies.Done>(Request());
        var commits = Inbox.Create(_entities.System);
        _entities.System.EventStream.Subscribe(commits.Receiver, typeof(JournalGrew));
        await _entities.Ask<Replies.Done>(Confirm());
        _entities.System.EventStream.Publish(new JournalGrew(Id));
        var kinds = new List<string>();
        while (await commits.ReceiveAsync(Answers.Within) is JournalGrew { Entity: var stored } && stored != Id)
            kinds.Add(stored.Kind);
        Assert.Equal([EntityKinds.Payments, EntityKinds.Funding, EntityKinds.Payments], kinds);
    }

    [Fact]
    public async Task What_is_not_stored_yet_is_shown_to_nobody_and_is_found_again_after_a_crash()
    {
        await OpenProject();
        await _entities.Ask<Replies.Done>(Request());
        var asked = new TaskCompletionSource<IEntityMessage>(TaskCreationOptions.RunContinuationsAsynchronously);
        _entities.Intercept = message =>
        {
            if (message is not FundingCommands.RegisterCollection) return PlayLoan(message);
            asked.TrySetResult(message);
            return LocalEntities.Lost;
        };
        var confirm = Confirm();
        _entities.Tell(confirm);
        var collection = await asked.Task;
        Assert.Equal(PaymentStage.LoanEntry, (await Payment(PaymentId)).Stage);
        await _entities.RestartAsync(PaymentId);
        // The funds have taken it, and the payment has not heard of that.
        _entities.Intercept = PlayLoan;
        await _entities.Ask<Replies.Done>(collection);
        await _entities.Ask<Replies.Done>(confirm);
        Assert.Equal(PaymentStatus.Confirmed, (await Payment(PaymentId)).Status);
        Assert.Equal((Kes(900), Kes(100)), ((await Funds()).Available, (await Funds()).Income));
    }

    [Fact]
    public async Task A_trial_does_not_refuse_a_command_whose_twin_is_carried_out_meanwhile()
    {
        await OpenProject();
        var request = Request();
        var overtaken = new Overtaken(_entities, request);
        var trial = new PaymentTrial(overtaken, AwakeEntities.In(_entities.System), null!, _clock, Answers.Within);

        Assert.Null(await trial.RefusalAsync(request));
        Assert.NotNull(await trial.RefusalAsync(Request()));
    }

    [Fact]
    public async Task A_project_is_closed_when_its_account_is()
    {
        await OpenProject();
        await _entities.Ask<FundingReplies.Recorded>(Fund("f1", 10_000));
        await _entities.Ask<Replies.Done>(Register(Source("senior", Tranche.Senior)));
        await _entities.Ask<FundingReplies.Recorded>(Fund("s1", 1_000, "senior"));
        Assert.Equal(Codes.IllegalState, (await _entities.Ask<Replies.Refused>(Close())).Refusal.Code);
        await _entities.Ask<Replies.Done>(Close(acceptLoss: true));
        Assert.Equal((true, ProjectStatus.Closed), ((await Funds()).IsClosed, (await _entities.Ask<ProjectView>(new ProjectQueries.GetProject(Id))).Status));
    }

    public async ValueTask DisposeAsync() => await _entities.DisposeAsync();

    private async Task OpenProject()
    {
        await _entities.Ask<Replies.Done>(Create());
        await _entities.Ask<Replies.Done>(AddFunding());
        await _entities.Ask<Replies.Done>(Activate());
    }

    private Task<PaymentView> Payment(EntityId id) => _entities.Ask<PaymentView>(new PaymentQueries.GetPayment(id));

    private Task<FundingView> Funds() => _entities.Ask<FundingView>(new FundingQueries.GetFunding(Account));

    private object? PlayLoan(IEntityMessage message)
    {
        if (message.EntityId.Kind != EntityKinds.Loans) return null;
        lock (_toLoan) _toLoan.Add(message);
        return Agree(new ProcessStep("played", message));
    }

    private static readonly EntityId Second = EntityId.Parse("coop/payments/x2");

    /// <summary>Lets a command get ahead of each answer.</summary>
    private sealed class Overtaken(LocalEntities entities, IEntityCommand twin) : IEntityRouter
    {
        public void Tell(IEntityMessage message) => entities.Tell(message);

        public async Task<object> Ask(IEntityMessage message, TimeSpan deadline)
        {
            var answer = await entities.Ask(message, deadline);
            await entities.Ask<Replies.Done>(twin);
            return answer;
        }
    }
}
