using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Erasures;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>Who may guarantee, and what a guarantee stops. The node sends no text messages.</summary>
public sealed class GuaranteeTests : IAsyncLifetime
{
    private readonly TestFolder _folder = new();
    private PortalNode _node = null!;
    private Lender _lender = null!;
    private Member _halima = null!, _amina = null!;

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(
            usual => usual.With(new OlderOrganizations()) with { DataFolder = _folder.Path }, clock: new TestClock());
        _lender = await (await FoundAsync(_node.Api.Gate, hasProject: false)).WithGuaranteesAsync();
        _halima = await _lender.BorrowerAsync();
        _amina = await _lender.BorrowerAsync("Amina Yusuf");
    }

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task The_borrower_learns_nothing_about_a_number_until_its_owner_signs()
    {
        var loan = await _lender.DraftAsync(_halima);
        var name = new NameGuarantor(loan, $"+254799999{_amina.Phone[^3..]}", Kes("3000"));
        var stranger = (await _lender.DoAsync(name, _halima.Caller)).Guarantees[0];
        await _lender.DoAsync(new WithdrawGuarantee(loan, 1), _halima.Caller);
        var member = (await _lender.DoAsync(name with { Phone = _amina.Phone }, _halima.Caller)).Guarantees[1];
        Assert.Equal(stranger with { Number = 2 }, member);

        await _lender.DoAsync(await _lender.SignatureAsync(loan, 2, _amina), _amina.Caller);
        var named = (await _lender.AskAsync(new GetLoanSecurity(loan), _halima.Caller))!.Guarantees;
        Assert.Equal("Amina Yusuf", named[1].Guarantor!.Name);
    }

    [Fact]
    public async Task Only_the_guarantor_signs_and_the_paper_names_nobody()
    {
        var loan = await _lender.DraftAsync(_halima);
        var sign = await _lender.SignatureAsync(loan, await _lender.NameAsync(loan, _amina), _amina);
        Assert.Equal(Codes.Forbidden, (await _lender.RefusalAsync(sign)).Code);
        Assert.Equal(Codes.Forbidden, (await _lender.RefusalAsync(sign, _halima.Caller)).Code);
        Assert.Equal(Codes.NotFound, (await _lender.RefusalAsync(sign, (await _lender.BorrowerAsync()).Caller)).Code);
        Assert.Equal(Codes.PinInvalid, (await _lender.RefusalAsync(sign with { Pin = "7351" }, _amina.Caller)).Code);
        await _lender.DoAsync(sign, _amina.Caller);

        var paper = (await _lender.AskAsync(new GetGuaranteePaper(loan, 1)))!;
        var text = TextOf(paper);
        Assert.Equal((sign.ContractHash, 2), (paper.Hash, paper.Signatures.Length));
        Assert.Contains("never pay more than 3,000.00 KES", text);
        Assert.DoesNotMatch("Amina|Halima", text);
        Assert.Contains("Your guarantors see your name", TextOf((await _lender.AskAsync(new GetLoanAgreement(loan)))!));
        Assert.Null(await _lender.AskAsync(new GetLoan(loan), _amina.Caller));
    }

    [Fact]
    public async Task Nobody_signs_within_a_day_of_a_PIN_reset()
    {
        var loan = await _lender.DraftAsync(_halima);
        var sign = await _lender.SignatureAsync(loan, await _lender.NameAsync(loan, _amina), _amina);
        var reset = await _lender.DoAsync(new ResetPIN(_amina.Phone));
        await _lender.DoAsync(new SetPIN(_amina.Phone, reset.Otp!, "7351"), Caller.Public);
        Assert.Contains("for a day", (await _lender.RefusalAsync(sign with { Pin = "7351" }, _amina.Caller)).Message);
    }

    [Fact]
    public async Task Nobody_guarantees_their_own_loan_under_any_account_or_one_loan_twice()
    {
        var loan = await _lender.DraftAsync(_halima);
        Assert.Equal("phone", (await _lender.RefusalAsync(new NameGuarantor(loan, _halima.Phone, Kes("1")))).Field);
        await _lender.GuaranteeAsync(loan, _amina);
        Assert.Equal(Codes.Duplicate, await RefusedAsync(loan, _amina));

        var second = await _lender.BorrowerAsync("H. Njeri");
        foreach (var account in (Member[])[_halima, second])
            await _lender.Gate.Get<Identities>().NoteAsync(account.Id, ["0123456789abcdef"]);
        Assert.Equal(Codes.NotEligible, await RefusedAsync(loan, second));
    }

    [Fact]
    public async Task A_guarantor_who_is_named_under_two_accounts_signs_only_once()
    {
        var loan = await _lender.DraftAsync(_halima);
        var second = await _lender.BorrowerAsync("A. Yusuf");
        foreach (var account in (Member[])[_amina, second])
            await _lender.Gate.Get<Identities>().NoteAsync(account.Id, ["fedcba9876543210"]);
        await _lender.GuaranteeAsync(loan, _amina);
        var sign = await _lender.SignatureAsync(loan, await _lender.NameAsync(loan, second), second);

        var refusal = await _lender.RefusalAsync(sign, second.Caller);

        Assert.Equal(Codes.Duplicate, refusal.Code);
        Assert.Contains("already signed a guarantee for this loan", refusal.Message);
    }

    [Fact]
    public async Task A_limit_counts_all_her_guarantees_and_only_two_admins_raise_the_default()
    {
        await _lender.ChooseAsync(ApprovalPolicy.Strict);
        await _lender.DoAsync(new SetGuaranteeLimit(Kes("5000")));
        await _lender.GuaranteedAsync(_halima, _amina);
        var loan = await _lender.DraftAsync(await _lender.BorrowerAsync());
        Assert.Equal(Codes.LimitExceeded, await RefusedAsync(loan, _amina));

        Assert.Equal(Kes("5000"), (await _lender.DoAsync(new SetGuaranteeLimit(Kes("5999")))).Amount);
        var proposal = Assert.Single((await _lender.AskAsync(new ListProposals())).Edges).Node;
        await _lender.DoAsync(new ConfirmProposal(proposal.Id), _lender.SecondAdmin);
        Assert.Equal(Kes("2999"), (await _lender.AskAsync(new GetGuaranteeLimit(), _amina.Caller)).Free);

        await _lender.DoAsync(new SetGuaranteeLimit(Kes("6000"), _amina.Id));
        var signed = await _lender.DoAsync(await _lender.SignatureAsync(loan, 1, _amina), _amina.Caller);
        Assert.Equal(GuaranteeStatus.Signed, signed.Status);
    }

    [Fact]
    public async Task Mutual_guarantees_are_allowed_and_marked_for_the_committee()
    {
        var first = await _lender.DraftAsync(_halima);
        await _lender.GuaranteeAsync(first, _amina);
        Assert.False((await _lender.AskAsync(new GetLoanSecurity(first)))!.Guarantees[0].IsMutual);
        await _lender.GuaranteeAsync(await _lender.DraftAsync(_amina), _halima);
        var auditor = await CommitteeDesk.VoterAsync(_lender, "Beth Wairimu");
        Assert.True((await _lender.AskAsync(new GetLoanSecurity(first), auditor))!.Guarantees[0].IsMutual);
    }

    [Fact]
    public async Task Nobody_votes_on_a_loan_that_she_guarantees_and_her_earlier_vote_lapses()
    {
        var voter = await CommitteeDesk.VoterAsync(_lender, "Mama Amina");
        var other = await CommitteeDesk.VoterAsync(_lender, "Beth Wairimu");
        await _lender.DoAsync(
            new SetCreditCommittee(
                new([new(Kes("1000"), 2)], [new(voter.User, _amina.Id), CommitteeDesk.SeatOf(other)])));
        var loan = await _lender.DraftAsync(_halima);
        await _lender.DoAsync(new ApproveLoan(loan), voter);
        await _lender.GuaranteeAsync(loan, _amina);
        Assert.Contains("a guarantor of this", (await _lender.RefusalAsync(new ApproveLoan(loan), voter)).Message);
        Assert.Equal(LoanStatus.Draft, (await _lender.DoAsync(new ApproveLoan(loan), other)).Status);
    }

    [Fact]
    public async Task A_borrower_in_default_and_a_guarantor_who_does_not_pay_begin_nothing_new()
    {
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        await _lender.DemandAsync(loan, _node);
        await _node.PassAsync(29);
        await _lender.DoAsync(new CancelLoan(await _lender.DraftAsync(_amina), "Only asking"));
        await _node.PassAsync(1);
        Assert.Contains("has not paid a demand", await DeclinedAsync(_amina));

        await _node.PassAsync(30);
        var other = await _lender.DraftAsync(await _lender.BorrowerAsync());
        Assert.Equal(Codes.NotEligible, await RefusedAsync(other, _amina));
        Assert.Equal(Codes.NotEligible, await RefusedAsync(other, _halima));
        await _lender.DoAsync(new AddRepayment(loan, Kes("2060"), PaymentRail.Bank, "AMINA1", Guarantee: 1));
        await _lender.DoAsync(await _lender.SignatureAsync(other, 1, _amina), _amina.Caller);
    }

    [Fact]
    public async Task A_borrower_gets_no_loan_and_nobody_is_erased_until_the_claim_ends()
    {
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        Assert.Contains("is still open", (await _lender.RefusalAsync(new EraseRecord(), _amina.Caller)).Message);
        await _lender.DemandAsync(loan, _node);
        await _lender.DoAsync(new AddRepayment(loan, Kes("2060"), PaymentRail.Bank, "AMINA1", Guarantee: 1));
        await _lender.PayOffAsync(loan);
        Assert.Contains("has not paid back a guarantor", await DeclinedAsync(_halima));
        Assert.Contains("guarantee is still open", (await _lender.RefusalAsync(new EraseUser(_halima.Id))).Message);

        await _lender.DoAsync(new EndGuaranteeClaim(loan, 1, Kes("2060"), Pin), _amina.Caller);
        Assert.Contains("30 days", (await _lender.RefusalAsync(new EraseUser(_amina.Id))).Message);
        await _node.PassAsync(31);
        await _lender.DoAsync(new EraseUser(_amina.Id));
        Assert.Null((await _lender.AskAsync(new GetLoanSecurity(loan)))!.Guarantees[0].Guarantor);
        await _lender.DoAsync(new WithdrawErasure(_halima.Id));
        await _lender.DraftAsync(_halima);
    }

    [Fact]
    public async Task A_guarantor_who_waits_for_erasure_signs_nothing_new()
    {
        await _lender.GuaranteedAsync(_halima, _amina);
        var other = await _lender.DraftAsync(await _lender.BorrowerAsync());
        await _lender.DoAsync(new NameGuarantor(other, _amina.Phone, Kes("1000")));
        var paper = await _lender.AskAsync(new GetGuaranteePaper(other, Number: 1), _amina.Caller);
        await _lender.RefusalAsync(new EraseUser(_amina.Id));

        var refusal = await _lender.RefusalAsync(new SignGuarantee(other, Number: 1, paper!.Hash, Pin), _amina.Caller);

        Assert.Contains("eras", refusal.Message);
    }

    [Fact]
    public async Task No_book_and_no_event_of_the_loan_identifies_a_guarantor()
    {
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        await _lender.DemandAsync(loan, _node);
        var cash = await _lender.DoAsync(new RequestPaymentCode(loan, Kes("2060"), Guarantee: 1));
        await _lender.DoAsync(new ConfirmRepayment(cash.Key, await _lender.WaitingCodeAsync(_amina)));
        await _node.PassAsync(40);
        var books = _node.Node.BooksOf(_lender.Tenant);
        await books.WholeAsync();

        var rows = Actors.Books.AllBooks.Kinds.SelectMany(kind => books.Read(kind.Name).Rows(""))
            .Select(row => $"{row.Key} {row.Value}").ToList();
        var events = _node.Node.Journal.Read(_lender.Tenant, 0, 10_000)
            .Where(stored => stored.Entity.Kind is EntityKinds.Loans or EntityKinds.Payments)
            .Select(stored => JsonSerializer.Serialize<object>(stored.Event, WireTypes.JsonOptions()));
        Assert.Contains(rows, row => row.Contains(loan.Value, StringComparison.Ordinal));
        Assert.DoesNotMatch($"Amina|{_amina.Id}|{_amina.Phone[1..]}", string.Concat(rows.Concat(events)));
        var box = (await _lender.Gate.Get<Guarantors>().OfAsync(_lender.Tenant, loan))!.Guarantees[0].Guarantor!;
        Assert.DoesNotContain(box, string.Concat(rows));
    }

    [Fact, Slow]
    public async Task An_organization_moves_during_a_demand()
    {
        await _lender.DoAsync(new SetGuaranteeLimit(Kes("4000"), _amina.Id));
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        await _lender.DemandAsync(loan, _node);
        using var next = new TestFolder();
        TestMove.Run(new(_folder.Path), _lender.Tenant, new(next.Path), _node.Clock);

        await using var moved = await PortalNode.StartAsync(
            usual => usual with { DataFolder = next.Path }, clock: _node.Clock);
        var lender = new Lender(moved.Api.Gate, _lender.Tenant);
        var given = Assert.Single(await lender.AskAsync(new ListGuarantees(), _amina.Caller));
        Assert.Equal(("Halima Njeri", Kes("2060")), (given.BorrowerName, given.Figures.Due));
        Assert.Equal(Kes("4000"), (await lender.AskAsync(new GetGuaranteeLimit(_amina.Id))).Amount);
        Assert.NotNull(await lender.AskAsync(new GetGuaranteePaper(loan, 1), _amina.Caller));
        var cash = await lender.DoAsync(new RequestPaymentCode(loan, Kes("2060"), Guarantee: 1));
        await lender.DoAsync(new ConfirmRepayment(cash.Key, await lender.WaitingCodeAsync(_amina)));
        Assert.Equal(Kes("2060"), (await lender.FiguresAsync(loan)).Claim);
    }

    private static string TextOf(DocumentView paper) =>
        DocumentSamples.TextOf(new(paper.Title, Convert.FromBase64String(paper.Content)));

    private async Task<string> RefusedAsync(LoanKey loan, Member guarantor) =>
        (await Assert.ThrowsAsync<RefusedError>(() => _lender.GuaranteeAsync(loan, guarantor))).Refusal.Code;

    private async Task<string> DeclinedAsync(Member member) =>
        string.Concat((await Assert.ThrowsAsync<RefusedError>(() => _lender.DraftAsync(member))).Refusal.Reasons);
}
