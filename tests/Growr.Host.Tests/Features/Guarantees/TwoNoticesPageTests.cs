using Growr.Actors.Lending;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>An office without text messages has two things to tell one guarantor.</summary>
[Slow]
public sealed class TwoNoticesPageTests
{
    private const string PaidOut = "The loan is paid out.", Plan = "The new schedule waits for this guarantor";

    [Fact]
    public async Task The_office_sees_a_request_to_sign_a_plan_beside_earlier_news_and_notes_each_alone()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await (await Lender.FoundAsync(node.Api.Gate, hasProject: false)).WithGuaranteesAsync();
        var admin = await (await new Scene(new(), node, lender).OpenAsync()).BrowserAsync();
        var amina = await lender.BorrowerAsync("Amina Yusuf");
        var loan = await lender.GuaranteedAsync(await lender.BorrowerAsync(), amina);
        await lender.AgreeAsync(new RescheduleLoan(loan, (await lender.LoanAsync(loan)).Terms, 6, "Drought"));
        (await admin.GetAsync("office")).Reads($"Tell the guarantor Amina Yusuf: {PaidOut} {Plan}");
        (await admin.GetAsync($"office/loans/{loan}")).Reads($"not been told yet: {PaidOut}", $"yet: {Plan}");

        await lender.DoAsync(new NoteGuarantorTold(loan, 1, GuarantorNews.PaidOut));

        (await admin.GetAsync("office")).Reads($"Tell the guarantor Amina Yusuf: {Plan}");
    }
}
