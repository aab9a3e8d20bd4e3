using System.Collections.Immutable;
using System.Text.Json;
using Growr.Actors.Accounting;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Registers;
using Growr.Features.Sheets;

namespace Growr.Features.Exports;

/// <summary>The spreadsheets that have no period, and show how things stand today.</summary>
internal sealed class RegisterTables(Call call, ListReader lists, LedgerView view)
{
    public static readonly ImmutableArray<string> Names = ["members", "guarantees", "collateral", "held"];

    private readonly ExportNames _names = ExportNames.Of(call, lists);
    private readonly OfficeColumns _office = new(call.Organization);

    /// <summary>A table of the caller's organization, by one of <see cref="Names"/>.</summary>
    /// <exception cref="RefusedError">FORBIDDEN: the members, for a key that may not read people.</exception>
    public static async Task<ExportTable> ReadAsync(Call call, string name, LedgerView view = default)
    {
        var tables = new RegisterTables(call, await call.Node.ListsAsync(call.Tenant), view);
        var table = name switch
        {
            "members" when !call.Caller.KnowsPeople =>
                throw new RefusedError(Codes.Forbidden, "The list of members needs the right to read people."),
            "members" => await tables.MembersAsync(),
            "guarantees" => await tables.GuaranteesAsync(),
            "collateral" => tables.Collateral(),
            _ => await tables.HeldAsync(),
        };
        return table.Without(OfficeColumns.Unused(Months.ColumnsOf(call.Organization)));
    }

    /// <summary>Its headings are those of the import.</summary>
    private async Task<ExportTable> MembersAsync()
    {
        var people = await call.Get<People>().AccountsAsync(call.Tenant).ToDictionaryAsync(user => user.Id);
        var limits = await call.Get<GuaranteeLimits>().OwnAsync(call.Tenant);
        var groups = (await call.Get<Groups>().ReadAsync(call.Tenant, id: null, agent: null))
            .SelectMany(group => group.MemberIds, (group, member) => (member, group.Name)).ToDictionary();
        return new(
            "Members",
            [
                "Member number", "Name", "Phone", "Card", "Email", "Member since", "Group", "Agent", "Status",
                "Limit on guarantees", OfficeColumns.Branch,
            ],
            from member in people.Values
            where member is { Type: UserType.Borrower, Status: not (UserStatus.Erased or UserStatus.Left) }
                && view.Shows(member.Branch)
            orderby member.Name, member.Id.Value
            select (IReadOnlyList<object?>)
                [
                    ShortNumber.Of(member),
                    member.Name,
                    member.Phone,
                    member.CardNumber,
                    member.Membership?.Email,
                    member.Membership?.Since,
                    groups.GetValueOrDefault(member.Id),
                    member.AgentId is { } agent ? people.GetValueOrDefault(agent)?.Name : null,
                    CodeOf(member.Status),
                    limits.TryGetValue(member.Id, out var limit) ? Named(limit) : null,
                    _office.BranchOf(member.Branch),
                ]);

        // The import takes a bare number to be in the organization's currency.
        object Named(Money limit) => limit.Currency == call.Organization.Currency ? limit : $"{limit}";
    }

    private async Task<ExportTable> GuaranteesAsync()
    {
        var all = await call.Get<Guarantors>().AllAsync(call.Tenant)
            .Where(one => one.Given.Guarantee.Status != GuaranteeStatus.Withdrawn)
            .OrderBy(one => one.Given.Loan.Key.Value, StringComparer.Ordinal)
            .ThenBy(one => one.Given.Guarantee.Number).ToListAsync();
        var people = await call.Get<People>().FindAsync(
            call.Tenant, call.Caller.KnowsPeople ? all.Select(one => one.Guarantor) : []);
        return new(
            "Guarantees",
            [
                .. ExportNames.NumberColumns, "Borrower", "Guarantee", "Member number of the guarantor", "Guarantor",
                "Status", "Amount", "Exposure", "Due", "Paid", "Claim", "Currency", "Loan", OfficeColumns.Branch,
            ],
            from one in _names.AlongAsync(all.ToAsyncEnumerable(), one => one.Given.Loan.Key)
            let loan = one.Given.Loan.Key
            let branch = _names.LoanOf(loan).Branch
            where view.Shows(branch)
            let guarantee = one.Given.Guarantee
            let guarantor = people.GetValueOrDefault(one.Guarantor)
            select (IReadOnlyList<object?>)
                [
                    .. _names.NumbersOf(loan),
                    _names.BorrowerOf(loan)?.Name,
                    guarantee.Number,
                    guarantor?.ShownNumber,
                    guarantor?.Name,
                    CodeOf(guarantee.Status),
                    guarantee.Figures.Amount,
                    guarantee.Figures.Exposure,
                    guarantee.Figures.Due,
                    guarantee.Figures.Paid,
                    guarantee.Figures.Claim,
                    guarantee.Figures.Amount.Currency.Code,
                    loan.Value,
                    _office.BranchOf(branch),
                ]);
    }

    private ExportTable Collateral() => new(
        "Collateral",
        [
            .. ExportNames.NumberColumns, "Borrower", "Item", "Kind", "Identifier", "Status", "Value", "Valued on",
            "Proceeds", "Currency", "Loan", OfficeColumns.Branch,
        ],
        from one in _names.AlongAsync(ItemsAsync(), one => one.Loan)
        select (IReadOnlyList<object?>)
            [
                .. _names.NumbersOf(one.Loan),
                _names.BorrowerOf(one.Loan)?.Name,
                one.Item.Number,
                CodeOf(one.Item.Kind),
                call.Caller.KnowsPeople ? one.Identifier : null,
                CodeOf(one.Item.Status),
                one.Item.Value,
                one.Item.ValuedOn,
                one.Item.Proceeds,
                one.Item.Value.Currency.Code,
                one.Loan.Value,
                _office.BranchOf(_names.LoanOf(one.Loan).Branch),
            ]);

    /// <summary>With the rests of transfers, so that it adds up to the account of held money.</summary>
    private async Task<ExportTable> HeldAsync()
    {
        var book = await CashBook.OfAsync(call.Node, call.FloatOf(null));
        var held = HeldMoney.In(book).OrderBy(one => one.Entry.Facts.On).ToList();
        var members = await call.Get<People>().FindAsync(
            call.Tenant, call.Caller.KnowsPeople ? held.Select(one => one.Entry.Facts.MemberId).OfType<ActorId>() : []);
        var entries =
            from one in held
            let facts = one.Entry.Facts
            where view.Shows(facts.Branch)
            let member = facts.MemberId is { } id ? members.GetValueOrDefault(id) : null
            select (IReadOnlyList<object?>)
                [
                    member?.ShownNumber, member?.Name, facts.On, facts.Reference, CodeOf(facts.Account),
                    CodeOf(facts.HeldFor!.Value), facts.Amount, one.Rest, one.Rest.Currency.Code,
                    _office.BranchOf(facts.Branch),
                    OfficeColumns.BankAccountOf(facts.BankAccount, facts.Account == PaymentRail.Bank),
                ];
        var rests =
            from transfer in await call.Get<UndividedTransfers>().OfAsync(call.Tenant)
            where transfer.IsIncoming && view.Shows(OfficeLists.HeadOffice)
            select (IReadOnlyList<object?>)
                [
                    null, null, transfer.On, transfer.Proof, CodeOf(transfer.Rail), "UNDIVIDED", transfer.Total,
                    transfer.Rest, transfer.Rest.Currency.Code, _office.BranchOf(OfficeLists.HeadOffice),
                    OfficeColumns.BankAccountOf(transfer.BankAccount, transfer.Rail == PaymentRail.Bank),
                ];
        return new(
            "Held",
            [
                "Member number", "Member", "Value date", "Reference", "Account", "Reason", "Amount", "Still held",
                "Currency", OfficeColumns.Branch, OfficeColumns.BankAccount,
            ],
            entries.Concat(rests));
    }

    private async IAsyncEnumerable<(LoanKey Loan, CollateralItem Item, string? Identifier)> ItemsAsync()
    {
        foreach (var some in lists.Loans(new() { Branch = view.Branch }).Chunk(ExportNames.PartMax))
            foreach (var loan in await _names.ViewsAsync(some))
                foreach (var (item, identifier) in await CollateralShown.OpenAsync(call, loan))
                    yield return (loan.Key, item, identifier);
    }

    public static string CodeOf(Enum value) => JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{value}");
}
