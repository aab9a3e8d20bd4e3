namespace Growr.Chaos.Tests.Cluster;

/// <summary>Organizations that work all the time. They ask only for what must succeed.</summary>
internal sealed class Workload(LoadBalancer balancer, Recorder recorder, SmsInbox inbox, IEnumerable<Paybill> paybills)
{
    private List<Task> _working = [];
    private List<WaitingPayouts> _payouts = [];
    private volatile bool _isFinishing;

    public LoadBalancer Balancer => balancer;

    public Recorder Recorder => recorder;

    public SmsInbox Inbox => inbox;

    public Person Operator { get; } = new(balancer, recorder);

    public IReadOnlyList<Pulse> Pulses { get; } =
    [
        .. paybills.Select((paybill, index) =>
            new Pulse(new Office(balancer, recorder, inbox, paybill) { IsMobile = index % 2 == 0 })),
    ];

    public IEnumerable<Office> Offices => Pulses.Select(pulse => pulse.Office);

    public async Task OpenAsync(string setupCode)
    {
        await Operator.RegisterOperatorAsync(setupCode);
        await Task.WhenAll(Offices.Select(office => office.OpenAsync(Operator)));
    }

    /// <summary>Starts the pulses, and repeats only this work beside them.</summary>
    public void Start(IEnumerable<Func<Task>> work)
    {
        balancer.AgainAfter = TimeSpan.FromSeconds(1);
        // Different paces, so that a fault finds each organization at another step.
        foreach (var (index, office) in Offices.Index())
            office.Pace = TimeSpan.FromMilliseconds(400 + (200 * index));
        _working = [.. Pulses.Select(pulse => RepeatAsync(pulse.BeatAsync)), .. work.Select(RepeatAsync)];
    }

    public void Start(RemoteFund fund)
    {
        Start(work: []);
        _payouts = [.. Offices.Select(office => new WaitingPayouts(office, recorder))];
        _working =
        [
            .. _working,
            .. Offices.Select(office => RepeatAsync(office, office.LendAsync, rest: 20)),
            .. Offices.Select(office => RepeatAsync(office, office.AddPersonAsync, rest: 6)),
            .. _payouts.Select(payouts => RepeatAsync(() => payouts.PayAsync(balancer.Stopping))),
            .. Offices.Select(office => RepeatAsync(office, new Meetings(office, recorder).HoldAsync, rest: 48)),
            .. Offices.Select(office =>
                RepeatAsync(office, new JointTransfers(office, recorder).DivideAsync, rest: 60)),
            .. fund.Investments.Select(investment => RepeatAsync(investment.GoOnAsync)),
        ];
    }

    /// <summary>Waits until every organization has an answer to a command that was sent after this call.</summary>
    public async Task ServedAsync()
    {
        foreach (var (pulse, sent) in Pulses.Select(pulse => (pulse, pulse.Sent)).ToList())
            await Wait.UntilAsync(
                $"{pulse.Office.Id} is served",
                () => pulse.Acknowledged > sent || _working.Any(work => work.IsFaulted));
        await Task.WhenAll(_working.Where(work => work.IsFaulted));
    }

    public void ReleasePayouts() => _payouts.ForEach(payouts => payouts.Release());

    public TimeSpan TakeSilence() => Pulses.Max(pulse => pulse.TakeSilence());

    /// <summary>Finishes what was begun, so that the outcome of every command is known.</summary>
    public async Task FinishAsync()
    {
        _isFinishing = true;
        foreach (var office in Offices)
            office.Pace = TimeSpan.Zero;
        ReleasePayouts();
        await Wait.UntilAsync("all that was begun is finished", () => _working.All(work => work.IsCompleted));
        await Task.WhenAll(_working);
    }

    /// <summary>Rests for some paces after each round, so that two cores are not always full.</summary>
    private Task RepeatAsync(Office office, Func<Task> work, int rest) => RepeatAsync(async () =>
    {
        await work();
        await office.RestAsync(rest);
    });

    private async Task RepeatAsync(Func<Task> work)
    {
        for (var inARow = 0; !_isFinishing;)
            try
            {
                await work();
                inARow = 0;
            }
            catch (InvalidDataException refusal) when (++inARow < RefusalsMax)
            {
                recorder.Add(new Finding(Harm.Refused, refusal.Message));
            }
    }

    private const int RefusalsMax = 20;
}
