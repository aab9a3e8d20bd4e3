using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;

namespace Growr.Host.Tests.Simulation;

/// <summary>Takes people at the word of their pages: it follows each link, and sends each form as it is proposed.
/// </summary>
/// <param name="settleAsync">Waits for what a form has set off.</param>
internal sealed class OfferWalk(Func<Task> settleAsync)
{
    private readonly List<Offer> _offered = [];
    private int _typed;

    public List<string> Faults { get; } = [];

    /// <summary>Each as "page form: message", with who has sent what.</summary>
    public List<(string Said, string Details)> Refusals { get; } = [];

    /// <summary>How often each kind of form was sent.</summary>
    public Dictionary<string, int> Sent { get; } = [];

    /// <summary>The kinds of forms that another form has always taken away before their turn.</summary>
    public IEnumerable<string> Unsent => _offered.Select(offer => offer.Kind).Except(Sent.Keys).Order();

    public int Pages { get; private set; }

    public int Links { get; private set; }

    public DateOnly Today { get; set; }

    /// <summary>Members who guarantee nothing, for forms that ask for a guarantor.</summary>
    public Func<Task<string>> NewPhoneAsync { get; set; } = null!;

    /// <returns>The pages about loans, guarantees and investments that offer the person a form.</returns>
    public async Task<List<string>> LookAsync(Reader reader)
    {
        var found = reader.Starts.Distinct().ToList();
        var withForms = new List<string>();
        for (var next = 0; next < found.Count; next++)
        {
            var place = found[next];
            var page = await OpenAsync(reader, place);
            if (!IsSubject(place))
                continue;
            _offered.AddRange(FormsOn(page).Select(form => new Offer(KindOf(place, form), reader, place)));
            if (FormsOn(page).Any())
                withForms.Add(place);
            var links = FormWalk.LinksIn(page).Where(link => !link.Contains(':')).Distinct().ToList();
            Links += links.Count;
            found.AddRange([.. links.Except(found)]);
        }
        return withForms;
    }

    /// <summary>Sends one form of each new kind, the rarest first, because one form can take another away.</summary>
    public async Task SendEachKindAsync()
    {
        var kinds = _offered.Where(offer => !Sent.ContainsKey(offer.Kind)).GroupBy(offer => offer.Kind);
        foreach (var offers in kinds.OrderBy(offers => offers.Count()).ToList())
            foreach (var (kind, reader, place) in offers)
            {
                var page = await OpenAsync(reader, place);
                if (FormsOn(page).FirstOrDefault(one => KindOf(place, one) == kind) is not { } form)
                    continue;
                if (await SendAsync(reader, place, form) is { } led)
                    await OpenAsync(reader, led);
                break;
            }
    }

    /// <summary>The page is read again before each form, because the one before has changed what it offers.</summary>
    public async Task ActAsync(Reader reader, string place)
    {
        var tried = new HashSet<string>();
        var page = await OpenAsync(reader, place);
        var atFirst = FormsOn(page).Select(form => form.Name).ToHashSet();
        while (FormsOn(page).Where(form => !tried.Contains(IdOf(form))).MinBy(IsEnding) is { } next)
        {
            tried.Add(IdOf(next));
            var led = await SendAsync(reader, place, next);
            if (led is not null && led.TrimStart('/') != place)
                await OpenAsync(reader, led);
            page = await OpenAsync(reader, place);
        }

        // A form that ends something comes last.
        static bool IsEnding(ShownForm form) => Endings.Contains(form.Kind);

        // Each proposal is rejected, so that the next can be made. A corrected note would be corrected for ever.
        string IdOf(ShownForm form) =>
            form.Inputs.Find(input => input.Name == "proposal") is { } proposal ? $"{form.Name} {proposal.Value}"
            : atFirst.Contains(form.Name) ? form.Name
            : $"new {form.Kind}";
    }

    private async Task<PageClient.Shown> OpenAsync(Reader reader, string place)
    {
        var page = await reader.Browser.GetAsync(place);
        Pages++;
        if (page.Location is { } next)
            return await OpenAsync(reader, next);
        if (page.Status != 200)
            Faults.Add($"{reader.Role} gets {page.Status} at {place}: {FormWalk.ProblemIn(page)}");
        return page;
    }

    /// <returns>Where it leads; null if the page answers itself.</returns>
    private async Task<string?> SendAsync(Reader reader, string place, ShownForm form)
    {
        var values = new Dictionary<ShownForm.Input, string?>();
        foreach (var input in form.Inputs)
            values[input] = MustType(input) ? await TypeAsync(reader, input) : input.Value;
        var answer = await reader.Browser.SendAsync(form.Action ?? place, form.Filled(input => values[input]));
        await settleAsync();
        var kind = KindOf(place, form);
        Sent[kind] = Sent.GetValueOrDefault(kind) + 1;
        var shown = values.Where(one => one.Key.Name != "token" && one.Value is not (null or ""))
            .Select(one => $"{one.Key.Name}={one.Value}");
        var details = $"{reader.Role} at {place}, {string.Join(' ', shown)}";
        if (answer.Status == 422)
            Refusals.Add(($"{kind}: {FormWalk.ProblemIn(answer)}", details));
        else if (answer.Status >= 400)
            Faults.Add($"{kind} answers {answer.Status}: {FormWalk.ProblemIn(answer)} ({details})");
        return answer.Location;
    }

    // The form for a new account or contact needs one of the two.
    private static bool MustType(ShownForm.Input input) =>
        input.Value is null or "" && (input.IsRequired || input is { Name: "contact", IsTyped: true });

    private async Task<string?> TypeAsync(Reader reader, ShownForm.Input input) => input switch
    {
        { Name: "secondFactor" } => reader.RecoveryCode,
        // Capital where it is offered, because few stories have earned a yield.
        { Name: "kind", Type: "select" } => input.LastChoice,
        { Type: "select" } => input.FirstChoice,
        { Name: "pin" } => Lender.Pin,
        { Type: "password" } => Office.Password,
        { Name: "phone" } => await NewPhoneAsync(),
        { Type: "email" } => $"typed{++_typed}@funds.example",
        { Name: "until" or "untilOn" } => $"{Today.AddDays(9):O}",
        { Type: "date" } => $"{Today:O}",
        { Name: "code" or "otp" } => "123456",
        { Name: "cover" } => "50",
        { Type: "decimal" } => "100",
        { Type: "numeric" } => "6",
        _ => $"TYPED{++_typed}A{_typed}B{_typed}",
    };

    private static IEnumerable<ShownForm> FormsOn(PageClient.Shown page) =>
        ShownForm.In(page.Html).Where(form => form.Kind != "out");

    private static string KindOf(string place, ShownForm form) => $"{TemplateOf(place)} {form.Kind}";

    private static string? TemplateOf(string place) => PortalPages.Find($"/{place.Split('?')[0]}")?.Template;

    // A query only sorts or filters, so such a page is opened but not walked again.
    private static bool IsSubject(string place) => !place.Contains('?') && Subjects.Contains(TemplateOf(place));

    private static readonly HashSet<string?> Subjects =
    [
        "/my", "/my/loans/{Key}", "/my/guarantees", "/my/pay/{Key}", "/my/sign/{Key}", "/my/plan/{Key}", "/office",
        "/office/inbox", "/office/loans/{Key}", "/office/money/payments/{Key}", "/office/projects/{Key}/investors",
        "/office/projects/{Key}/capital/{Id}", "/invest", "/invest/portfolio", "/invest/projects/{Key}/intent",
        "/invest/remote", "/invest/remote/{Id}",
    ];

    private static readonly HashSet<string> Endings =
    [
        "cancel", "decline", "reject", "withdraw", "fail", "keep", "erase", "leave", "handover", "withdrawGuarantee",
        "removeGuarantor", "endPledge",
    ];

    private sealed record Offer(string Kind, Reader Reader, string Place);
}

/// <summary>A person who is signed in, and the pages at which they begin.</summary>
internal sealed record Reader(string Role, PageClient Browser, List<string> Starts)
{
    /// <summary>Null for a person without an authenticator.</summary>
    public string? RecoveryCode { get; init; }
}
