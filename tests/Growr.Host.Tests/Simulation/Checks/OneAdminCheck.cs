using Growr.Features.Rails;

namespace Growr.Host.Tests.Simulation;

/// <summary>
/// Under STRICT one admin, even with a second account, lowers no claim or risk, and sends or redirects no money.
/// </summary>
internal static class OneAdminCheck
{
    private const string Name = "one admin";

    /// <summary>Lets her try something in the careless office. The twin shows effects that come only later.</summary>
    public static async Task AloneAsync(this Play play, string what, Func<Office, Task> attempt)
    {
        await play.Careless.CorrectAsync();
        if (!play.Careless.IsStrict)
            return;
        var before = await FiguresAsync(play);
        play.Tell($"One admin tries to {what}.");
        await attempt(play.Careless);
        await play.Careless.Host.IdleAsync();
        FailedCheckException.ThrowIfAny(Name, before.Differences(await FiguresAsync(play))
            .Select(one => $"{one.Name} went from {one.Here:N2} to {one.There:N2}"));
    }

    /// <summary>She can record a payment that never happened, but reconciliation must then name it.</summary>
    public static async Task IsFoundOutAsync(Play play, string reference)
    {
        if (!(await WorldCheck.FindingsAsync(play)).Exists(one => one.Contains(reference, StringComparison.Ordinal)))
            throw new FailedCheckException(Name, $"reconciliation does not name {reference}");
    }

    private static async Task<Figures> FiguresAsync(Play play)
    {
        var office = play.Careless;
        var figures = await Figures.OfClaimsAsync(play, office, await office.ReportAsync(play.Today));
        figures["the number of payouts sent"] =
            office.Host.Mpesa.PayoutsOf(office.Tenant) + office.Host.Chain.Of(office.Tenant).Sent.Count;
        figures["the money sent over Lightning"] = LightningMoves.SpentBy(office);
        foreach (var way in await office.AskAsync(new ListPaymentWays()))
            figures[$"the use of the paybill {way.Paybill}"] = 1;
        foreach (var rail in (await office.AskAsync(new ListRails())).Where(one => one.Wallet?.IsConnected == true))
            figures[$"the use of the wallet {string.Join(' ', rail.Settings)}"] = 1;
        return figures;
    }
}
