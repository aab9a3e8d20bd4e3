using Akka.Actor;
using Akka.Cluster.Sharding;
using Growr.Features.Texts;
using Growr.Web.Ussd.Gateways;

namespace Growr.Web.Ussd;

/// <summary>One dialogue of one gateway. It takes one request at a time, and answers a repeat as before.</summary>
internal sealed class UssdSessionActor : ReceiveActor
{
    /// <summary>Without a request; networks end a dialogue sooner.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(180);

    private readonly Switchboard _board;
    private readonly Turns _turns = new();
    private readonly Queue<(Dial Dial, IActorRef From)> _early = new(0);
    private Dialogue? _dialogue;
    private Screen? _screen;
    private IActorRef? _asking;

    public UssdSessionActor(Switchboard board)
    {
        _board = board;
        SetReceiveTimeout(Lifetime);
        Receive<Dial>(dial => Take(dial, Sender, isEarly: false));
        Receive<Screen>(Answer);
        Receive<ReceiveTimeout>(_ => Context.Parent.Tell(new Passivate(PoisonPill.Instance)));
    }

    protected override void PostStop() => _dialogue?.Dispose();

    private void Take(Dial dial, IActorRef from, bool isEarly)
    {
        if (_asking is not null)
        {
            if (_early.Count < EarlyMax)
                _early.Enqueue((dial, from));
            return;
        }
        var (turn, input) = dial.Step == DialStep.End
            ? (Turn.Repeat, "")
            : _turns.Take(dial, isEarly, _dialogue?.WantsSame == true);
        if (dial.Step == DialStep.End)
            End(new Screen("", IsLast: true));
        if (turn == Turn.Start)
        {
            _dialogue?.Dispose();
            _dialogue = _board.Open(dial);
            SetReceiveTimeout(Lifetime);
        }
        if (turn == Turn.Repeat || _dialogue is not { } dialogue)
        {
            from.Tell(_screen ??= new Screen(PhoneTexts.All[0].Say("err"), IsLast: true));
            return;
        }
        _asking = from;
        _ = Task.Run(() => dialogue.AnswerAsync(dial, turn == Turn.Start ? null : input))
            .PipeTo(Self, failure: _ => new Screen(dialogue.Texts.Say("unsure"), IsLast: true));
    }

    private void Answer(Screen screen)
    {
        _asking.Tell(_screen = screen);
        _asking = null;
        if (screen.IsLast)
            End(screen);
        while (_asking is null && _early.TryDequeue(out var early))
            Take(early.Dial, early.From, isEarly: true);
    }

    /// <summary>Only the last screen is left, for a repeat.</summary>
    private void End(Screen last)
    {
        _dialogue?.Dispose();
        (_dialogue, _screen) = (null, _screen?.IsLast == true ? _screen : last);
        SetReceiveTimeout(RepeatedWithin);
    }

    private const int EarlyMax = 8;
    private static readonly TimeSpan RepeatedWithin = TimeSpan.FromSeconds(30);
}
