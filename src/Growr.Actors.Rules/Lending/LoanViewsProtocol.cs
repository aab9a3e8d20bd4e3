using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Lending;

/// <summary>
/// A loan. `interestAmount`, `commitmentAmount` and `schedule` are empty until the approval, and estimates until the
/// payout.
/// </summary>
public sealed record LoanView : IWire
{
    /// <summary>Key of the loan. Only the organization and the borrower know it.</summary>
    public required LoanKey Key { get; init; }

    /// <summary>The loan's reference for investors and in public books. It does not lead to the borrower.</summary>
    public required string LoanRef { get; init; }

    /// <summary>Key of the project.</summary>
    public required ProjectKey ProjectKey { get; init; }

    /// <summary>ID of the organization that lends.</summary>
    public required TenantId OrganizationId { get; init; }

    /// <summary>The borrower's did:key in this project. It is used nowhere else.</summary>
    public required string UserDid { get; init; }

    /// <summary>DID of the organization that checked whether the borrower meets the criteria.</summary>
    public required string VerifierDid { get; init; }

    /// <summary>Status of the loan.</summary>
    public required LoanStatus Status { get; init; }

    /// <summary>True if the loan is CANCELLED because the office has declined the application.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsDeclined { get; init; }

    /// <summary>
    /// The terms that the borrower agreed to at first. Those of a later plan are in `planTerms`.
    /// </summary>
    public required LoanTerms Terms { get; init; }

    /// <summary>The terms of the newest plan; null while the loan has its first plan.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LoanTerms? PlanTerms { get; init; }

    /// <summary>
    /// How the due dates of the current plan were chosen; null if they simply follow one period after another.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DueDates? DueDates { get; init; }

    /// <summary>What was owed when the loan was imported; null for loans that began on this node.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LoanOpening? Opening { get; init; }

    /// <summary>
    /// Number of the loan before it was imported; null for loans that began on this node, and once the borrower's
    /// record has been erased.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Reference { get; init; }

    /// <summary>Amount of the loan.</summary>
    public required Money ContractAmount { get; init; }

    /// <summary>Number of instalment periods that the borrower agreed to at first.</summary>
    public required int Duration { get; init; }

    /// <summary>What the borrower applied for, if the office offers something else; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LoanSize? Asked { get; init; }

    /// <summary>The last day on which a DRAFT can be approved; null if that must happen within 24 hours.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? DecideUntil { get; init; }

    /// <summary>Fee for paying out the loan.</summary>
    public required Money DisbursementFee { get; init; }

    /// <summary>The tax and insurance that are deducted at the payout; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<ChargeLine>? Charges { get; init; }

    /// <summary>The insurance that became the borrower's credit at an early settlement; null if none did.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? PremiumRefund { get; init; }

    /// <summary>What the borrower receives, together with what a top-up keeps back (see `topUp`).</summary>
    public required Money PayoutAmount { get; init; }

    /// <summary>How and to whom the loan is paid out.</summary>
    public required PayoutTo PayoutTo { get; init; }

    /// <summary>The business date of the application.</summary>
    public required DateOnly AppliedOn { get; init; }

    /// <summary>Day of the payout; null before it.</summary>
    public DateOnly? StartDate { get; init; }

    /// <summary>Due date of the last instalment; null before the payout.</summary>
    public DateOnly? EndDate { get; init; }

    /// <summary>
    /// While the loan waits for its payout: the day of payout for which `interestAmount`, `commitmentAmount` and
    /// `schedule` were computed. Null at other times.
    /// </summary>
    public DateOnly? PlannedOn { get; init; }

    /// <summary>All interest of the plan; null before the approval.</summary>
    public Money? InterestAmount { get; init; }

    /// <summary>Principal, interest and fees of the plan, without penalties; null before the approval.</summary>
    public Money? CommitmentAmount { get; init; }

    /// <summary>Principal, interest, fees and penalties that were repaid so far.</summary>
    public required Money RepaidAmount { get; init; }

    /// <summary>Everything that is still owed, due or not.</summary>
    public required Money OutstandingAmount { get; init; }

    /// <summary>
    /// What must be paid by today: everything unpaid of the instalments that are due, with penalties, their part of a
    /// risk deposit, and refunds that are owed again. Null unless the loan is DISBURSED or DEFAULTED.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? AmountDue { get; init; }

    /// <summary>The oldest instalment that is not fully paid; null unless the loan is DISBURSED or DEFAULTED.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DueInstalment? NextDue { get; init; }

    /// <summary>Principal that is still owed, without interest that is still to be capitalised.</summary>
    public required Money OutstandingPrincipal { get; init; }

    /// <summary>Everything that was charged for late payments, paid or not.</summary>
    public required Money Penalties { get; init; }

    /// <summary>
    /// What was paid too much, and `premiumRefund`. It goes back with `addReturn`: first to guarantors, up to
    /// `guarantorClaims`, and the rest to the borrower.
    /// </summary>
    public required Money CreditBalance { get; init; }

    /// <summary>What guarantors have paid for the borrower and not got back; null for nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? GuarantorClaims { get; init; }

    /// <summary>The security that its project asked for at the application; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RequiredSecurity? Security { get; init; }

    /// <summary>Number of its borrower's branch; 0 for the head office.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public int Branch { get; init; }

    /// <summary>Number of the purpose that the borrower has named; null for none. It decides nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Purpose { get; init; }

    /// <summary>What the borrower has pledged for it; null for nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<CollateralItem>? Collateral { get; init; }

    /// <summary>What was repaid after the loan was written off.</summary>
    public required Money RecoveredAfterWriteOff { get; init; }

    /// <summary>Principal that was written off or waived, also what has come back since; null if none was.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? WrittenOffPrincipal { get; init; }

    /// <summary>Penalties and interest that admins have waived; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? Waived { get; init; }

    /// <summary>The waivers that were not undone, oldest first; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<LoanWaiver>? Waivers { get; init; }

    /// <summary>What was taken off the debt because the agreement does not allow it; null if nothing was.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? Lowered { get; init; }

    /// <summary>
    /// Cash-back that the borrower has earned by paying every instalment on time; zero until the loan is repaid.
    /// </summary>
    public required Money CashBack { get; init; }

    /// <summary>Cash-back that was earned and not paid yet.</summary>
    public required Money CashBackDue { get; init; }

    /// <summary>Deposit that is held for the borrower, in a project with `debtSharing` COMMUNITY.</summary>
    public required Money RiskDeposit { get; init; }

    /// <summary>The instalments; empty before the approval.</summary>
    public ImmutableArray<ScheduleLine> Schedule { get; init; } = [];

    /// <summary>Number of the current plan: 1 for the first, one more for each new plan.</summary>
    public required int ScheduleVersion { get; init; }

    /// <summary>Version of the project's criteria that the borrower met; 0 for imported loans.</summary>
    public required int CriteriaVersion { get; init; }

    /// <summary>
    /// Checks that could not be made, because the status of a credential could not be fetched. An admin who approves
    /// the loan accepts this.
    /// </summary>
    public ImmutableArray<FailedCheck> Unproven { get; init; } = [];

    /// <summary>SHA-256 of the signed verification result, in lower-case hex; empty for imported loans.</summary>
    public required string VerificationResultHash { get; init; }

    /// <summary>ID of the verification result, to send with `explain`; null for older and imported loans.</summary>
    public string? ResultId { get; init; }

    /// <summary>
    /// ID of the admin who approved the loan; null before the approval, and if the project approves loans
    /// automatically.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ActorId? ApprovedBy { get; init; }

    /// <summary>
    /// Version of the text of the loan agreement; null for loans that were applied for before version 4.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? AgreementVersion { get; init; }

    /// <summary>Language of the agreement and of new plans, such as fr; null for English.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? AgreementLanguage { get; init; }

    /// <summary>The optional clauses of the agreement; null before version 7, which means none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public AgreementClauses? AgreementClauses { get; init; }

    /// <summary>The borrower's signature; null before it.</summary>
    public LoanSignature? Signature { get; init; }

    /// <summary>The payout; null before it.</summary>
    public LoanPayout? Disbursement { get; init; }

    /// <summary>
    /// The payout that was reversed with `enteredWrongly`, until it is entered again; otherwise null. Such a loan does
    /// not expire.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LoanPayout? MisenteredPayout { get; init; }

    /// <summary>True if the borrower has applied for it to settle a running loan out of its payout.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsTopUp { get; init; }

    /// <summary>The loan that it settles; null unless it is a top-up with an agreement of version 9.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public EarlierLoan? Settles { get; init; }

    /// <summary>
    /// For the top-up of a late loan: the interest and charges of that loan that it has settled. Otherwise null.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? CapitalisedArrears { get; init; }

    /// <summary>Key of the payment that is bringing money to the borrower now; null if there is none.</summary>
    public PaymentKey? PayoutUnderWay { get; init; }

    /// <summary>All repayments, oldest first, also those that were taken back.</summary>
    public ImmutableArray<LoanPayment> Payments { get; init; } = [];

    /// <summary>
    /// Deliveries that the loan pays for, oldest first. Those that were not confirmed can disappear after a day.
    /// </summary>
    public ImmutableArray<LoanService> Services { get; init; } = [];

    /// <summary>Money that was paid back to the borrower, oldest first.</summary>
    public ImmutableArray<LoanReturn> Returns { get; init; } = [];

    /// <summary>How many days late the oldest unpaid instalment is; 0 if none is late.</summary>
    public required int DaysPastDue { get; init; }

    /// <summary>The days past due, in the groups that reports use.</summary>
    public required ArrearsBucket Bucket { get; init; }

    /// <summary>
    /// Day on which the loan last went into default, even if it has recovered since; null if it never did.
    /// </summary>
    public DateOnly? DefaultedOn { get; init; }

    /// <summary>Day on which the loan was written off; null if it was not.</summary>
    public DateOnly? WrittenOffOn { get; init; }

    /// <summary>How many new plans the loan has got.</summary>
    public required int RescheduledCount { get; init; }

    /// <summary>
    /// True after a new plan or a guarantor's payment, until three instalments in a row were paid on time and have
    /// fallen due. The loan counts as at risk until then.
    /// </summary>
    public required bool IsRescheduledNotCured { get; init; }

    /// <summary>A change that waits for a second admin; null if there is none. Only admins can see it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LoanProposal? Proposal { get; init; }

    /// <summary>A new plan that waits for the borrower's signature (`signNewPlan`); null if there is none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PlanOffer? PlanOffer { get; init; }

    /// <summary>The borrower's signature under the last new plan that needed one; null if there is none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LoanSignature? PlanSignature { get; init; }

    /// <summary>Version of the loan; it grows with each change.</summary>
    public required long Version { get; init; }

    /// <inheritdoc cref="LoanContract.Outlay"/>
    public Money Outlay() => PayoutAmount + (Charges ?? []).SumOf(PayoutAmount.Currency);

    /// <summary>The amount as the borrower knows it: an offer counts only once it is approved.</summary>
    public Money AmountWanted() => Status == LoanStatus.Draft ? Asked?.Amount ?? ContractAmount : ContractAmount;

    /// <summary>The part of the credit that is the borrower's.</summary>
    public Money OwnCredit() => CreditBalance - Money.Min(CreditBalance, Claims);

    /// <summary>What the borrower must still pay for the guarantors, after the loan itself.</summary>
    public Money OwedToGuarantors() => Claims - Money.Min(CreditBalance, Claims);

    private Money Claims => GuarantorClaims ?? Money.Zero(ContractAmount.Currency);

    public Money WaivedPrincipal() => (Waivers ?? []).Where(one => one.Charge == WaivedCharge.Principal)
        .Aggregate(Money.Zero(ContractAmount.Currency), (sum, one) => sum + one.Applied);

    /// <summary>
    /// The instalments say whether a default has ended it. The status also depends on when mistakes were corrected.
    /// </summary>
    public Money PromisedCashBack() =>
        ScheduleVersion > 1 || Schedule.Any(line => line.DaysPastDue > Terms.DefaultAfterDays)
            ? Money.Zero(ContractAmount.Currency)
            : ContractAmount.Share(Terms.CashBackRate, RoundingMode.Down);
}

/// <summary>An instalment that is not fully paid.</summary>
/// <param name="N">Number of the instalment, from 1.</param>
/// <param name="On">The day by which it must be paid; in the past if it is late.</param>
/// <param name="Amount">What is unpaid of it, with its penalties.</param>
public sealed record DueInstalment(int N, DateOnly On, Money Amount);

/// <summary>How a loan went until now, as a credit history tells it.</summary>
/// <param name="Status">As it stands.</param>
/// <param name="IsOnTime">Repaid, every instalment by its day and the tolerance.</param>
/// <param name="HasDefaulted">Also when its arrears were paid later, or it was written off early.</param>
/// <param name="DaysPastDueMax">Of its latest instalment; days of a pause do not count.</param>
/// <param name="PrincipalRepaid">Of what was lent, without what a top-up has settled while it was late.</param>
/// <param name="RepaidOn">When it was repaid.</param>
public sealed record LoanOutcome(
    LoanStatus Status,
    bool IsOnTime,
    bool HasDefaulted,
    int DaysPastDueMax,
    Money PrincipalRepaid,
    DateOnly? RepaidOn
) : IWire;

/// <param name="Application">As it came in.</param>
/// <param name="Status">Of the loan; null while it is decided on, and when there is none.</param>
/// <param name="Declined">Why there is none.</param>
/// <param name="Version">How many events it has.</param>
public sealed record ApplicationView(
    LoanApplication Application,
    LoanStatus? Status,
    Refusal? Declined,
    long Version = 0
) : IWire
{
    /// <inheritdoc cref="Loan.OfferVersion"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public int OfferVersion { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public ImmutableArray<Ballot>? Ballots { get; init; }
}

/// <param name="LoanKey">The loan.</param>
/// <param name="ProjectKey">Its project.</param>
/// <param name="DisbursedOn">From then on payments count: the day of the payout, or of the import.</param>
/// <param name="On">The day asked about.</param>
/// <param name="Payoff">What settles the loan on it.</param>
public sealed record PayoffView(LoanKey LoanKey, ProjectKey ProjectKey, DateOnly DisbursedOn, DateOnly On, Money Payoff)
    : IWire
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsImported { get; init; }

    /// <inheritdoc cref="LoanView.OwedToGuarantors"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? OwedToGuarantors { get; init; }
}
