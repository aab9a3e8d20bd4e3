using System.Text.Json.Serialization;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Imports;

/// <summary>What became of a row of a list of members, or would.</summary>
/// <param name="Line">Of the file or its sheet, from 1.</param>
/// <param name="Sheet">Of a workbook, from 1.</param>
/// <param name="Outcome">In a word.</param>
internal sealed record MemberImportRow(int Line, int Sheet, MemberOutcome Outcome)
{
    /// <summary>The account; null for a refusal, and for a new member of a dry run.</summary>
    public ActorId? UserId { get; init; }

    public string? Name { get; init; }

    /// <summary>With + and the country code.</summary>
    public string? Phone { get; init; }

    public Membership? Membership { get; init; }

    /// <summary>Whether a code goes to the phone.</summary>
    public bool IsInvited { get; init; }

    /// <summary>Why it is not taken.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImportFault? Reason { get; init; }

    public override string ToString() => $"line {Line}: {Outcome}";
}

/// <summary>An organization brings its members from a list.</summary>
internal sealed class MemberImport(GrowrNode node, MemberImports memberImports)
{
    public static readonly FileUse Use = new("importMembers", Access.To(Act.ManageUsers)) { IsChange = true };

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
            MemberList.Form, form.Hints(organization.Currency, today, organization.TimeZone));
        var rows = Read(list, new MemberList(organization.Country));
        var isDone = !form.IsDryRun;
        if (form.IsDryRun || form.IsAllOrNothing)
        {
            await TakeAsync(caller.Tenant, rows, form, isDryRun: true, file.Stop);
            isDone &= rows.TrueForAll(row => row.Shown!.Outcome != MemberOutcome.Refused);
        }
        if (isDone)
        {
            // The first release neither erases a membership nor encrypts it again under a new key.
            node.Release.Require(Releases.Second);
            // What has begun to be stored is finished, also when its sender has gone.
            await TakeAsync(caller.Tenant, rows, form, isDryRun: false, CancellationToken.None);
        }
        return new ImportAnswer(
            isDone,
            list.Headings,
            ImportAnswer.Count(rows.ConvertAll(row => row.Shown!.Outcome)),
            rows.Select(row => row.Shown!)
        );
    }

    /// <summary>Everybody who can be taken by what the list says alone.</summary>
    private static List<ReadRow> Read(ListFile list, MemberList members)
    {
        var (phones, numbers) = (new Dictionary<string, int>(), new Dictionary<string, int>());
        return [.. list.Rows.Select(Read)];

        ReadRow Read(ListRow row)
        {
            if (row.IsNote)
                return Ended(
                    MemberOutcome.Ignored,
                    ImportFault.Invalid(
                        "row",
                        row.Text,
                        "This line has " + "a single value, so it was taken for a note."
                    )
                );
            if (row.IsSum && row["phone"].Count(char.IsDigit) <= CountDigitsMax)
                return Ended(
                    MemberOutcome.Ignored, ImportFault.Invalid("row", row.Text, "This line was taken for a sum."));
            var (member, fault) = members.Read(row);
            if (member is null)
                return Ended(MemberOutcome.Refused, fault!);
            var number = member.Membership.Number is { } given ? MemberImports.Canonical(given) : "";
            return Repeated("phone", member.Phone.Value, phones, "phone number")
                ?? (number.Length == 0 ? null : Repeated("number", number, numbers, "member number"))
                ?? new ReadRow(row, member);

            ReadRow? Repeated(string field, string value, Dictionary<string, int> seen, string what) =>
                seen.TryAdd(value, row.Line)
                    ? null
                    : Ended(
                        MemberOutcome.Refused,
                        new ImportFault(
                            Codes.Duplicate,
                            field,
                            row[field],
                            $"Line " + $"{seen[value]} has the same {what}. Each member needs one of their own."
                        )
                    );

            ReadRow Ended(MemberOutcome outcome, ImportFault reason) =>
                new(row, null) { Shown = new MemberImportRow(row.Line, row.Sheet, outcome) { Reason = reason } };
        }
    }

    private async Task TakeAsync(
        TenantId tenant, List<ReadRow> rows, ImportForm form, bool isDryRun, CancellationToken stop)
    {
        foreach (var some in rows.Where(row => row.Member is not null).Chunk(MemberImports.AtOnce))
        {
            stop.ThrowIfCancellationRequested();
            var members = some.Select(row => row.Member!).ToList();
            var fates = await memberImports.TakeAsync(tenant, members, form.Locale, form.Invites, isDryRun);
            foreach (var (row, fate) in some.Zip(fates))
                row.Shown = Shown(row, fate);
        }
    }

    private static MemberImportRow Shown(ReadRow row, MemberFate fate) =>
        new(row.Row.Line, row.Row.Sheet, fate.Outcome)
        {
            UserId = fate.User?.Id,
            Name = fate.User?.Name ?? row.Member!.Name,
            Phone = fate.User?.Phone ?? row.Member!.Phone.Value,
            Membership = fate.User?.Membership ?? row.Member!.Membership,
            IsInvited = fate.IsInvited,
            Reason = fate.Refusal is { } refusal
                ? new ImportFault(refusal.Code, refusal.Field!, row.Row[refusal.Field!], refusal.Message)
                : null,
        };

    // Below the phones, a sum has at most how many members there are.
    private const int CountDigitsMax = 5;

    private sealed record ReadRow(ListRow Row, ImportedMember? Member)
    {
        public MemberImportRow? Shown { get; set; }
    }
}
