using Growr.Actors.Lending;
using Growr.Features.Accounting;
using Growr.Features.Core;
using Growr.Features.Help;
using Growr.Features.Loans;
using Growr.Features.Reports;
using Growr.Features.Sheets;

namespace Growr.Host.Demo;

/// <summary>
/// Brings the demo to a morning on which each visitor has something to do: one borrower's payment is due, another can
/// apply, the agent has cash to bank and a group's sheet to fill in, and applications, a call and a waiver wait for the
/// office. The past months are closed, and a payment to the investor is overdue.
/// </summary>
internal sealed class Morning(
    Stage stage, Routine routine, SeedProject seeds, Caller treasurer, Caller borrower, Caller newcomer,
    Neighbours neighbours)
{
    public async Task PlayAsync()
    {
        while (routine.NextMeeting.Day != Routine.RegularsDay)
            await routine.MeetAsync();
        await neighbours.MeetBeforeAsync(routine.NextMeeting, isLast: true);
        await stage.TurnToAsync(routine.NextMeeting);
        await neighbours.CatchUpAsync();
        await routine.CollectAsync(routine.DueToday.Where(loan => loan.Borrower != borrower).Take(3));
        await seeds.AdmitAsync(newcomer);
        var caller = await ApplyAsync("Pendo Wekesa", 8_000, 4);
        await ApplyAsync("Tabitha Oloo", 15_000, 6);
        await ApplyAsync("Elijah Koech", 22_000, 9);
        await stage.DoAsync(caller, new AskForHelp(HelpKind.Question));
        await stage.DoAsync(treasurer, new WaiveCharges(
            routine.Late!.Key, WaivedCharge.Penalty, Shillings.Of(100), "The borrower was in hospital."));
        // The first closing includes all earlier months.
        var closing = await stage.DoAsync(treasurer, new ProposeMonthClosing(stage.Today.AddMonths(-1)));
        await stage.DoAsync(stage.Admin, new ConfirmMonthClosing(closing.Id));
        await OpenSheetAsync();
    }

    private async Task OpenSheetAsync()
    {
        await stage.ChangeAsync(new() { AgentCashMax = Shillings.Of(50_000) });
        var members = routine.DueToday.Select(loan => loan.Borrower.User).TakeLast(6);
        var group = await stage.DoAsync(stage.Admin, new SaveGroup(new("Tumaini", stage.Agent.User, [.. members])));
        await stage.DoAsync(stage.Agent, new OpenSheet(group.Id, stage.Today));
    }

    private async Task<Caller> ApplyAsync(string name, int amount, int duration) =>
        (await seeds.ApplyAsync(await stage.RegisterAsync(name), Shillings.Of(amount), duration)).Borrower;
}
