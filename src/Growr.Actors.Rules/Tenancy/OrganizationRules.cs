using System.Collections.Immutable;
using System.Diagnostics;
using System.Security.Cryptography;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Statements;

namespace Growr.Actors.Tenancy;

/// <summary>How organizations change. A command is known again for 30 days.</summary>
public static class OrganizationRules
{
    public static readonly TimeSpan Remembered = TimeSpan.FromDays(30);

    /// <summary>Commands beyond this many are forgotten early, the oldest first.</summary>
    public const int RememberedMax = 1_000;

    /// <param name="before">As it is.</param>
    /// <param name="change">What is wanted. Its words and names were checked.</param>
    /// <param name="now">When.</param>
    /// <param name="next">As it then is: the same for a repeated command, and when it is refused.</param>
    /// <returns>VALIDATION for support without an end soon, CONFLICT for another version or a reused command id, ILLEGAL_STATE for what is so already; null when it is done.</returns>
    public static Refusal? Change(Organization before, OrganizationChange change, DateTimeOffset now, out Organization next)
    {
        next = before;
        var digest = DigestOf(change);
        if (before.Done.FirstOrDefault(done => done.Id == change.Command) is { } earlier)
            return earlier.Digest == digest
                ? null
                : new Refusal(Codes.Conflict, "This commandId was already used for another request. Send a new one.");
        if (RefusalOf(before, change, now) is { } refusal) return refusal;
        next = Changed(before, change, now) with
        {
            Version = before.Version + 1,
            Done = [.. before.Done.Where(done => now - done.At < Remembered).TakeLast(RememberedMax - 1), new DoneCommand(change.Command, digest, now)],
        };
        return null;
    }

    private static Refusal? RefusalOf(Organization before, OrganizationChange change, DateTimeOffset now) => (change, before.Status) switch
    {
        (OrganizationChange.Resume resume, _) when resume.Undone != before.Move => MoveHasChanged,
        (OrganizationChange.NoteLastCopy copy, _) => copy.Of == before.Move ? null : MoveHasChanged,
        (OrganizationChange.EndChoiceOfSole, _) => null,
        (GoingBackStep.Cancel or GoingBackStep.Fail, _) =>
            GoingBack.RefusalOf(before.GoingBack, (GoingBackStep)change, now),
        (not (OrganizationChange.Resume or OrganizationChange.AcceptLoss), OrganizationStatus.Moved) =>
            before.Move!.ToRefusal(),
        (GoingBackStep step, _) => GoingBack.RefusalOf(before.GoingBack, step, now),
        (OrganizationChange.Move or OrganizationChange.AcceptLoss, _) when before.GoingBack is { Holds: true } =>
            GoingBack.Busy,
        (OrganizationChange.Update update, _) when update.ExpectedVersion != before.Version =>
            new Refusal(Codes.Conflict, $"The organization was changed since you read it: it has "
                + $"version {before.Version} now, not {update.ExpectedVersion}. Read it again, then repeat your "
                + $"change.") { Field = "expectedVersion" },
        (OrganizationChange.Update { AgentCashMax: { } max }, _)
            when max.IsNegative || max.Currency != before.Currency =>
            new Refusal(Codes.Validation, $"{max} cannot be the limit. Give an amount in {before.Currency}, or 0 to "
                + $"turn sheets off.") { Field = "changes.agentCashMax" },
        (OrganizationChange.Update { Kind: not (null or OrganizationKind.Investor) }, _) when before.IsFund =>
            new Refusal(Codes.IllegalState, "A fund stays a fund. To lend, ask the operator for another organization."),
        (OrganizationChange.AllowSupport { Until: { } until }, _) when until <= now || until > now + OrganizationChange.AllowSupport.LengthMax =>
            new Refusal(Codes.Validation, $"Support can be allowed for at "
                + $"most {OrganizationChange.AllowSupport.LengthMax.TotalDays:0} days. Give a time from now "
                + $"until {now + OrganizationChange.AllowSupport.LengthMax:yyyy-MM-dd HH:mm} UTC.") { Field = "until" },
        (OrganizationChange.SaveStatementLayout save, _) when save.Layout.Problem() is { } problem =>
            new Refusal(Codes.Validation, problem) { Field = "layout" },
        (OrganizationChange.SaveStatementLayout save, _) when Others(before, save.Layout.Name).Length == StatementLayout.CountMax =>
            new Refusal(Codes.LimitExceeded, $"{StatementLayout.CountMax} layouts are saved, and more are not "
                + $"possible. Remove one that is no longer used."),
        (OrganizationChange.RemoveStatementLayout remove, _) when Layouts(before).All(one => one.Name != remove.Name) =>
            new Refusal(Codes.NotFound, $"There is no layout with the "
                + $"name {Common.TypedText.Quoted(remove.Name)}.") { Field = "name" },
        (OrganizationChange.ConfirmPolicy confirm, _) => before.Request(confirm.Id) is not { Policy: not null } request
            ? PolicyRules.NoRequest
            : confirm.IsAlone ? request.TooEarly(now) : null,
        (OrganizationChange.ChooseSole, _) when !before.MayChooseSole => PolicyRules.NoChoice,
        (OrganizationChange.RejectRequest reject, _) when before.Request(reject.Id) is null => PolicyRules.NoRequest,
        (OrganizationChange.AnnounceAdmin announce, _) => before.RequestAbout(announce.Request.AdminId)?.TooEarly(now),
        (OrganizationChange.SetCommittee { IsApproved: false } set, _) when set.Committee.Loosens(before.Committee) =>
            new Refusal(Codes.Conflict, "The committee has changed meanwhile. Look at it again."),
        (OrganizationChange.SetQuota set, _) => set.Quota.Fault(),
        (OrganizationChange.Suspend, OrganizationStatus.Suspended) =>
            new Refusal(Codes.IllegalState, "The organization is already suspended."),
        (OrganizationChange.Resume, OrganizationStatus.Active) => new Refusal(Codes.IllegalState, "The organization is not suspended."),
        _ => OfficeLists.FaultOf(before, change),
    };

    private static Refusal MoveHasChanged =>
        new(Codes.Conflict, "The move of this organization has changed meanwhile. Look at it again.");

    private static Organization Changed(
        Organization before, OrganizationChange change, DateTimeOffset now) => change switch
    {
        OrganizationChange.Update update => before.Asked(update.Policy) with
        {
            Name = update.Name ?? before.Name, LegalName = update.LegalName ?? before.LegalName, Kind = update.Kind ?? before.Kind,
            Country = update.Country ?? before.Country, TimeZone = update.TimeZone ?? before.TimeZone, Locale = update.Locale ?? before.Locale, ProfileForm = update.ProfileForm ?? before.ProfileForm,
            WorkingDays = update.WorkingDays ?? before.WorkingDays,
            HelpContact = update.HelpContact is "" ? null : update.HelpContact ?? before.HelpContact,
            PublicProfile = (update.PublicProfile ?? before.PublicProfile)?.Cleaned(),
            RegistrationNumber =
                update.RegistrationNumber is "" ? null : update.RegistrationNumber ?? before.RegistrationNumber,
            YearlyRateMax = update.YearlyRateMax == RateE4.Zero ? null : update.YearlyRateMax ?? before.YearlyRateMax,
            AgentCashMax = update.AgentCashMax is { IsZero: true } ? null : update.AgentCashMax ?? before.AgentCashMax,
            AgreementLanguages =
                update.AgreementLanguages is [] ? null : update.AgreementLanguages ?? before.AgreementLanguages,
        },
        GoingBackStep step => GoingBack.After(before, step, now),
        OrganizationChange.ChooseSole => before.Relaxed(now),
        OrganizationChange.EndChoiceOfSole => before with { MayChooseSole = false },
        OrganizationChange.SetCommittee set =>
            before with { Committee = set.Committee.Tiers.IsEmpty ? null : set.Committee },
        OrganizationChange.ConfirmPolicy confirm => before.Confirmed(confirm, now),
        OrganizationChange.RejectRequest reject => before.With(before.Request(reject.Id)!.AdminId, null),
        OrganizationChange.AnnounceAdmin announce => before.Announced(announce.Request, now),
        OrganizationChange.CountAdmin count => before.Counted(count),
        OrganizationChange.AllowSupport allow => before with { SupportUntil = allow.Until },
        OrganizationChange.SaveStatementLayout save => before with { StatementLayouts = [.. Others(before, save.Layout.Name), save.Layout] },
        OrganizationChange.RemoveStatementLayout remove => before with { StatementLayouts = Others(before, remove.Name) },
        OrganizationChange.SaveBankAccount save => before with { BankAccounts = before.BankList().After(save.Item) },
        OrganizationChange.SaveBranch save => before with { Branches = before.BranchList().After(save.Item) },
        OrganizationChange.SavePurpose save => before with { Purposes = before.PurposeList().After(save.Item) },
        OrganizationChange.SetFileRules set => before with { FileRules = set.Rules },
        OrganizationChange.SetQuota set => before with { Quota = set.Quota == Quota.None ? null : set.Quota },
        OrganizationChange.Suspend suspend => before with { Status = OrganizationStatus.Suspended, StatusReason = suspend.Reason },
        OrganizationChange.Resume resume =>
            before with { Status = OrganizationStatus.Active, StatusReason = resume.Reason, Move = null },
        OrganizationChange.Move move =>
            before with { Status = OrganizationStatus.Moved, StatusReason = null, Move = new(move.To, now) },
        OrganizationChange.NoteLastCopy copy => before with { Move = copy.Of with { LastCopy = copy.Name } },
        OrganizationChange.AcceptLoss loss => before with
        {
            BookEditions = [.. before.BookEditions ?? [], loss.Edition],
            ClosedBooks = [.. before.ClosedBooks ?? [], .. loss.Closed],
            RestartReason = loss.Reason,
        },
        _ => throw new UnreachableException(change.GetType().Name),
    };

    private static ImmutableArray<StatementLayout> Layouts(Organization organization) => organization.StatementLayouts ?? [];

    private static ImmutableArray<StatementLayout> Others(Organization organization, string name) =>
        [.. Layouts(organization).Where(one => one.Name != name)];

    private static string DigestOf(OrganizationChange change) =>
        Convert.ToHexStringLower(SHA256.HashData(
            [.. System.Text.Encoding.UTF8.GetBytes(change.GetType().Name),
                .. JsonSerializer.SerializeToUtf8Bytes(change, change.GetType(), Wire)]));

    private static readonly JsonSerializerOptions Wire = WireTypes.JsonOptions();
}
