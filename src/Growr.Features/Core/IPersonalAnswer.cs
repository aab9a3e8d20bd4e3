namespace Growr.Features.Core;

/// <summary>The answer of a command that shows a person.</summary>
internal interface IPersonalAnswer
{
    /// <summary>What the gate gives a caller without <see cref="Caller.KnowsPeople"/> instead.</summary>
    IPersonalAnswer WithoutPersonalData();
}
