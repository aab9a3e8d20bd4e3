using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Help;
using Growr.Features.Loans;
using Growr.Features.Notifications;
using Growr.Host.Cli;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Portals;
using Growr.Web.Ussd;
using Growr.Web.Ussd.Gateways;
using Microsoft.EntityFrameworkCore;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Ussd;

/// <summary>What is the same on every screen: gateways, repeats, time, secrets.</summary>
[Requires(Need.Node)]
public sealed class DialogueTests(PhoneHouse house) : IClassFixture<PhoneHouse>
{
    private const string LateAnswer = "Ahero Growers: Approved: KES 2,000.00 from Dairy goats.";

    private static readonly HttpClient Http = new();

    [Fact]
    public async Task Repeats_and_overtaken_requests_do_nothing_and_another_path_is_never_played()
    {
        var member = await house.Lender.BorrowerAsync();
        await house.Lender.LendAsync(member);
        var phone = await house.DialAsync(member, "2", "1");
        var ways = phone.Screen;
        Assert.Equal(ways, await phone.SendAsync($"{Pin}*2"));
        var copies = await Task.WhenAll(Enumerable.Range(0, 5).Select(_ => phone.SendAsync($"{Pin}*2*1*1")));
        Assert.StartsWith("END Pay KES 2,0", Assert.Single(copies.Distinct()));
        // As after a restart of the node, in the middle of a dialogue.
        Assert.Equal("CON Ahero Growers\nEnter PIN:", await house.Phone(member).SendAsync($"{Pin}*6*2"));
        Assert.Equal("CON Ahero Growers\nEnter PIN:", await phone.SendAsync("5938*6*2"));
        Assert.Empty((await house.Lender.AskAsync(new ListHelpRequests(), member.Caller)).Edges);
    }

    [Fact]
    public async Task What_is_not_understood_can_be_tried_again_twice_and_an_idle_dialogue_ends()
    {
        var member = await house.Lender.BorrowerAsync();
        var phone = await house.DialAsync(member, "4");
        var menu = phone.Screen;
        Assert.Equal($"CON Not understood.\n{menu[4..]}", await phone.TypeAsync("7"));
        Assert.StartsWith("CON Your papers", await phone.TypeAsync("7", "1"));
        Assert.Equal("END Not understood. Please dial again.", await phone.TypeAsync("7", "", "1*1"));
        phone = await house.DialAsync(member);
        await house.PassAsync(TimeSpan.FromSeconds(180));
        Assert.StartsWith("END This session has ended.", await phone.TypeAsync("1"));
    }

    [Theory]
    [InlineData(Pin, $"{Pin}*98*4")]
    [InlineData($"98*{Pin}", $"98*{Pin}*98*98*4")]
    [InlineData($"*{Pin}", $"*{Pin}*4")]
    public async Task Pages_that_the_network_turns_and_an_empty_first_answer_are_skipped(string first, string second)
    {
        var member = await house.Lender.BorrowerAsync();
        var (plain, phone) = (await house.DialAsync(member, "4"), house.Phone(member));
        foreach (var path in (string[])["", "", first, second])
            await phone.SendAsync(path);
        Assert.Equal(plain.Screen, phone.Screen);
    }

    [Fact]
    public async Task Hubtel_and_Hollatags_lead_through_the_same_menu()
    {
        var member = await house.Lender.BorrowerAsync();
        Assert.Contains("Enter PIN", await HubtelAsync("Initiation", "*713#", 1));
        Assert.Contains("2 tries left", await HubtelAsync("Response", "5938", 2));
        Assert.Contains("2 tries left", await HubtelAsync("Response", "5938", 2));
        Assert.Contains("1 My loan", await HubtelAsync("Response", Pin, 3));
        await HubtelAsync("Release", "", 4);
        Assert.DoesNotContain("no open loan", await HubtelAsync("Response", "1", 5));

        Assert.Contains("Enter PIN", await HollatagsAsync("begin", "*384#"));
        Assert.Contains("2 tries left", await HollatagsAsync("continue", "5938"));
        Assert.Contains("2 tries left", await HollatagsAsync("continue", "5938"));
        Assert.Contains("1 My loan", await HollatagsAsync("continue", Pin));
        Assert.Contains("no open loan", await HollatagsAsync("continue", "1"));

        async Task<string> HubtelAsync(string type, string message, int sequence)
        {
            using var answer = await Http.PostAsJsonAsync(
                new Uri(house.Portal.Pages, $"ussd/hubtel/{Handset.Secret}"),
                new
                {
                    SessionId = "s",
                    Mobile = member.Phone[1..],
                    Type = type,
                    Message = message,
                    Sequence = sequence,
                },
                JsonSerializerOptions.Default);
            return await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
        }

        Task<string> HollatagsAsync(string operation, string message) => Http.GetStringAsync(new Uri(
            house.Portal.Pages, $"ussd/hollatags/{Handset.Secret}?session_id=s&session_msisdn={member.Phone[1..]}"
                + $"&session_operation={operation}&session_msg={Uri.EscapeDataString(message)}"));
    }

    [Fact]
    public async Task Only_the_gateway_says_who_dials()
    {
        using var wrong =
            await Http.PostAsync(new Uri(house.Portal.Pages, "ussd/africastalking/0123456789abcdeF"), null);
        Assert.Equal(HttpStatusCode.NotFound, wrong.StatusCode);
        await using var guarded = await PhoneHouse.StartAsync(new CashPhoneHouse
        {
            Changed = usual =>
                usual.With(usual.Find<UssdSettings>()! with { Callers = [IPNetwork.Parse("203.0.113.0/24")] }),
        });
        var refused =
            await Assert.ThrowsAsync<HttpRequestException>(() => guarded.Phone(guarded.Lender.Agent).TypeAsync());
        Assert.Equal(HttpStatusCode.NotFound, refused.StatusCode);
        Assert.DoesNotContain(UseCaseInfo.In(Composition.Features), one => one.Name is "loginByUssd" or "setPinByUssd");
    }

    [Fact]
    public async Task A_change_that_takes_too_long_is_answered_by_text_message()
    {
        var member = await house.Lender.BorrowerAsync();
        await ApplySlowlyAsync(house, member);
        await house.TextAsync(member, LateAnswer);
        Assert.Single((await house.Lender.AskAsync(new ListLoans(), member.Caller)).Items());
    }

    [Fact, Slow]
    public async Task A_late_answer_is_dropped_after_an_hour()
    {
        await using var own = await PhoneHouse.StartAsync(new CashPhoneHouse());
        var member = await own.Lender.BorrowerAsync();
        await own.OutageAsync(ApplyAsync, () => own.PassAsync(TimeSpan.FromMinutes(55)));

        var texts = string.Concat(own.Inbox.Unread(member.Phone));
        Assert.Contains("approved", texts);
        Assert.DoesNotContain(LateAnswer, texts);

        // The answer is no job of the node, so idleness does not show that it waits.
        async Task ApplyAsync()
        {
            await ApplySlowlyAsync(own, member);
            await Wait.UntilAsync(async () =>
                await own.Gate.Get<AccountsStore>().DoAsync(db => db.Texts.CountAsync()) == 2);
        }
    }

    private static async Task ApplySlowlyAsync(PhoneHouse house, Member member)
    {
        var dial = new Dial(new(house.Lender.Tenant, "dialogues", "slow"), member.Id,
            (await house.Gate.Get<DialIns>().FindAsync(member.Phone))[0].Stamp(), DialStep.Answer,
            "",
            null, 160, WithinMilliseconds: 60_000);
        using var dialogue = house.Portal.Node.Get<Switchboard>().Open(dial)!;
        foreach (var input in (string?[])[null, Pin, "3", "1", "2000", "3", "1", "2", "1"])
            await dialogue.AnswerAsync(dial, input);
        // The application waits for another one of the same person.
        var screen = await house.Gate.Get<ApplicantLocks>().RunAsync([member.Id.Value], () =>
            dialogue.AnswerAsync(dial with { WithinMilliseconds = 4_000 }, Pin));
        Assert.Equal(
            new("This takes longer. You get the answer by SMS. If none comes, dial again.", IsLast: true), screen);
    }

    [Fact]
    public async Task A_node_without_text_messages_shows_a_borrower_the_code()
    {
        await using var plain = await PhoneHouse.StartAsync(
            new() { Changed = usual => usual.With(DeliverySettings.None) });
        var member = await plain.Lender.BorrowerAsync();
        await plain.Lender.LendAsync(member);
        var agent = await plain.DialAsync(plain.Lender.Agent, "1", member.Phone, "9000", "1");
        Assert.StartsWith("CON KES 9,000.00 is more than the KES 6,000.00", agent.Screen);
        Assert.StartsWith("CON Amount must be", await agent.TypeAsync("1"));
        Assert.Contains("dial again to see your code", (await plain.DialAsync(member, "2", "1", "2")).Screen);
        Assert.StartsWith("CON Ask Halima N to dial now", await agent.TypeAsync("300", "1"));
        var shown = (await plain.DialAsync(member)).Screen;
        Assert.Contains("Say this code if you have paid KES 300.00.", shown);
        Assert.StartsWith("END Posted KES 300.00", await agent.TypeAsync(TextInbox.CodeIn(shown)));
    }

    [Fact]
    public async Task A_PIN_is_in_no_file_and_no_log()
    {
        const string pin = "735918", wrong = "846029";
        var (member, code) = await house.Lender.InviteAsync("Farida Gitau");
        await house.Phone(member).TypeAsync(code, pin, pin, "1");
        Assert.StartsWith("CON Hello", await house.Phone(member).TypeAsync(wrong, pin));
        var kept = Directory.EnumerateFiles(house.Portal.Node.Settings.DataFolder, "*.db*").Select(path =>
        {
            using var file = new StreamReader(File.Open(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite),
                Encoding.Latin1);
            return file.ReadToEnd();
        }).Append(house.Portal.Log.ToString());
        Assert.All(kept, text => Assert.DoesNotMatch($"(?<![0-9a-f])({pin}|{wrong})(?![0-9a-f])", text));
    }

    [Fact]
    public async Task A_text_that_is_too_long_for_the_gateway_goes_on_behind_9()
    {
        var step = new Step("You get KES 125,000,000.00 now\n1 Accept", _ => Step.NotUnderstood)
            .Within(30, "9 More");
        Assert.Equal("You get KES\n9 More", step.Text);
        Assert.Equal("125,000,000.00 now\n1 Accept", (await step.Next!("9")).Text);
    }

    [Theory]
    [InlineData("--ussd hubtel:0123456789abcdef", "works only with the API")]
    [InlineData("--http 127.0.0.1:0 --ussd 0123456789abcdef", "needs a gateway and a secret")]
    [InlineData("--http 127.0.0.1:0 --ussd hubtel:0123", "at least 16")]
    [InlineData("--http 127.0.0.1:0 --ussd-code *1#", "work only with --ussd")]
    [InlineData("--http 127.0.0.1:0 --ussd hubtel:0123456789abcdef --ussd-code 384", "is not a code that people dial")]
    [InlineData("--http 127.0.0.1:0 --sms-replies 0123456789abcdef", "work only with --sms")]
    [InlineData("--http 127.0.0.1:0 --sms-keyword LAKESIDE", "needs --sms-replies")]
    public async Task Options_that_cannot_work_are_named_without_their_secret(string options, string said)
    {
        using var folder = new TestFolder();
        // Secrets come from variables, which a test cannot set for itself alone.
        var run = CommandLine.Root(TextWriter.Null, TextWriter.Null)
            .Parse(["run", "--data", folder.Path, .. options.Split(' ')]);
        var error = (await Assert.ThrowsAsync<UserError>(() => run.InvokeAsync(
            new() { EnableDefaultExceptionHandler = false }, TestContext.Current.CancellationToken))).Message;
        Assert.Contains(said, error);
        Assert.DoesNotContain("0123", error);
    }
}
