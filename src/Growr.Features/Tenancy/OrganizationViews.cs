using System.Collections.Immutable;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Tenancy;

/// <summary>An organization of this node: one that lends to its members, or a fund.</summary>
/// <param name="Id">ID of the organization.</param>
/// <param name="Name">Name, which no other organization of this node has.</param>
/// <param name="LegalName">Name in the organization's official papers.</param>
/// <param name="Kind">Kind of organization.</param>
/// <param name="Country">Country: two letters of ISO 3166-1, such as KE.</param>
/// <param name="TimeZone">Time zone by its IANA name, such as Africa/Nairobi. The business day ends there at
/// midnight.</param>
/// <param name="Locale">Language of the organization, such as en.</param>
/// <param name="Currency">Currency of its loans, such as KES.</param>
/// <param name="Status">Whether the organization can work, is suspended or has moved.</param>
/// <param name="StatusReason">Reason for the suspension; null if it is not suspended.</param>
/// <param name="BusinessDate">The day that schedules and payments count with; null until the first business day has
/// been opened.</param>
/// <param name="Did">The DID with which the organization issues, checks and signs.</param>
/// <param name="ProfileForm">What borrowers are asked about themselves; null if nothing.</param>
/// <param name="SupportUntil">Until when the operators of this node may see the organization's people; null if they may
/// not.</param>
/// <param name="Version">Version of the organization, to send as `expectedVersion` with `updateOrganization`.</param>
/// <param name="WorkingDays">Days off and holidays, for the due dates of new loans and new plans; null if every day is
/// a working day.</param>
/// <param name="HelpContact">Where borrowers and investors ask questions and complain; null if not given.</param>
/// <param name="IsSandbox">Whether the organization is a sandbox: it moves no real money, and its admins move its
/// business date.</param>
/// <param name="ApprovalPolicy">What a decision that needs approval takes.</param>
/// <param name="PolicyRequests">What waits for a second person, or for the end of a notice.</param>
/// <param name="YearlyRateMax">The highest effective yearly rate of a new loan; null if there is no cap.</param>
/// <param name="AgreementLanguages">The languages in which borrowers get their agreements, besides English.</param>
internal record OrganizationView(TenantId Id, string Name, string LegalName, OrganizationKind Kind, string Country, string TimeZone, string Locale, Currency Currency,
    OrganizationStatus Status, string? StatusReason, DateOnly? BusinessDate, string Did, ProfileForm? ProfileForm, DateTimeOffset? SupportUntil, long Version, WorkingDays? WorkingDays,
    string? HelpContact, bool IsSandbox, ApprovalPolicy ApprovalPolicy, ImmutableArray<PolicyRequest> PolicyRequests,
    RateE4? YearlyRateMax, ImmutableArray<string> AgreementLanguages)
    : IAuditedOrganization
{
    /// <summary>The cash above which an agent gets no new collection sheet; null while sheets are off.</summary>
    public Money? AgentCashMax { get; init; }

    /// <summary>
    /// Why the node has stopped it and what to do, in English. Only operators get it. `status` does not show a stop,
    /// and meanwhile `businessDate` can be null and `did` empty.
    /// </summary>
    public string? StopReason { get; init; }

    /// <summary>Whether it keeps members' files, and what it retains after an erasure; null if never set.</summary>
    public FileRules? FileRules { get; init; }

    /// <summary>Its bank accounts, by their numbers in the ledger. Empty while its only one, 1020, has no name.
    /// </summary>
    public ImmutableArray<NamedItem> BankAccounts { get; init; } = [];

    /// <summary>Its branches, the head office first. Empty if it has none.</summary>
    public ImmutableArray<NamedItem> Branches { get; init; } = [];

    /// <summary>The purposes that applications can name.</summary>
    public ImmutableArray<NamedItem> Purposes { get; init; } = [];

    /// <summary>Null unless its status is MOVED.</summary>
    public OrganizationMove? Move { get; init; }

    /// <summary>Whether it is a fund: it invests in projects of other nodes, and does not lend.</summary>
    public bool IsFund { get; init; }

    /// <summary>Its number in a register of companies; null if none was given.</summary>
    public string? RegistrationNumber { get; init; }

    /// <summary>What it publishes about itself; null until an admin has entered something.</summary>
    public PublicProfile? PublicProfile { get; init; }

    /// <summary>
    /// True if the upgrade to 2.0.0 has made it STRICT while it lacked two separate admins; see `chooseSolePolicy`.
    /// </summary>
    public bool MayChooseSole { get; init; }

    /// <summary>Whether larger loans need votes; see `creditCommittee`.</summary>
    public bool HasCommittee { get; init; }

    /// <summary>Whether it has come here from another host.</summary>
    internal bool HasMoved { get; init; }

    public static OrganizationView Of(Organization one, DateOnly? businessDate, string did) =>
        new(one.Id, one.Name, one.LegalName, one.Kind, one.Country, one.TimeZone, one.Locale, one.Currency, one.Status, one.StatusReason, businessDate, did, one.ProfileForm, one.SupportUntil, one.Version, one.WorkingDays,
            one.HelpContact, one.IsSandbox, one.ApprovalPolicy, one.PolicyRequests ?? [], one.YearlyRateMax,
            one.AgreementLanguages ?? [])
        {
            AgentCashMax = one.AgentCashMax,
            MayChooseSole = one.MayChooseSole,
            HasCommittee = one.Committee is not null,
            FileRules = one.FileRules,
            BankAccounts = one.BankAccounts ?? [],
            Branches = one.Branches ?? [],
            Purposes = one.Purposes ?? [],
            Move = one.Move,
            HasMoved = one.MovedAt is not null,
            IsFund = one.IsFund,
            RegistrationNumber = one.RegistrationNumber,
            PublicProfile = one.PublicProfile,
        };
}

/// <summary>A new organization, with the invitation of its first admin.</summary>
internal sealed record CreatedOrganization : OrganizationView
{
    public CreatedOrganization(OrganizationView made, Invited? admin) : base(made) => Admin = admin;

    /// <summary>The first admin; null if none was named.</summary>
    public Invited? Admin { get; }
}

/// <summary>Changes to an organization. What you leave out stays as it is.</summary>
internal sealed record OrganizationTexts
{
    /// <summary>Name, 1 to 120 characters. No other organization of this node has it.</summary>
    public string? Name { get; init; }

    /// <summary>Name in the organization's official papers, 1 to 120 characters.</summary>
    public string? LegalName { get; init; }

    /// <summary>Its number in a register of companies, up to 120 characters. Empty to remove it.</summary>
    public string? RegistrationNumber { get; init; }

    /// <summary>Kind of organization. It does not make a lender a fund, and that of a fund cannot change.</summary>
    public OrganizationKind? Kind { get; init; }

    /// <summary>Country: two letters of ISO 3166-1, such as KE.</summary>
    public string? Country { get; init; }

    /// <summary>Time zone by its IANA name, such as Africa/Nairobi.</summary>
    public string? TimeZone { get; init; }

    /// <summary>Language of the organization, such as en, fr, sw or es.</summary>
    public string? Locale { get; init; }

    /// <summary>What borrowers are asked about themselves. A form without fields asks nothing.</summary>
    public ProfileForm? ProfileForm { get; init; }

    /// <summary>
    /// Days off and holidays. They replace all previous ones, and can only postpone agreed due dates. A holiday of the
    /// last 7 days does so once it is approved: under STRICT a second admin sends the same calendar, or confirms it.
    /// </summary>
    public WorkingDays? WorkingDays { get; init; }

    /// <summary>Where borrowers and investors ask questions and complain, such as "Call 0711 000 002 or come to the office
    /// in Ahero"; at most 200 characters. Loan agreements and investor contracts contain it. Empty to remove
    /// it.</summary>
    public string? HelpContact { get; init; }

    /// <summary>
    /// What everybody can read about you, also on other nodes. It replaces the whole previous profile, so an empty one
    /// removes it.
    /// </summary>
    public PublicProfile? PublicProfile { get; init; }

    /// <summary>STRICT counts at once. SOLE waits under `policyRequests` for `confirmPolicyRequest`.</summary>
    public ApprovalPolicy? ApprovalPolicy { get; init; }

    /// <summary>
    /// The highest effective yearly rate, with fees, that your law allows; 0 removes the cap. Applications and dearer
    /// new plans above it get LIMIT_EXCEEDED.
    /// </summary>
    public RateE4? YearlyRateMax { get; init; }

    /// <summary>
    /// Turns collection sheets on, whose lines count without the borrowers' codes. An agent who holds more cash than
    /// this gets no new sheet. 0 turns sheets off.
    /// </summary>
    public Money? AgentCashMax { get; init; }

    /// <summary>
    /// Borrowers with one of these languages (fr, sw, es) get new agreements in it, and all others in English. The
    /// translations are model-made, so read `sampleAgreement` first.
    /// </summary>
    public ImmutableArray<string>? AgreementLanguages { get; init; }

    public OrganizationChange.Update With(CommandId command, long expectedVersion)
    {
        Check("changes", Name, LegalName, Country, TimeZone, Locale);
        if (ProfileForm is { } form && ProfileRules.FaultOf(form) is { } fault) throw new RefusedError(fault);
        if (WorkingDays?.Fault() is { } wrong)
            throw RefusedError.Invalid($"changes.workingDays.{wrong.Name}", wrong.Message);
        if (HelpContact is { } help && (help.Trim().Length > HelpContactLengthMax || help.Any(TypedText.IsControl)))
            throw RefusedError.Invalid("changes.helpContact", $"The contact for questions has {help.Trim().Length} characters or more "
                + $"than one line. Give at most {HelpContactLengthMax} on one line, such as \"Call 0711 000 002\".");
        if (YearlyRateMax < RateE4.Zero)
            throw RefusedError.Invalid("changes.yearlyRateMax", "The cap cannot be below zero. Give 0 to remove it.");
        return new OrganizationChange.Update
        {
            Command = command,
            ExpectedVersion = expectedVersion,
            Name = Name,
            LegalName = LegalName,
            RegistrationNumber = Number("changes", RegistrationNumber),
            Kind = Kind,
            Country = Country,
            TimeZone = TimeZone,
            Locale = Locale,
            ProfileForm = ProfileForm,
            WorkingDays = WorkingDays,
            YearlyRateMax = YearlyRateMax,
            AgentCashMax = AgentCashMax,
            HelpContact = HelpContact?.Trim(),
            AgreementLanguages = AgreementLanguages?.Distinct()
                .Select(code => GetSampleAgreement.Checked(code, "changes.agreementLanguages")).ToImmutableArray(),
        };
    }

    /// <exception cref="RefusedError">VALIDATION: one of them, where there is one, is none.</exception>
    public static void Check(string argument, string? name, string? legalName, string? country, string? timeZone, string? locale)
    {
        if (name is not null && !IsName(name) || legalName is not null && !IsName(legalName))
            throw RefusedError.Invalid($"{argument}.name",
                $"The name and the legal name need 1 to {NameLengthMax} characters each.");
        Input.Plain(name, $"{argument}.name");
        Input.Plain(legalName, $"{argument}.legalName");
        Input.Country(country, $"{argument}.country");
        if (timeZone is not null && !TimeZoneInfo.TryFindSystemTimeZoneById(timeZone, out _))
            throw RefusedError.Invalid($"{argument}.timeZone",
                $"{TypedText.Quoted(timeZone)} is not a known time zone. Write its IANA name, such as Africa/Nairobi.");
        if (locale is not null) NewMember.CheckedLocale(locale);
    }

    /// <exception cref="RefusedError">VALIDATION.</exception>
    public static string? Number(string argument, string? number)
    {
        Input.Plain(number, $"{argument}.registrationNumber");
        return number?.Trim() is { Length: > NameLengthMax }
            ? throw RefusedError.Invalid($"{argument}.registrationNumber",
                $"The registration number can have at most {NameLengthMax} characters.")
            : number?.Trim();
    }

    private static bool IsName(string name) => !string.IsNullOrWhiteSpace(name) && name.Length <= NameLengthMax;

    private const int NameLengthMax = 120;
    private const int HelpContactLengthMax = 200;
}
