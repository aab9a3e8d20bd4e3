using Growr.Actors.Identity.Sessions;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Accounts.Social;
using Growr.Features.Backups;
using Growr.Features.Core.Wording;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Registers;
using Growr.Features.Tenancy;
using Growr.Node.Jobs;
using Growr.Web.Api;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals;

/// <summary>One request for one page: who looks, in which language, what was sent, and what came of it.</summary>
internal sealed class Visit(Gate gate, SessionEndpoint browsers, HttpContext http, Caller caller, FormTokens tokens)
{
    private readonly string _browser = FormTokens.BrowserOf(http);
    private string? _command;
    private int _steps;

    public Words Words { get; } = PageChoices.WordsOf(http);

    public Caller Caller => gate.Placed(caller) with { Language = Words.Language };

    public bool IsInNetwork => gate.Get<Features.Network.OwnNetwork>().IsOn;

    public bool IsOnNostr => gate.Get<Features.Nostr.NostrSettings>().IsOn;

    public bool OffersWallets => gate.Get<Features.Rails.Watching.Wallets>().Offered.Count > 0;

    public bool SendsSms => gate.Get<Features.Accounts.Delivery.TextMessages>().SendsSms;

    public bool SendsMail =>
        gate.Get<Features.Accounts.Delivery.Outbox>().Has(Features.Accounts.Delivery.Channel.Email);

    public bool LacksHttps => PlainHttp.IsLikely(http, PublicUrl);

    /// <summary>Whether text messages reach a person.</summary>
    public bool Texts(User person) => SendsSms && person.Phone is not null;

    public bool SendsNews => gate.Get<Features.Notifications.TextQueue>().AreSent;

    public bool IsDateInDoubt => gate.Node.Settings.Clock.IsInDoubt;

    public bool IsDrill => gate.Node.Settings.IsDrill;

    public CancellationToken Stop => http.RequestAborted;

    /// <inheritdoc cref="PortalFront.Demo"/>
    public ReadyAccounts? Demo { get; init; }

    public bool IsUnderOwnName => HostNameFront.OwnerOf(http) is not null;

    /// <summary>For a guest: the owner of the host name, or the node's lender if it has exactly one.</summary>
    public Parts.ShownLender? OnlyLender { get; set; }

    public bool HasLargeText { get; } = PageChoices.HasLargeText(http);

    public SignInElsewhere Elsewhere =>
        new(http, IsUnderOwnName ? [] : gate.Get<SocialSettings>().Providers, Absolute(SignInElsewhere.Return));

    /// <summary>Null without a session.</summary>
    public User? Me { get; private set; }

    /// <summary>Null for people of no organization, and until a second factor is set up.</summary>
    public OrganizationView? Organization { get; private set; }

    /// <summary>True if an admin looks, and the approval policy lets one admin decide alone.</summary>
    public bool DecidesAlone => Organization?.ApprovalPolicy == ApprovalPolicy.Sole && May(Act.ManageOrganization);

    /// <summary>False for the staff of a fund who only read its investments.</summary>
    public bool MayInvest => Caller.RightTo(Act.HandleIntents) != Scope.ReadOwn;

    /// <summary>What a page says after a proposal was made.</summary>
    public string Proposed => DecidesAlone
        ? Words["It is proposed. Now confirm it with your password."]
        : Words["It is proposed. Nothing changes until another admin confirms it."];

    /// <summary>What features have added to the node.</summary>
    public IEnumerable<T> Added<T>() => gate.Node.Features.All<T>();

    public WorkCounts Counts => gate.Get<WorkCounts>();
    public Features.Newcomers.RecentAnswers Recent => gate.Get<Features.Newcomers.RecentAnswers>();

    /// <summary>The organization's business date.</summary>
    public DateOnly Today => Organization?.BusinessDate ?? DateOnly.FromDateTime(Now.UtcDateTime);

    /// <summary>By the clock, which a sandbox's business date does not follow.</summary>
    public DateTimeOffset Now => gate.Node.Settings.Clock.GetUtcNow();

    public TimeZoneInfo Zone => TimeZoneInfo.FindSystemTimeZoneById(Organization?.TimeZone ?? "UTC");

    /// <summary>What all addresses of pages are relative to; it ends with a slash.</summary>
    public string Root => browsers.Root;

    /// <summary>The node's address in what it signs, without a slash at the end.</summary>
    public string PublicUrl => gate.Node.Settings.PublicUrl;

    /// <summary>This page, without its query.</summary>
    public string Path => http.Request.Path.Value!.Trim('/');

    /// <summary>Browsers send no cookies with a link from another site, such as web mail.</summary>
    public bool CameFromElsewhere => http.Request.Headers["Sec-Fetch-Site"] == "cross-site";

    public string Title { get; set; } = "";

    /// <summary>False for a page that needs the whole screen of a phone. It has no search either.</summary>
    public bool HasMenu { get; set; } = true;

    public int Status { get; set; } = StatusCodes.Status200OK;

    /// <summary>Null unless a form was sent.</summary>
    public SentForm? Form { get; private set; }

    public RefusedError? Refused { get; private set; }

    /// <summary>What the page says of <see cref="Refused"/>.</summary>
    public IReadOnlyList<FormFault> Faults { get; private set; } = [];

    public string? GoesTo { get; private set; }

    public Download? File { get; set; }

    /// <summary>What people are told of a fault; null for one of ours.</summary>
    public Refusal? RefusalOf(Exception fault) => fault switch
    {
        RefusedError refused => refused.Refusal,
        _ when StorageFaults.IsOutage(fault) => StorageException.Told,
        Akka.Actor.AskTimeoutException or TimeoutException => ApiError.TooLate,
        Actors.Feeds.CoreOutOfServiceException =>
            new(Codes.IllegalState, Words["A book is out of service. Tell the operator of the node."]),
        _ => null,
    };

    /// <returns>False if it is too large.</returns>
    public async Task<bool> ReadFormAsync(int? fileBytesMax, int? pdfBytesMax)
    {
        var fields = http.Request.HasFormContentType
            ? await FormBody.ReadAsync(http, gate.Get<Uploads>(), caller, Words, fileBytesMax, pdfBytesMax)
            : FormCollection.Empty;
        if (fields is null) return false;
        Form = new(fields, Words);
        _command = tokens.CommandIn(Form[FormTokens.Field], _browser, caller.User);
        return true;
    }

    public async Task BeginAsync()
    {
        // A script that keeps a page fresh must not take the news from the page that the person is about to see.
        if (Form is null && http.Request.Headers["Sec-Fetch-Mode"] != "cors"
            && (Said = Notes.Read(DoneMark, Path)) is not null)
            Notes.Drop(DoneMark);
        var hasMoved = caller.IsSignedIn && gate.Node.MoveOf(caller.Tenant) is not null;
        Me = caller.IsSignedIn && !(hasMoved && Path == "sign-out") ? await AskAsync(new GetMe()) : null;
        if (IsAlsoOperator && (PortalRoute.IsForOperators(Path) || hasMoved))
            await BecomeOperatorAsync();
        else if (Me?.OrganizationId is { } id && !caller.IsLimited)
            Organization = await AskAsync(new GetOrganization(id));
    }

    /// <exception cref="RefusedError">The form was not made for this browser and person.</exception>
    public string RequireOwnForm() => _command ?? throw new RefusedError(Codes.Forbidden,
        !caller.IsSignedIn && FormTokens.KnownBrowser(http) is null
            ? Words["Nothing was done, because your browser sent no cookie. Use HTTPS, allow cookies, and try again."]
            : Words["This form is out of date, and nothing was done. Send it again."]);

    /// <summary>The first moment of a day where the organization is.</summary>
    public DateTimeOffset StartOf(DateOnly day) =>
        new DateTimeOffset(day, default, Zone.GetUtcOffset(day.ToDateTime(default))).ToUniversalTime();

    /// <summary>The last second of that day.</summary>
    public DateTimeOffset EndOf(DateOnly day) => StartOf(day.AddDays(1)).AddSeconds(-1);

    /// <summary>Whether the node still waits for its first operator.</summary>
    public async Task<bool> NeedsSetupAsync() => Demo is null && !await gate.Get<Operators>().AnyAsync();

    public bool IsSendingHeld => gate.Get<SendingHold>().IsOn;

    /// <summary>Only for setup, before which nobody can sign in to ask for them.</summary>
    public IReadOnlyList<string> BackupsOfOtherNodes => gate.Get<BackupJob>().OfOtherNodes;

    /// <summary>Whether the person can do such things, and so is offered their forms and links.</summary>
    public bool May(Act act) => Sees(act) && !Rights.OnlyReads(caller.Role, act);

    /// <summary>Whether the person can at least look at such things, as auditors do.</summary>
    public bool Sees(Act act) => Caller.RightTo(act) != Scope.None;

    public bool IsAuditor => caller.Role == Role.Auditor;

    /// <summary>True for an admin who has set up the node. On pages below node/, that person is an operator.</summary>
    public bool IsAlsoOperator => Me is { HasOperatorRights: true } && !caller.IsLimited;

    /// <summary>This visit with the rights of an operator; null for a person who has none.</summary>
    public async Task<Visit?> AsOperatorAsync()
    {
        if (caller.Role == Role.NodeOperator || !IsAlsoOperator)
            return May(Act.ManageNode) && !caller.IsLimited ? this : null;
        var same = (Visit)MemberwiseClone();
        await same.BecomeOperatorAsync();
        return same;
    }

    /// <summary>For a page that would be of no use without a right, although its queries would answer.</summary>
    /// <exception cref="RefusedError">FORBIDDEN.</exception>
    public void Require(Act act, params Scope[] scopes)
    {
        if (!Sees(act) || (scopes.Length > 0 && !scopes.Contains(Caller.RightTo(act))))
            throw new RefusedError(Codes.Forbidden, Words["This page is not for your kind of account."]);
    }

    /// <summary>A value of the address's query; null if it is empty.</summary>
    public string? Asked(string name) =>
        http.Request.Query[name].FirstOrDefault()?.Replace("\0", "", StringComparison.Ordinal)
            .Trim() is { Length: > 0 } text
            ? text
            : null;

    /// <summary>This page with one value of its query changed; null takes it out.</summary>
    public string With(string name, string? value) => With((name, value));

    /// <summary>The same for several values.</summary>
    public string With(params (string Name, string? Value)[] changes) => Path + QueryString.Create(http.Request.Query
        .Select(one => (Name: one.Key, Value: one.Value[0]))
        .Where(one => !Array.Exists(changes, change => change.Name == one.Name)).Concat(changes)
        .Where(one => one.Value is not null).Select(one => KeyValuePair.Create(one.Name, one.Value)));

    /// <summary>
    /// People type their number as they dial it at home. Before they are signed in, it is read in the country of the
    /// oldest organization where it can be a number, with sandboxes last, so that a new one changes nobody's sign-in.
    /// </summary>
    public string Dialled(string contact) => contact.TrimStart() is ['+', ..] ? contact
        : Countries.Select(country => TypedPhone.Read(contact, country)).OfType<string>().FirstOrDefault(contact);

    public bool HasSeveralCountries => Countries.Skip(1).Any();

    private IEnumerable<string> Countries => HostNameFront.OwnerOf(http) is { } owner
        ? [owner.Country]
        : gate.Node.Organizations.OrderBy(one => one.IsSandbox).Select(one => one.Country).Distinct();

    /// <summary>An address as somebody can be given it.</summary>
    public string Absolute(string path) => gate.Node.Settings.PublicUrl is var url
        && (url != NodeSettings.PublicUrlDefault || IsUnderOwnName)
            ? $"{url.TrimEnd('/')}/{path}"
            : $"{http.Request.Scheme}://{http.Request.Host}/{path}";

    /// <summary>Where other programs can copy this node's books, as HOST:PORT.</summary>
    public string PeerAddress => gate.Node.PeerAddress is not null && gate.Node.Endpoint is { } listener
        ? gate.Node.Settings.Find<Actors.Marketplace.NetworkSettings>()?.AddressOf(listener)
            ?? $"{new Uri(Absolute("")).Host}:{listener.Port}"
        : "HOST:PORT";

    public Task<T> AskAsync<T>(Query<T> query) => InTimeAsync(gate.AskAsync(Caller, query, Stop));

    /// <summary>For a page that is the same for everybody.</summary>
    public Task<T> AskAsPublicAsync<T>(Query<T> query) => gate.AskAsync(Caller.Public, query, Stop);

    /// <summary>Each command of a form has an ID of its own, the same when the form is sent again.</summary>
    /// <param name="command">What is done.</param>
    /// <param name="row">For a form that does one thing for each of its rows.</param>
    public Task<T> DoAsync<T>(Command<T> command, int? row = null) => InTimeAsync(gate.DoAsync(
        Caller, $"{FormTrace.Note(RequireOwnForm(), command)}:{row ?? _steps++}", WithApproval(command), Stop));

    /// <summary>Runs a command that only reads, and is one for the sake of the audit log. It needs no form.</summary>
    public Task<T> LookAsync<T>(Command<T> reading) =>
        InTimeAsync(gate.DoAsync(Caller, Ids.NewRandom(), reading, Stop));

    /// <inheritdoc cref="Gate.HandleFileAsync"/>
    public Task<T> HandleFileAsync<T>(FileUse use, Func<Call, Task<T>> work, Func<T, bool>? isDone = null) =>
        gate.HandleFileAsync(Caller, use, work, isDone);

    /// <summary>The same for the file that came with the form.</summary>
    public Task<T> ReadFileAsync<T>(FileUse use, Func<Call, SentFile, Task<T>> work, Func<T, bool>? isDone = null) =>
        HandleFileAsync(use, async call =>
        {
            await using var file = Form!.OpenFile();
            return await gate.Get<FileTurns>().WorkAsync(caller.Tenant, file, sent => work(call, sent), Stop);
        }, isDone);

    /// <summary>For the one way in that a link begins, because a form may not lead to another site. It stores nothing.
    /// </summary>
    public Task<SocialStart> BeginElsewhereAsync(string provider) =>
        gate.DoAsync(Caller, Ids.NewRandom(), new BeginSocialLogin(provider, Elsewhere.ReturnUrl), Stop);

    /// <summary>As the API's field <c>Loan.borrower</c> has them, by <c>UserDid</c>.</summary>
    public Task<IReadOnlyDictionary<string, BorrowerName>> BorrowersAsync(IEnumerable<string> subjects) =>
        BorrowerName.OfSubjectsAsync(gate.Admit(Caller, BorrowerName.Right), subjects);

    /// <summary>As <c>Payment.borrower</c> has them, by the keys of their loans' rows.</summary>
    public Task<IReadOnlyDictionary<string, BorrowerName>> BorrowersOfLoansAsync(IReadOnlyCollection<string> rows) =>
        BorrowerName.OfLoansAsync(gate.Admit(Caller, BorrowerName.Right), rows);

    /// <summary>As <c>PayoutTo.target</c> has it.</summary>
    public async Task<string?> TargetAsync(string? box) => box is null
        ? null
        : await gate.Get<PayoutTargets>().OpenedAsync(caller.Tenant, box);

    /// <inheritdoc cref="BorrowerTexts.NumberAsync"/>
    public Task<string> NumberAsync(Actors.Lending.LoanView loan) => gate.Get<BorrowerTexts>().NumberAsync(loan);

    /// <inheritdoc cref="LateTopUps.ObstacleAsync"/>
    public Task<Refusal?> TopUpObstacleAsync(ProjectKey project, Actors.Lending.LoanView earlier) =>
        gate.Get<LateTopUps>().ObstacleAsync(caller.Tenant, project, earlier.Key, Today);

    /// <inheritdoc cref="CountersignContract.ObstacleAsync"/>
    public async Task<Refusal?> CountersigningObstacleAsync(IntentView intent) => May(Act.HandleIntents)
        ? await CountersignContract.ObstacleAsync(
            gate.Admit(Caller, Features.Core.Access.To(Act.HandleIntents)), intent.ProjectKey, intent.SourceId!)
        : null;

    /// <inheritdoc cref="ReversalProposal.ObstacleAsync"/>
    public Task<Refusal?> ReversalObstacleAsync(PaymentKey payment) =>
        ReversalProposal.ObstacleAsync(gate.Admit(Caller, ReversalProposal.Right), payment);

    /// <summary>As <c>LoanProposal.reason</c> has it.</summary>
    public Task<string?> ReasonAsync(string box) =>
        gate.Get<BorrowerTexts>().OpenedAsync(caller.Tenant, box);

    /// <summary>A form that may have been done keeps its token, so that sending it again cannot do it twice.</summary>
    public string TokenOf(string form) =>
        Form?.Name == form && _command is not null && Refused?.Refusal.Retryable == true
            ? Form[FormTokens.Field]
            : tokens.New(_browser, caller.User);

    public void Refuse(Exception fault)
    {
        (Refused, Status) = (fault as RefusedError ?? new(RefusalOf(fault)!), StatusCodes.Status422UnprocessableEntity);
        Faults = FormFault.Of(Refused, Form, Words);
    }

    public void GoTo(string path) => GoesTo = Root + path;

    public void GoElsewhere(string url) => GoesTo = url;

    /// <summary>Goes to a page that reports success; by default this one.</summary>
    /// <param name="path">It may have a query.</param>
    /// <param name="said">What has happened. That page shows it once, instead of "Done."</param>
    public void Done(string? path = null, string? said = null)
    {
        Counts.Forget(caller.User);
        Notes.Leave(DoneMark, path ?? Path, said is { Length: <= PageNotes.LengthMax } ? said : Words["Done."]);
        GoTo(path ?? With("", null));
    }

    /// <summary>What the form before this page has done; null if there was none.</summary>
    public string? Said { get; private set; }

    public PageNotes Notes => new(http, gate.Get<AccountKeys>(), gate.Node.Settings.Clock, $"{_browser} {caller.User}");

    /// <summary>Makes a new session this browser's, and goes to where the person wanted to be.</summary>
    public void Enter(SignedInView session)
    {
        Keep(session);
        GoTo(Wanted);
    }

    /// <summary>The first session of an admin or operator is not renewed until they have an authenticator.</summary>
    public async Task EnterNewAsync(SignedInView session)
    {
        Keep(session);
        GoTo("");
        if (!UserLifecycle.NeedsSecondFactor(session.User.Type)
            || !SessionToken.TryParse(session.AccessToken, out var token))
            return;
        caller = Caller.Of(new(session.User.Id, session.User.Tenant, session.User.Type), token.Session.Key);
        await Access.SecondFactor.BeginAsync(this, present: null);
    }

    public void Keep(SignedInView session) => browsers.Keep(http, session.AccessToken, session.RefreshToken);

    public void Leave()
    {
        browsers.ForgetBoth(http);
        GoTo("sign-in");
    }

    /// <summary>The page from which somebody was sent to sign in.</summary>
    public string Wanted => SessionEndpoint.OwnPlace(Asked("to"));

    private Task BecomeOperatorAsync()
    {
        (caller, Organization) = (caller with { Role = Role.NodeOperator, Tenant = MembershipRules.Node }, null);
        return gate.Node.Gossip?.CatchUpAsync() ?? Task.CompletedTask;
    }

    /// <summary>Adds what was typed into <see cref="Parts.SoleFields"/>.</summary>
    private Command<T> WithApproval<T>(Command<T> command) =>
        command is ApprovingCommand<T> approving && Form?.Has("approval.reason") == true
            ? approving with { Approval = new(Form["password"], Form.Text("approval.reason")) }
            : command;

    private Task<T> InTimeAsync<T>(Task<T> answer) => answer.WaitAsync(gate.Get<HttpSettings>().AnswerWithin, Stop);

    private const string DoneMark = "done";
}
