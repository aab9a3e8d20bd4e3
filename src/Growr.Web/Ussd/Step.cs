namespace Growr.Web.Ussd;

/// <summary>One screen, and what follows from an answer to it.</summary>
/// <param name="Text">What is shown.</param>
/// <param name="Next">Null for a screen that ends the dialogue.</param>
internal sealed record Step(string Text, Func<string, Task<Step>>? Next)
{
    /// <summary>What follows from an answer that the screen does not offer. It is never shown.</summary>
    public static readonly Task<Step> NotUnderstood = Task.FromResult(new Step("", null));

    /// <summary>Whether it asks for the last answer again, to confirm it.</summary>
    public bool WantsSame { get; init; }

    /// <summary>Whether a text that is too long is divided only between its lines.</summary>
    public bool IsList { get; init; }

    public static implicit operator Task<Step>(Step step) => Task.FromResult(step);

    /// <summary>Shows a choice only where it applies. The others keep their numbers, which people know by heart.
    /// </summary>
    public Step Offering(int choice, bool applies) => applies ? this : this with
    {
        Text = string.Join('\n', Text.Split('\n')
            .Where((line, at) => at == 0 || !line.StartsWith($"{choice} ", StringComparison.Ordinal))),
    };

    /// <summary>Text that is too long for the gateway goes on on a further screen. Any answer counts on each.</summary>
    public Step Within(int lengthMax, string more)
    {
        if (Text.Length <= lengthMax)
            return this;
        var room = lengthMax - more.Length - 1;
        var cut = Text.LastIndexOfAny(IsList ? ['\n'] : [' ', '\n'], room) is > 0 and var border ? border : room;
        var (rest, next) = (new Step(Text[cut..].TrimStart(), Next) { IsList = IsList }, Next);
        return new($"{Text[..cut]}\n{more}", key => key == "9" || next is null ? rest : next(key));
    }

    public override string ToString() => "step";
}
