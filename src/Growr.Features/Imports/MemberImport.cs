using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Guarantees;
using Growr.Features.MemberFiles;
using Growr.Features.Registers;
using Growr.Features.Sheets;
using Growr.Features.Tenancy;

namespace Growr.Features.Imports;

/// <summary>An organization brings its members from a list.</summary>
internal sealed class MemberImport(
    GrowrNode node, MemberImports memberImports, People people, Groups groups, FileStore files,
    GuaranteeLimits limits, Branches branches)
{
    // A row without a phone needs a member number if somebody else has the same name.

    public static readonly FileUse Use = new("importMembers", Access.To(Act.ManageUsers)) { IsChange = true };

    private static readonly ListForm WithFiles = LimitColumn.AddedTo(FileColumns.Form);
    private static readonly ListForm WithoutFiles = LimitColumn.AddedTo(MemberList.Form);

    private static readonly ListForm WithFilesAndBranches = BranchColumn.AddedTo(WithFiles);
    private static readonly ListForm WithBranches = BranchColumn.AddedTo(WithoutFiles);

    public static ListForm FormOf(bool keepsFiles, bool hasBranches) => hasBranches
        ? keepsFiles ? WithFilesAndBranches : WithBranches
        : keepsFiles ? WithFiles : WithoutFiles;

    /// <exception cref="RefusedError">FORBIDDEN for others than admins of an organization; VALIDATION: the list cannot
    /// be read, or not before the caller says more.</exception>
    public async Task<ImportAnswer> RunAsync(Caller caller, Scope scope, SentFile file, ImportForm form)
    {
        if (scope != Scope.UsersOfOwnOrganization || !node.Has(caller.Tenant))
            throw new RefusedError(
                new Refusal(Codes.Forbidden, "Only admins of an organization can bring its " + "members.")
            );
        if (form.Invites && !memberImports.CanInvite)
            throw RefusedError.Invalid(
                "invite",
                "This node sends no text messages. Leave invite out, and get the code of each member with "
                    + "resendInvitation when they want to sign in."
            );
        var organization = node.Organizations.First(one => one.Id == caller.Tenant);
        var today = DateOnly.FromDateTime(node.Settings.Clock.GetUtcNow().UtcDateTime);
        var list = await file.ReadListAsync(
            FormOf(organization.FileRules is { AreKept: true }, organization.BranchList().HasSeveral),
            form.Hints(organization.Currency, today, organization.TimeZone));
        if (form.IsAskedAbout(list))
            return ImportAnswer.Asking(list);
        var here = await people.AllAsync(caller.Tenant).Where(one => one.Type == UserType.Borrower).ToListAsync();
        var present = here.FindAll(one => one.Status is not (UserStatus.Erased or UserStatus.Left));
        var reader = new MemberList(
            organization.Country, present.ToLookup(one => one.Contact), new(form.Confirmed, organization.Currency));
        var erased = here.Where(one => one.Status == UserStatus.Erased);
        var roll = new Roll(
            present.ToLookup(one => MemberImports.Canonical(one.ShownNumber)),
            new(present.Select(one => one.Name), form.Confirmed),
            await memberImports.ErasedAsync(caller.Tenant),
            [.. erased.Select(one => MemberImports.Canonical(one.ShownNumber))]);
        var rows = Read(list, reader, form.WithoutPhone, roll);
        if (form.WithoutPhone)
            FindNamesakes(here.ToLookup(one => MemberImports.NameKey(one.Name)), rows);
        await ReadDetailsAsync(organization, today, rows, form);
        var isDone = !form.IsDryRun;
        var ownLimits = await limits.OwnAsync(caller.Tenant);
        if (form.IsDryRun || form.IsAllOrNothing)
        {
            await TakeAsync(caller, rows, form, ownLimits, isDryRun: true, file.Stop);
            isDone &= rows.TrueForAll(row => row.Shown!.Outcome != MemberOutcome.Refused);
        }
        if (isDone)
        {
            // What has begun to be stored is finished, also when its sender has gone.
            await TakeAsync(caller, rows, form, ownLimits, isDryRun: false, CancellationToken.None);
            await JoinBranchesAsync(caller, rows);
            await JoinGroupsAsync(caller.Tenant, rows);
        }
        return new ImportAnswer(
            isDone,
            list.Headings,
            ImportAnswer.Count(rows.ConvertAll(row => row.Shown!.Outcome)),
            rows.Select(row => row.Shown!)
        )
        {
            Sent = list.Columns,
            Notes = list.Notes,
        };
    }

    /// <summary>Everybody who can be taken by what the list says, and by the numbers of the members here.</summary>
    private static List<ReadRow> Read(ListFile list, MemberList members, bool withoutPhone, Roll roll)
    {
        var (phones, numbers) = (new Dictionary<string, int>(), new Dictionary<string, int>());
        var people = new HashSet<(string? Phone, string Name, string Number)>();
        return [.. list.Rows.Select(Read)];

        ReadRow Read(ListRow row)
        {
            var isBareName = row.IsNote && !row.IsSum && MemberList.NameOf(row).Length > 0;
            if (row.IsNote && !(isBareName && withoutPhone))
                return Ended(
                    MemberOutcome.Ignored,
                    ImportFault.Invalid(
                        "row",
                        row.Text,
                        "This line has " + "a single value, so it was taken for a note."
                    ),
                    isBareName
                );
            if (row.IsSum && row["phone"].Count(char.IsDigit) <= CountDigitsMax)
                return Ended(
                    MemberOutcome.Ignored, ImportFault.Invalid("row", row.Text, "This line was taken for a sum."));
            var (member, fault) = members.Read(row);
            if (member is null)
                return Ended(MemberOutcome.Refused, fault!);
            if (IsKnownByBareNumber(row, roll))
                member = member with { Membership = member.Membership with { Number = row.BareNumber("number") } };
            var number = member.Membership.Number is { } given ? MemberImports.Canonical(given) : "";
            var isAnother = people.Add((member.Phone?.Value, MemberImports.NameKey(member.Name), number));
            var known = roll.ByNumber[number].ToList() is [var only] ? only : null;
            // By its phone, a row can still find somebody who was invited again.
            if (known is null && (roll.ErasedShortNumbers.Contains(number)
                || (member.Phone is null && roll.Erased.HasNumber(member.Membership.Number))))
                return Ended(MemberOutcome.Refused, FaultOf(row, ErasedMembers.Refusal));
            member = member with { Names = roll.Names };
            if (known is { Number: null } && member.Phone is not null
                && !member.Forms.Any(form => form.Value == known.Contact))
                return Ended(MemberOutcome.Refused, new(Codes.Duplicate, "number", row["number"],
                    MemberImports.OtherPhone(row["number"], known.Contact)));
            // Growr's own number for somebody who has none finds the member, and is not stored.
            if (known is { Number: null })
                member = member with
                {
                    Membership = member.Membership with { Number = null },
                    Namesakes = new(known.Id, Exist: true),
                };
            // The first row with a phone number keeps it.
            var noPhone = member.Phone is not null
                ? Repeated("phone", member.Phone.Value, phones, "phone number", isAnother)
                : known is null ? Ended(MemberOutcome.Refused, members.NoPhone(row), hasNoPhone: true) : null;
            if (noPhone is not null && !(withoutPhone && noPhone.Shown!.HasNoPhone))
                return noPhone;
            return (number.Length == 0 ? null : Repeated("number", number, numbers, "member number"))
                ?? new ReadRow(row, noPhone is null ? member : member with { Phone = null, Forms = [] });

            ReadRow? Repeated(
                string field, string value, Dictionary<string, int> seen, string what, bool hasNoPhone = false) =>
                seen.TryAdd(value, row.Line)
                    ? null
                    : Ended(
                        MemberOutcome.Refused,
                        new ImportFault(
                            Codes.Duplicate,
                            field,
                            row[field],
                            hasNoPhone
                                ? $"Line {seen[value]} has the same phone number. A member who shares a phone needs a "
                                    + $"card instead."
                                : $"Line {seen[value]} has the same {what}. Each member needs one of their own."
                        ),
                        hasNoPhone
                    );

            ReadRow Ended(MemberOutcome outcome, ImportFault reason, bool hasNoPhone = false) => new(row, null)
            {
                Shown = new(row.Line, row.Sheet, outcome) { Reason = reason, HasNoPhone = hasNoPhone },
            };
        }
    }

    /// <summary>Whether a cell shows M-0105, which nobody has, and stores 105, which somebody has or had.</summary>
    private static bool IsKnownByBareNumber(ListRow row, Roll roll) =>
        row.BareNumber("number") is { Length: > 0 } bare
        && MemberImports.Canonical(row["number"]) is var shown
        && shown != bare
        && !roll.ByNumber.Contains(shown)
        && (roll.ByNumber.Contains(bare) || roll.Erased.HasNumber(bare));

    private static void FindNamesakes(ILookup<string, PersonEntry> here, List<ReadRow> rows)
    {
        var listed = rows.Where(row => row.Member is not null).ToLookup(row => MemberImports.NameKey(row.Member!.Name));
        for (var at = 0; at < rows.Count; at++)
        {
            if (rows[at].Member is not { Namesakes: null } member)
                continue;
            var name = MemberImports.NameKey(member.Name);
            var isRepeated = listed[name].Skip(1).Any();
            var cards = here[name]
                .Where(one => one.HasCard && (one.Number is null || member.Membership.Number is null));
            var same = !isRepeated && cards.ToList() is [var only] ? only.Id : (ActorId?)null;
            rows[at] = rows[at] with { Member = member with { Namesakes = new(same, isRepeated || here[name].Any()) } };
        }
    }

    /// <summary>Refuses a row with a wrong detail before its member is added.</summary>
    private async Task ReadDetailsAsync(Organization organization, DateOnly today, List<ReadRow> rows, ImportForm form)
    {
        var columns = new FileColumns(organization.Country, today, new(rows.Select(row => row.Row)));
        foreach (var row in rows.Where(row => row.Member is not null))
        {
            (row.Details, var fault) = columns.Read(row.Row);
            if (row.Details?.IdNumber is { } number && await files.OwnerAsync(organization.Id, number) is { } owner
                && (await memberImports.TakeAsync(
                    organization.Id, ActorId.System, [row.Member!], form.Locale, false, isDryRun: true))
                    is [{ Refusal: null } fate] && fate.User?.Id != owner)
                fault = new(Codes.Duplicate, "idNumber", number, FileStore.NumberIsTaken("idNumber").Message);
            if (fault is null)
                (row.Limit, fault) = LimitColumn.Read(row.Row);
            if (fault is null)
                (row.Branch, fault) = BranchColumn.Read(row.Row, organization.BranchList());
            var phones = ListedPhones.WarningOf(row.Row["phone"], row.Member!.Phone?.Value, organization.Country);
            row.Warnings = [phones, .. columns.WarningsOf(row.Row)];
            if (fault is null)
                continue;
            row.Member = null;
            row.Shown = new(row.Row.Line, row.Row.Sheet, MemberOutcome.Refused) { Reason = fault };
        }
    }

    private async Task TakeAsync(
        Caller caller, List<ReadRow> rows, ImportForm form, Dictionary<ActorId, Money> ownLimits, bool isDryRun,
        CancellationToken stop)
    {
        var places = new ListedGroups(await groups.ReadAsync(caller.Tenant, id: null, agent: null));
        foreach (var some in rows.Where(row => row.Member is not null).Chunk(MemberImports.AtOnce))
        {
            stop.ThrowIfCancellationRequested();
            var members = some.Select(row => row.Member!).ToList();
            var fates = await memberImports.TakeAsync(
                caller.Tenant, caller.User, members, form.Locale, form.Invites, isDryRun);
            foreach (var (row, fate) in some.Zip(fates))
                row.Shown = fate.Refusal is null
                    ? await CompleteAsync(row, fate, places.PlaceOf(row.Row, fate.User), ownLimits, isDryRun)
                    : Shown(row, fate);
            if (!isDryRun)
                await limits.SetAsync(caller.Tenant,
                [
                    .. from row in some
                       where row.Shown!.GuaranteeLimit is not null
                       select new LimitChange(row.Limit, row.Shown!.UserId),
                ]);
        }
    }

    /// <summary>Fills the file of a member who is taken, and reports all that the row changes or cannot change.
    /// </summary>
    private async Task<MemberImportRow> CompleteAsync(
        ReadRow row, MemberFate fate, GroupPlace place, Dictionary<ActorId, Money> ownLimits, bool isDryRun)
    {
        var shown = Shown(row, fate);
        var listed = row.Details ?? new();
        var before = row.Details is not null && fate.User is { } user
            ? await files.CompleteAsync(user, listed, isDryRun)
            : new();
        var after = before.Or(listed);
        var added = after == before ? null : after.Beyond(before);
        var isSet = fate.User is { Id: var id } && ownLimits.TryGetValue(id, out var own) && own == row.Limit;
        var limit = isSet ? null : row.Limit;
        var branchBefore = fate.User?.Branch ?? OfficeLists.HeadOffice;
        var branch = row.Branch?.Number == branchBefore ? null : row.Branch?.Name;
        var isChanged = added is not null || limit is not null || branch is not null || place.IsNew;
        string?[] warnings =
        [
            .. row.Warnings,
            place.Warning,
            branch is not null && fate.Outcome != MemberOutcome.New
                ? $"{shown.Name} moves to the branch {TypedText.Quoted(branch)}."
                : null,
            UntakenValues.In(row.Row, row.Member!.Membership, shown.Membership!),
            UntakenValues.In(row.Row, listed, after),
        ];
        return shown with
        {
            Outcome = isChanged && fate.Outcome == MemberOutcome.Known ? MemberOutcome.Completed : fate.Outcome,
            Details = added,
            GuaranteeLimit = limit,
            Branch = branch,
            BranchNumber = row.Branch?.Number ?? branchBefore,
            Group = place.Group,
            Warnings = [.. warnings.OfType<string>()],
        };
    }

    // Also those who are there already, because an interrupted run may have left their loans behind.
    private async Task JoinBranchesAsync(Caller caller, List<ReadRow> rows)
    {
        foreach (var some in rows.Where(row => row is { Branch: not null, Shown.UserId: not null }).Chunk(PeopleAtOnce))
            await branches.AssignAsync(caller.Tenant, caller.User, some.DistinctBy(row => row.Shown!.UserId)
                .ToDictionary(row => row.Shown!.UserId!.Value, row => row.Branch!.Number));
    }

    private async Task JoinGroupsAsync(TenantId tenant, List<ReadRow> rows)
    {
        foreach (var some in rows.Where(row => row.Shown!.Group is not null)
            .ToLookup(row => Groups.NameKey(row.Shown!.Group!)))
        {
            var joined = await groups.JoinAsync(
                tenant, some.First().Shown!.Group!, [.. some.Select(row => row.Shown!.UserId!.Value)]);
            foreach (var row in some.Where(row => !joined.Contains(row.Shown!.UserId!.Value)))
                row.Shown = row.Shown! with
                {
                    Group = null,
                    Warnings = row.Shown.Warnings.Add(ListedGroups.Full(row.Shown.Group!)),
                };
        }
    }

    private static MemberImportRow Shown(ReadRow row, MemberFate fate) =>
        new(row.Row.Line, row.Row.Sheet, fate.Outcome)
        {
            UserId = fate.User?.Id,
            Name = fate.User?.Name ?? row.Member!.Name,
            Phone = fate is { HasNoPhone: true, Refusal: null } ? null : fate.User?.Phone ?? row.Member!.Phone?.Value,
            CardNumber = fate.User?.CardNumber,
            HasNoPhone = fate.HasNoPhone,
            Membership = fate.User?.Membership ?? row.Member!.Membership,
            IsInvited = fate.IsInvited,
            Reason = fate.Refusal is { } refusal
                ? FaultOf(row.Row, refusal) with { Confirmation = fate.Confirmation }
                : null,
        };

    private static ImportFault FaultOf(ListRow row, Refusal refusal) =>
        new(refusal.Code, refusal.Field!, row[refusal.Field!], refusal.Message);

    // Below the phones, a sum has at most how many members there are.
    private const int CountDigitsMax = 5;

    private const int PeopleAtOnce = 500;

    /// <summary>Who is here, and who was erased. Growr's short number follows from an ID, which stays.</summary>
    private sealed record Roll(
        ILookup<string, PersonEntry> ByNumber, NameCheck Names, ErasedMembers Erased,
        HashSet<string> ErasedShortNumbers);

    private sealed record ReadRow(ListRow Row, ImportedMember? Member)
    {
        public ImportedMember? Member { get; set; } = Member;

        public FileDetails? Details { get; set; }

        public Money? Limit { get; set; }

        public NamedItem? Branch { get; set; }

        public string?[] Warnings { get; set; } = [];

        public MemberImportRow? Shown { get; set; }
    }
}
