using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Actors.Tests.Projects;
using Growr.Actors.Tests.Simulation;
using Growr.Node.Lists;

namespace Growr.Actors.Tests.Lists;

/// <summary>The events of a simulated lender on their way into the tables, with days, agents and crashes.</summary>
internal sealed class ListedWorld(CheckpointTables database, int seed)
{
    public static readonly ActorId[] Agents = [new("amy"), new("Bob")];

    public static readonly OwnerKey Key = new(new byte[32]);

    private readonly Random _random = new(seed);
    private readonly List<JournalEntry> _journal = [];
    private readonly Dictionary<EntityId, (int Seq, object State)> _states = [];
    private readonly Dictionary<string, RowOwner> _owners = [];

    public ListReader Lists { get; } = new(database, new($"t{seed}"));

    public ListTables Writer { get; } = new(database, new($"t{seed}"), Key);

    public DateOnly Today { get; private set; } = ProjectExamples.Today;

    public IEnumerable<T> States<T>() => _states.Values.Select(one => one.State).OfType<T>();

    public RowOwner OwnerOf(string? subject) => _owners.GetValueOrDefault(subject ?? "", RowOwner.Nobody);

    /// <summary>Plays rounds, and calls back whenever the tables are up to date.</summary>
    public void Play(int rounds, Action check)
    {
        var node = new SimulatedNode(_random);
        var people = new SimulatedPeople(_random, node);
        people.Open();
        for (var round = 0; round < rounds; round++)
        {
            if (round == 7)
                people.WindUp();
            for (var i = 0; i < 20; i++)
            {
                people.SaySomething();
                for (var moves = _random.Next(12); moves > 0; moves--)
                    node.Move();
                Hear(node);
            }
            node.ComeToRest();
            Hear(node);
            PassDays();
            CatchUp();
            check();
        }
    }

    public void CatchUp()
    {
        for (var at = (int)Writer.Open().Offset; at < _journal.Count;)
        {
            Writer.Take(_journal[at++]);
            if (at == _journal.Count || _random.Next(25) == 0)
                Assert.True(Writer.TryStore(new(at, "hash")));
            else if (_random.Next(60) == 0)
                at = (int)Writer.Open().Offset;
        }
        ListSql.Change(database, Lists.Tenant, Reassign);
        while (Lists.Outdated() is [_, ..] rows)
            Lists.Age(rows, _ => States<Loan>().IntersectBy(rows.Select(row => row.Key), loan => loan.Key));
    }

    private void Reassign(ListSql sql)
    {
        foreach (var (subject, project) in States<Loan>().Select(loan => loan.Application!)
            .Select(asked => (asked.SubjectDid, asked.ProjectKey)))
            if (!_owners.ContainsKey(subject) || _random.Next(4) == 0)
                _owners[subject] = new(Key.Seal(new(subject), project), Agents[_random.Next(2)]);
        RowOwners.Link(sql, Tables.Loans.Rows(sql, new()).Concat<LinkedRow>(Tables.Declined.Rows(sql, new()))
            .ToDictionary(row => row.Id, row => _owners[row.UserDid]));
    }

    /// <summary>Often just to the first day on which some loan is due or late.</summary>
    private void PassDays()
    {
        var due = States<Loan>().SelectMany(loan => loan.Account?.Instalments ?? [])
            .Where(one => one.PayBy >= Today).Min(one => (DateOnly?)one.PayBy);
        Today = _random.Next(3) > 0 ? (due ?? Today).AddDays(_random.Next(2)) : Today.AddDays(_random.Next(120));
        var id = BusinessDay.IdOf(Lists.Tenant);
        var closed = new BusinessDayEvents.DayClosed(EventMeta.OfStep(id, 0, default), Today.AddDays(-1));
        _journal.Add(new(id, 1, closed, new BusinessDay(id, Today), _journal.Count + 1));
    }

    private void Hear(SimulatedNode node)
    {
        foreach (var (id, entity) in node.Entities.Where(one => one.Value.State is Loan or Payment))
            foreach (var @event in entity.Events.Skip(_states.GetValueOrDefault(id).Seq))
            {
                var (seq, state) = _states.GetValueOrDefault(id);
                state = @event is ILoanEvent ofLoan
                    ? (state as Loan ?? Loan.Empty(id)).Apply(ofLoan)
                    : (state as Payment ?? Payment.Empty(id)).Apply((IPaymentEvent)@event);
                _states[id] = (seq + 1, state);
                _journal.Add(new(id, seq + 1, @event, state, _journal.Count + 1));
            }
    }
}
