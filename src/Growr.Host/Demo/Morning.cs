using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Guarantees;
using Growr.Features.Help;
using Growr.Features.Loans;
using Growr.Features.Reports;
using Growr.Features.Sheets;
using Growr.Features.Tenancy;

namespace Growr.Host.Demo;

/// <summary>
/// Brings the demo to a morning on which each visitor has something to do: one borrower's payment is due, another can
/// apply, the agent has cash to bank and a group's sheet to fill in, and applications, a call and a waiver wait for the
/// office. A guaranteed loan lacks one vote of the credit committee, and the past months are closed. One
/// employer deducts the instalments of its staff.
/// </summary>
internal sealed class Morning(Stage stage, Routine routine, SeedProject seeds, Members members, int monthsToClose)
{
    /// <summary>The stage must be on the day of the regular borrower's instalment.</summary>
    public async Task PlayAsync()
    {
        var treasurer = stage.Admin with { User = members.Treasurer.Id };
        await routine.CollectAsync(routine.DueToday.Where(loan => loan.Borrower != members.Regular).Take(3));
        await seeds.AdmitAsync(members.Newcomer);
        var caller = await ApplyAsync("Pendo Wekesa", 8_000, 4);
        await ApplyAsync("Tabitha Oloo", 15_000, 6);
        await CallCommitteeAsync(treasurer);
        await stage.DoAsync(caller, new AskForHelp(HelpKind.Question));
        await stage.DoAsync(treasurer, new WaiveCharges(
            routine.Late!.Key, WaivedCharge.Penalty, Shillings.Of(100), "The borrower was in hospital."));
        // The first closing includes all earlier months.
        for (var ago = monthsToClose; ago > 0; ago--)
        {
            var closing = await stage.DoAsync(treasurer, new ProposeMonthClosing(stage.Today.AddMonths(-ago)));
            await stage.DoAsync(stage.Admin, new ConfirmMonthClosing(closing.Id));
        }
        await OpenSheetAsync();
        var employees = routine.DueFirst.Select(loan => loan.Borrower.User).TakeLast(8);
        await stage.DoAsync(stage.Admin, new SaveGroup(new("Valley rice mill", stage.Agent.User, [.. employees])));
    }

    private async Task CallCommitteeAsync(Caller treasurer)
    {
        await stage.DoAsync(stage.Admin, new SetCreditCommittee(new CreditCommittee(
            [new(From: Shillings.Of(60_000), Votes: 2)],
            [
                new(members.Admin.Id, IsNoBorrower: true), new(members.Treasurer.Id, IsNoBorrower: true),
                new(members.Auditor.Id, IsNoBorrower: true),
            ])));
        var pumps = await seeds.OpenGuaranteedAsync();
        var farmer = await stage.RegisterAsync("Elijah Koech");
        await stage.DoAsync(stage.Admin, new IssueVC(
            new() { Category = "financial-data", BorrowerId = farmer.User, Claims = Cast.CashFlow("42000.00") }));
        var loan = await pumps.ApplyAsync(farmer, Shillings.Of(64_000), 12);
        var phone = (await stage.AccountAsync(members.Regular)).Phone!;
        await stage.DoAsync(loan.Borrower, new NameGuarantor(loan.Key, phone, Shillings.Of(16_000)));
        var paper = await stage.AskAsync(members.Regular, new GetGuaranteePaper(loan.Key, Number: 1));
        await stage.DoAsync(members.Regular, new SignGuarantee(loan.Key, Number: 1, paper!.Hash, stage.Pin));
        await stage.DoAsync(treasurer, new ApproveLoan(loan.Key, Reason: "We have seen the field, and the well."));
    }

    private async Task OpenSheetAsync()
    {
        await stage.ChangeAsync(new() { AgentCashMax = Shillings.Of(50_000) });
        var payers = routine.DueToday.Select(loan => loan.Borrower.User).TakeLast(6);
        var group = await stage.DoAsync(stage.Admin, new SaveGroup(new("Tumaini", stage.Agent.User, [.. payers])));
        await stage.DoAsync(stage.Agent, new OpenSheet(group.Id, stage.Today));
    }

    private async Task<Caller> ApplyAsync(string name, int amount, int duration) =>
        (await seeds.ApplyAsync(await stage.RegisterAsync(name), Shillings.Of(amount), duration)).Borrower;
}
