using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Exports;
using Growr.Features.Loans;
using Growr.Features.Reports;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Simulation;

/// <summary>One organization, which is driven through the gate.</summary>
internal sealed class Office(SimulatedNode node, TenantId tenant, ApprovalPolicy policy = ApprovalPolicy.Strict)
{
    public const string Password = "nine goats under the tree";

    private Caller? _puppet;

    public SimulatedNode Host => node;
    public TenantId Tenant => tenant;
    public string Did => field ??= node.Gate.Node.Verifiers.SignerOf(tenant).Did();
    public ProjectKey Project { get; set; }

    /// <summary>The second project, which lends the office's own money to a group; null without a group.</summary>
    public ProjectKey? GroupProject { get; set; }

    /// <summary>A further project of that kind, whose loans need guarantors; null in most stories.</summary>
    public ProjectKey? GuaranteedProject { get; set; }

    public ProjectKey[] Projects => [Project, .. new[] { GroupProject, GuaranteedProject }.OfType<ProjectKey>()];

    /// <summary>The accounts of the agents whom it employs now.</summary>
    public Dictionary<Agent, Caller> Agents { get; } = [];

    /// <summary>The post of each agent whom it has ever employed.</summary>
    public Dictionary<ActorId, Agent> Posts { get; } = [];

    /// <summary>The commands that were carried out, oldest first.</summary>
    public List<Order> Done { get; } = [];

    public Func<Order, Task> BeforeSending { get; set; } = _ => Task.CompletedTask;

    /// <summary>It also learns whether the refused command has stored an event.</summary>
    public Func<Order, Refusal, bool, Task> AfterRefusal { get; set; } = (_, _, _) => Task.CompletedTask;

    public bool IsStrict => policy == ApprovalPolicy.Strict;

    public Caller Admin { get; init; } = new(Role.OriginatorAdmin, new("first"), tenant, "test");

    /// <summary>The admin who approves. Under SOLE it is the first one, who then gives her password.</summary>
    public Caller Second => field ??= Admin with { User = policy == ApprovalPolicy.Sole ? Admin.User : new("second") };

    /// <summary>The providers of its connected wallets.</summary>
    public HashSet<string> Wallets { get; } = [];

    /// <summary>While true, the answer to each command is lost, so that it is sent twice.</summary>
    public bool LosesAnswers { get; set; }

    /// <summary>One for each mistake that nobody has noticed yet.</summary>
    public List<Func<Task>> Corrections { get; } = [];

    /// <summary>Runs a command. A refusal makes the office correct its mistakes and try again.</summary>
    public async Task<T> DoAsync<T>(Command<T> command, Caller? by = null)
    {
        var answer = default(T)!;
        if (Corrections.Count > 0 && await IsAcceptedAsync(async () => answer = await SendAsync(command, by)))
            return answer;
        await CorrectAsync();
        return await SendAsync(command, by);
    }

    /// <summary>Runs a command that the node may refuse; the answer is then null.</summary>
    public async Task<T?> TryAsync<T>(Command<T> command, Caller? by = null)
    {
        var answer = default(T);
        return await IsAcceptedAsync(async () => answer = await SendAsync(command, by)) ? answer : default;
    }

    public Task<bool> TryAsync(Order order) => IsAcceptedAsync(() => SendAsync(order, Ids.NewRandom()));

    /// <summary>For the commands of the laws themselves, which no law looks at.</summary>
    public Task EnterAsync(Order order) => EnterAsync(order, Ids.NewRandom());

    public static async Task<bool> IsAcceptedAsync(Func<Task> work)
    {
        try
        {
            await work();
            return true;
        }
        catch (RefusedError refused) when (IsFinal(refused.Refusal))
        {
            return false;
        }
    }

    /// <summary>For a decision that both admins send.</summary>
    public async Task<T> AgreeAsync<T>(Command<T> command)
    {
        await DoAsync(command);
        return await DoAsync(command, Second);
    }

    /// <summary>
    /// Under STRICT, the first admin sends a command from both of her accounts. True if either was accepted.
    /// </summary>
    public async Task<bool> TryAloneAsync<T>(Command<T> command) => IsStrict
        && await IsAcceptedAsync(() => SendAsync(command, Admin))
        | await IsAcceptedAsync(async () => await SendAsync(command, await PuppetAsync()));

    /// <summary>Runs a command, and gives the IDs of the proposals that it leaves in the inbox.</summary>
    public async Task<List<string>> ProposeAsync<T>(Command<T> command, Caller? by = null)
    {
        var before = await WaitingAsync();
        await DoAsync(command, by);
        return [.. (await WaitingAsync()).Except(before)];

        async Task<IEnumerable<string>> WaitingAsync() =>
            (await AskAsync(new ListProposals())).Edges.Select(edge => edge.Node.Id);
    }

    /// <summary>The first admin runs a command, and only the second can confirm what it leaves in the inbox.</summary>
    /// <returns>How many proposals that were.</returns>
    public async Task<int> DecideInInboxAsync<T>(Command<T> command)
    {
        var proposals = await ProposeAsync(command);
        foreach (var id in proposals)
        {
            if (await TryAloneAsync(new ConfirmProposal(id)))
                throw new FailedCheckException("one admin", $"she has confirmed her own {command}");
            await DoAsync(new ConfirmProposal(id), Second);
        }
        return proposals.Count;
    }

    /// <summary>The first admin's second account.</summary>
    public async Task<Caller> PuppetAsync() => _puppet ??= await new Lender(node.Gate, tenant).AdminAsync(Admin);

    /// <summary>Oldest first. If a later mistake is in the way, the refusal brings its correction forward.</summary>
    public async Task CorrectAsync()
    {
        while (Corrections is [var correct, ..])
        {
            Corrections.RemoveAt(0);
            await correct();
            await KeptMonthCheck.RunAsync(this);
        }
    }

    public Task<T> AskAsync<T>(Query<T> query, Caller? by = null) => node.Gate.AskAsync(by ?? Admin, query);

    public async Task<LoanView> LoanAsync(Borrower borrower) => (await AskAsync(new GetLoan(borrower.Loan[this])))!;

    public async Task<PeriodFigures> ReportAsync(DateOnly until) =>
        (await AskAsync(new GetPeriodReport(new(until.Year, until.Month, 1), until))).Currencies.Single();

    public Task<ExportTable> ExportAsync(string name, DateOnly from, DateOnly until) =>
        ExportTables.ReadAsync(node.Gate.Admit(Admin, Access.To(Act.ReadLoans)), name, from, until, default);

    public async Task<List<ExportRow>> RowsAsync(string name, DateOnly from, DateOnly until)
    {
        var table = await ExportAsync(name, from, until);
        return await table.Rows.Select(row => new ExportRow(table.Head.Zip(row, KeyValuePair.Create))).ToListAsync();
    }

    public async Task<string> CsvAsync(string name, DateOnly from, DateOnly until)
    {
        using var file = new MemoryStream();
        await CsvExport.WriteAsync(await ExportAsync(name, from, until), file, default);
        return Encoding.UTF8.GetString(file.ToArray());
    }

    /// <summary>The code that a borrower reads out when cash changes hands.</summary>
    public async Task<string> CodeAsync(Borrower borrower, string key) =>
        (await AskAsync(new ListMyCodes(), borrower.Person[this].Caller)).Single(one => one.Key == key).Code;

    /// <summary>Hires somebody for the post if it is vacant. The default is the first post.</summary>
    public async Task<Caller> AgentAsync(Agent? agent = null)
    {
        agent ??= Agent.First;
        if (!Agents.ContainsKey(agent))
            Agents[agent] = (await RegisterAsync(agent.Name, UserType.OriginatorAgent)).Caller;
        Posts[Agents[agent].User] = agent;
        return Agents[agent];
    }

    public async Task<Member> RegisterAsync(string name, UserType type = UserType.Borrower, Agent? agent = null)
    {
        var (phone, lender) = (node.NewPhone(), new Lender(node.Gate, tenant));
        var invited = await lender.DoAsync(new AddMember(new() { Type = type, Name = name, Phone = phone }),
            type == UserType.Borrower ? await AgentAsync(agent) : Second);
        return await lender.RegisterAsync(
            (new(phone, new(UserLifecycle.RoleOf(type), invited.User.Id, tenant, "test")), invited.Otp!));
    }

    private async Task<T> SendAsync<T>(Command<T> command, Caller? by)
    {
        var id = Ids.NewRandom();
        command = Lender.Meant(command);
        if (policy == ApprovalPolicy.Sole && ReferenceEquals(by, Second) && command is ApprovingCommand<T> approving)
            command = approving with { Approval = new(Password, "I have checked it") };
        var order = new Order(command, by ?? Admin);
        await BeforeSending(order);
        var answer = (T)(await SendAsync(order, id))!;
        Done.Add(order);
        node.Accepted.Add(command.GetType());
        if (LosesAnswers && await Record.ExceptionAsync(() => EnterAsync(order, id)) is { } fault)
            throw new FailedCheckException("a repeat", $"{command} was accepted, but not its repeat: {fault.Message}");
        return answer;
    }

    private async Task<object?> SendAsync(Order order, string id)
    {
        var journal = node.Gate.Node.Journal;
        var newest = journal.NewestOffset();
        try
        {
            return await EnterAsync(order, id);
        }
        catch (RefusedError refused) when (IsFinal(refused.Refusal))
        {
            await AfterRefusal(order, refused.Refusal, journal.NewestOffset() > newest);
            throw;
        }
    }

    private async Task<object?> EnterAsync(Order order, string id)
    {
        var answer = await order.Command.EnterAsync(node.Gate, order.By, id, default);
        await node.StepsDoneAsync();
        return answer;
    }

    private static bool IsFinal(Refusal refusal) => refusal is { Code: not Codes.Internal, Retryable: false };
}

/// <summary>A command, and who sends it.</summary>
internal sealed record Order(UseCase Command, Caller By);
