namespace Growr.Features.Core;

/// <summary>
/// Seals and hashes what belongs to one organization, so that it still works after a move.
/// <para>
/// A new organization has keys of its own, which travel with it. An older one uses the node's keys, which must not
/// travel, because its neighbours use them too. Its copy therefore <i>carries</i> the answers that those keys have
/// given, and it arrives with keys of its own. <see cref="OpenAlike"/> and the methods named Carried look for such an
/// answer first, and a feature lists the questions with <c>NodeBuilder.Carried</c>. The other methods give new results
/// after that move, so what they have hashed is hashed again for the copy.
/// </para>
/// </summary>
/// <remarks>A copy chooses its own answers, so they must not name rows that a neighbour could have.</remarks>
internal sealed class OrganizationKeys(KeySet keys, ICarriedAnswers? carried = null)
{
    /// <inheritdoc cref="AccountKeys.SealAlike"/>
    public string SealAlike(string place, string field, string text) => keys.SealAlike(place, field, text);

    public string OpenAlike(string place, string field, string box) =>
        Carried($"text\0{place}/{field}\0{box}", () => keys.OpenAlike(place, field, box));

    /// <inheritdoc cref="AccountKeys.Lookup"/>
    public string Lookup(string purpose, string text) => keys.Lookup(purpose, text);

    /// <inheritdoc cref="AccountKeys.MadeBy"/>
    public string MadeBy(string purpose, ActorId by, CommandId command) => keys.MadeBy(purpose, by, command);

    public string CarriedLookup(string purpose, string text) =>
        Carried($"lookup\0{purpose}\0{text}", () => keys.Lookup(purpose, text));

    public string CarriedId(string purpose, ActorId by, CommandId command) =>
        Carried($"id\0{purpose}\0{by}\0{command.Value}", () => keys.MadeBy(purpose, by, command));

    public byte[] CarriedSecret(string purpose, string text) =>
        CarriedBytes($"secret\0{purpose}\0{text}", () => keys.TokenSecret(purpose, text));

    /// <summary>The same for a secret that another key of the node has made.</summary>
    public byte[] CarriedBytes(string question, Func<byte[]> derive) =>
        Convert.FromBase64String(Carried(question, () => Convert.ToBase64String(derive())));

    /// <inheritdoc cref="ICarriedAnswers.Answer"/>
    public string Carried(string question, Func<string> derive) => carried?.Answer(question, derive) ?? derive();
}

internal interface ICarriedAnswers
{
    /// <param name="question">Everything that the answer depends on. Released questions never change.</param>
    /// <param name="derive">Makes the answer with the organization's present keys.</param>
    string Answer(string question, Func<string> derive);
}
