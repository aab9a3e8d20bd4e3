using Growr.Actors.Tenancy;
using Growr.Features.Core.Repeats;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>People, how they come in, and their sessions.</summary>
internal sealed class AccountsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Settings(new HashCost()).Service<SecretHasher>().Service<AttemptLimits>().Service<DoneCommands>()
        .Service<UserAccounts>(on => [CodesOf(on, Invitation), (TenantId id) => on.IsSuspended(id)])
        .Service<Members>().Service<AdminAccounts>().Service<Profiles>()
        .Service<Invitations>(on => [CodesOf(on, Invitation)])
        .Service<MemberImports>(on => [CodesOf(on, Invitation)])
        .Service<PasswordCodes>(on => [CodesOf(on, Invitation)])
        .Service<ForgottenSecrets>(on => [CodesOf(on, Invitation)])
        .Service<ContactChanges>(on => [CodesOf(on, "contact")])
        .Service<PhoneCodes>(on => [CodesOf(on, "sign-in")])
        .Service<Identities>().Service<Subjects>().Service<DataKeys>(on => [on.PersonKeys])
        .Service<Operators>().Made(RecoveryOf)
        .Made(SetupCodeOf)
        .Service<SecondFactors>().Service<DialIns>().Service<SharedSecrets>()
        .Service<Logins>(on =>
            [(TenantId id) => on.Gossip?.IsSuspendedNow(id) ?? on.IsSuspended(id), (TenantId id) => on.MoveOf(id)])
        .Service<Borrowers>().Service<PeopleChanges>()
        .StoredByName<UserType>().StoredByName<UserStatus>().StoredByName<SessionEnd>()
        .OnArrival(data => new ArrivingAccounts(data).Run())
        .OnLeaving(SharedSecrets.Drop).Carried(CarriedAccounts.Carry).Made(CarriedAccounts.FormerNamesAt)
        .Travels(Fate.Split(PresentAccounts.CarryOver), "users", "recovery_codes")
        .Travels(Fate.GoesBack, "identities", "subjects")
        .Travels(Fate.Stays, "former_members").Carried(ErasedMembers.Carry)
        .Table<FormerMemberRow>("former_members", TableOwner.Organization, member =>
            member.HasKey(row => new { row.TenantId, row.MemberId, row.Hash }))
        .StaysBehind(Fate.GoesBack, "sessions", "refresh_tokens")
        .Table<UserRow>("users", TableOwner.Organization, user =>
        {
            user.HasIndex(row => row.ContactHash).IsUnique();
            user.HasIndex(row => row.SharedHash);
            user.HasIndex(row => row.TenantId);
            user.HasIndex(row => new { row.TenantId, row.Type });
            user.HasIndex(row => new { row.TenantId, row.ChangeRound });
            user.HasIndex(row => row.TenantId, "IX_users_Uncounted").HasFilter(PeopleChanges.IsUncounted);
            user.HasIndex(row => row.AgentId);
            user.HasIndex(row => row.MemberNumberHash).IsUnique();
            user.Property(row => row.Version).IsConcurrencyToken();
        })
        .Table<SessionRow>("sessions", TableOwner.Organization, session =>
        {
            session.HasIndex(row => row.UserId);
            session.Property(row => row.Version).IsConcurrencyToken();
        })
        .Table<RefreshRow>("refresh_tokens", OfSessions, token =>
        {
            token.HasKey(row => row.Hash);
            token.HasIndex(row => row.SessionId);
            token.Property(row => row.IsUsed).IsConcurrencyToken();
        })
        .Table<LockRow>("locks", TableOwner.Nobody, door =>
        {
            door.HasKey(row => row.Door);
            door.HasIndex(row => row.ForgottenAt);
            door.Property(row => row.Version).IsConcurrencyToken();
        })
        .Table<RecoveryRow>("recovery_codes", OfPeople, code =>
        {
            code.HasKey(row => row.Hash);
            code.HasIndex(row => row.UserId);
        })
        .DeletedAfter(CommandMemory.Kept, (db, old) => db.Set<CommandReceipt>().Where(receipt => receipt.At <= old))
        .Table<CommandRow>("commands", TableOwner.Nobody, command => command.HasIndex(row => row.At))
        .Table<IdentityRow>("identities", OfPeople, identity =>
        {
            identity.HasKey(row => new { row.Hash, row.UserId });
            identity.HasIndex(row => row.UserId);
        })
        .Table<SubjectRow>("subjects", TableOwner.Organization, subject =>
        {
            subject.HasKey(row => row.Hash);
            subject.HasIndex(row => row.TenantId);
            subject.HasIndex(row => row.UserId);
        });

    /// <summary>For rows with a <c>UserId</c>: the organization of that person.</summary>
    public static TableOwner OfPeople { get; } =
        new() { Where = """ "UserId" IN (SELECT "Id" FROM users WHERE "TenantId" = @p1)""" };

    /// <summary>The purpose of the codes that let somebody come in.</summary>
    public const string Invitation = "invitation";

    public static OneTimeCodes CodesOf(GrowrNode node, string purpose) => new(new TenantKeys(node), purpose);

    private static TableOwner OfSessions =>
        new() { Where = """ "SessionId" IN (SELECT "Id" FROM sessions WHERE "TenantId" = @p1)""" };

    private static SetupCode SetupCodeOf(GrowrNode node) => new(node.PersonKeys.Ring.IsShared ? node.Keys : null);

    private static IRecoveryCode RecoveryOf(GrowrNode node)
    {
        var store = node.Get<AccountsStore>();
        return store.IsShared
            ? new SharedRecoveryCode(node.Keys, store, node.Settings.Clock)
            : new RecoveryCode(node.Settings.DataFolder, node.Settings.Clock, node.Settings.Log);
    }
}

internal static class AccountsTables
{
    extension(AccountsDb db)
    {
        public DbSet<UserRow> Users => db.Set<UserRow>();
        public DbSet<SessionRow> Sessions => db.Set<SessionRow>();
        public DbSet<RefreshRow> RefreshTokens => db.Set<RefreshRow>();
        public DbSet<LockRow> Locks => db.Set<LockRow>();
        public DbSet<RecoveryRow> RecoveryCodes => db.Set<RecoveryRow>();
        public DbSet<CommandRow> Commands => db.Set<CommandRow>();
        public DbSet<IdentityRow> Identities => db.Set<IdentityRow>();
        public DbSet<SubjectRow> Subjects => db.Set<SubjectRow>();
        public DbSet<FormerMemberRow> FormerMembers => db.Set<FormerMemberRow>();

        /// <summary>The accounts that a contact opens, oldest first.</summary>
        public IQueryable<UserRow> OpenedBy(string contactHash) => db.Users
            .Where(row => row.ContactHash == contactHash || row.SharedHash == contactHash)
            .OrderBy(row => row.SharedHash != null).ThenBy(row => row.CreatedAt).ThenBy(row => row.Id);
    }
}
