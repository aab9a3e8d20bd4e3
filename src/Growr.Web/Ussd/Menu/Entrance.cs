using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;
using Growr.Features.Sheets;
using Growr.Features.Texts;

namespace Growr.Web.Ussd.Menu;

/// <summary>From the first screen to the main menu: registering, the PIN, and what waits for somebody.</summary>
internal static class Entrance
{
    public static async Task<Step> GreetAsync(this Dialogue d, Dial dial)
    {
        var greeting = await d.AskAsync(new GreetDialler(d.User));
        d.Texts = PhoneTexts.Of(greeting.User.Locale);
        if (dial.MatchedStamp is { } stamp)
            return await EnterAsync(new(d.User, Pin: null, stamp));
        if (dial.MatchedCode is { } code)
            return await d.TakeCodeAsync(code);
        var locked = greeting.Lock;
        return greeting switch
        {
            { User.Status: UserStatus.Blocked } => d.End("start.blocked"),
            { User.Status: UserStatus.Invited } => await (d.Left?.Invoke(d) ?? d.AskCode("reg.otp", Bye)),
            { User.Status: not UserStatus.Active } => d.End("start.unknown"),
            { HasSecondFactor: true } => d.End("start.factor"),
            { HasCode: true } => d.AskCode("reg.reset", () => AskPin()),
            _ => AskPin(),
        };

        Task<Step> Bye() => d.End("bye");

        Step AskPin() => locked is not null ? d.Locked(locked)
            : d.Pin("pin", [], pin => EnterAsync(new(d.User, pin)), Bye);

        async Task<Step> EnterAsync(LoginByUssd login)
        {
            d.Enter(await d.DoAsync(login));
            return await d.WelcomeAsync();
        }
    }

    public static Step MainMenu(this Dialogue d) => d.IsAgent ? d.AgentMain() : d.Ask("main", [("name", d.Name)], key =>
        key switch
        {
            "1" => d.MyLoanAsync(),
            "2" => d.PayAsync(),
            "3" => d.OffersAsync(),
            "4" => d.RecordAsync(),
            "5" => d.ProfileAsync(),
            "6" => d.Help(),
            "7" when d.HasGuarantees => d.GuaranteeListAsync(),
            "0" => d.End("bye"),
            _ => Step.NotUnderstood,
        }).Offering(5, d.Organization.ProfileForm is { Fields.IsEmpty: false }).Offering(7, d.HasGuarantees);

    public static Task<Step> MainAsync(this Dialogue d) => d.MainMenu();

    /// <summary>Leaves a form for good.</summary>
    public static Task<Step> GiveUpAsync(this Dialogue d)
    {
        d.Forget();
        return d.MainMenu();
    }

    /// <summary>Asks twice for a PIN. Between the two screens only its hash is held.</summary>
    /// <param name="d">The dialogue.</param>
    /// <param name="code">Null for somebody who is signed in.</param>
    /// <param name="id">Of the first text.</param>
    public static Step NewPin(this Dialogue d, ProvenCode? code, string id = "reg.pin") => d.Ask(id, [], async pin =>
    {
        if (pin == "0")
            return code is null ? d.MainMenu() : d.End("bye");
        try
        {
            return d.RepeatPin(code, await d.AskAsync(new HashNewPin(d.User, pin)));
        }
        catch (RefusedError refused) when (refused.Refusal.Code is Codes.PinWeak or Codes.Validation)
        {
            return d.NewPin(code, refused.Refusal.Code == Codes.PinWeak ? "reg.pin.weak" : "reg.pin");
        }
    });

    public static Step Consent(this Dialogue d, Func<Task<Step>> agreed, Func<Task<Step>> refused) =>
        d.Ask("reg.consent", [], key => key == "1" ? agreed() : key is "2" or "0" ? refused() : Step.NotUnderstood);

    public static Step GoOn(this Dialogue d, string id, params (string, object?)[] values) =>
        d.Ask(id, values, key => key == "1" ? d.MainAsync() : key == "0" ? d.End("bye") : Step.NotUnderstood);

    /// <summary>Changes the caller's own account as it is now.</summary>
    public static async Task<User> UpdateMeAsync(this Dialogue d, UserTexts changes) =>
        await d.DoAsync(new UpdateUser(changes, (int)(await d.AskAsync(new GetMe())).Version));

    private static Step AskCode(this Dialogue d, string id, Func<Task<Step>> back) =>
        d.Code(id, [], d.TakeCodeAsync, back);

    private static async Task<Step> TakeCodeAsync(this Dialogue d, string otp)
    {
        var code = await d.DoAsync(new ProveCodeByUssd(d.User, otp));
        if (code.Step == UserStep.Register)
            d.Leave(code, static (again, proven) => again.NewPin(proven));
        return d.NewPin(code);
    }

    private static Step RepeatPin(this Dialogue d, ProvenCode? code, string hash) => d.Ask("reg.pin2", [], async pin =>
        !await d.AskAsync(new IsSamePin(d.User, pin, hash)) ? d.NewPin(code, "reg.pin.other")
        : code is { Step: UserStep.Register, Row.Type: UserType.Borrower }
            ? d.Consent(() => d.ChooseAsync(code, hash), () => d.End("bye"))
        : await d.ChooseAsync(code, hash)) with
    { WantsSame = true };

    private static async Task<Step> ChooseAsync(this Dialogue d, ProvenCode? code, string hash)
    {
        var chosen = await d.DoAsync(new ChoosePin(hash, code));
        d.Enter(chosen);
        d.Forget();
        if (chosen.User.Did is null)
            return d.GoOn("pin.saved");
        if (d.Organization.ProfileForm is { } form)
            await d.UpdateMeAsync(new() { ConsentVersion = form.ConsentVersion });
        return d.GoOn("reg.done", ("name", d.Name));
    }

    private static async Task<Step> WelcomeAsync(this Dialogue d)
    {
        if (d.IsAgent)
            return d.MainMenu();
        var codes = await d.AskAsync(new ListMyCodes());
        var given = await d.GuaranteesAsync();
        d.HasGuarantees = given is not [] || await d.AskAsync(new ListPledges()) is not [];
        if (!d.SendsCodes && codes is [.., var newest])
            return d.Ask("code.show", [("otp", newest.Code), ("what", d.Texts.PurposeOf(newest))],
                key => key == "0" ? d.MainAsync() : Step.NotUnderstood);
        if (codes.FirstOrDefault(one => one is { Purpose: CodePurpose.MoneyPaid, Guarantee: null }) is { } cash)
            return d.CashCode(cash.LoanKey, new(cash.Key), cash.Amount!.Value);
        var loans = await d.LoansAsync();
        if (loans.Find(one => one is { Status: LoanStatus.Approved, Signature: null }) is { } approved)
            return await d.SignAsync(approved);
        if (loans.Find(one => one.PlanOffer is { AwaitsGuarantors: false }) is { } replanned)
            return await d.OfferPlanAsync(replanned, d.MainAsync);
        if (given.Find(one => one.ToSign is not null) is { } asked)
            return await d.SignGuaranteeAsync(asked);
        return d.Left is not { } resume ? d.MainMenu()
            : d.Ask("resume", [], key => key == "1" ? resume(d) : key == "0" ? d.GiveUpAsync() : Step.NotUnderstood);
    }
}
