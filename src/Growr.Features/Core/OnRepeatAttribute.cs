namespace Growr.Features.Core;

/// <summary>How a command answers its repeat. Each command that gets a receipt must have this attribute.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class OnRepeatAttribute(Repeat answer) : Attribute
{
    public Repeat Answer { get; } = answer;

    /// <summary>
    /// Whether the command stores its change under <see cref="Call.Command"/>, or under an ID made from it. A restore
    /// then forgets its newest receipts, so that a repeat can bring back a change that was lost.
    /// </summary>
    public bool UsesId { get; init; } = answer == Repeat.RunAgain;
}

internal enum Repeat
{
    /// <summary>Runs again. Every branch must pass its ID to what stores its change, which skips a known ID.</summary>
    RunAgain,

    /// <summary>Returns a copy of the first answer. The copy is not encrypted, so it must hold nothing private.
    /// </summary>
    KeptAnswer,

    /// <summary>Overrides <see cref="Command{TAnswer}.RepeatAsync"/>, usually to read the current record.</summary>
    OwnAnswer,

    /// <summary>Is refused with DUPLICATE.</summary>
    AlreadyDone,
}
