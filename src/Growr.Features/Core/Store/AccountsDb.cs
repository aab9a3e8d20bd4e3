using System.Data.Common;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Host.Accounts.Delivery;
using Growr.Host.Accounts.Social;
using Growr.Host.Integrations;
using Growr.Host.Node;
using Growr.Host.Rails;
using Growr.Host.Texts;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.EntityFrameworkCore.Storage.ValueConversion;

namespace Growr.Host.Accounts;

/// <summary>
/// Users, their sessions and their locks as tables. Only types every database has: texts, whole numbers, bytes and truth values, with
/// instants as milliseconds and enumerations as their upper-snake names. So the tables are the same in SQLite and PostgreSQL.
/// </summary>
internal sealed class AccountsDb(DbContextOptions<AccountsDb> options) : DbContext(options)
{
    private readonly List<Func<Task>> _statements = [];

    public DbSet<UserRow> Users => Set<UserRow>();
    public DbSet<SessionRow> Sessions => Set<SessionRow>();
    public DbSet<RefreshRow> RefreshTokens => Set<RefreshRow>();
    public DbSet<LockRow> Locks => Set<LockRow>();
    public DbSet<RecoveryRow> RecoveryCodes => Set<RecoveryRow>();
    public DbSet<AuditRow> Audit => Set<AuditRow>();
    public DbSet<SocialRow> SocialAccounts => Set<SocialRow>();
    public DbSet<CommandRow> Commands => Set<CommandRow>();
    public DbSet<DispatchRow> Dispatches => Set<DispatchRow>();
    public DbSet<IdentityRow> Identities => Set<IdentityRow>();
    public DbSet<SubjectRow> Subjects => Set<SubjectRow>();
    public DbSet<SentRow> SentMessages => Set<SentRow>();
    public DbSet<HelpRow> HelpRequests => Set<HelpRow>();
    public DbSet<FollowerRow> Followers => Set<FollowerRow>();
    public DbSet<RailRow> Rails => Set<RailRow>();
    public DbSet<RailItemRow> RailItems => Set<RailItemRow>();
    public DbSet<TextRow> Texts => Set<TextRow>();
    public DbSet<ApiKeyRow> ApiKeys => Set<ApiKeyRow>();
    public DbSet<WebhookRow> Webhooks => Set<WebhookRow>();
    public DbSet<WebhookMessageRow> WebhookMessages => Set<WebhookMessageRow>();

    public static DbContextOptions<AccountsDb> Sqlite(string connectionString) => Options(new DbContextOptionsBuilder<AccountsDb>().UseSqlite(connectionString));

    public static DbContextOptions<AccountsDb> PostgreSql(string connectionString) => Options(new DbContextOptionsBuilder<AccountsDb>().UseNpgsql(connectionString));

    private static DbContextOptions<AccountsDb> Options(DbContextOptionsBuilder<AccountsDb> database) => database
        // Migrations are written by hand for every database alike; a test compares what they make with the model.
        .ConfigureWarnings(warnings => warnings.Ignore(RelationalEventId.PendingModelChangesWarning))
        .Options;

    /// <summary>Whether there is anything to store.</summary>
    public bool HasChanges => _statements.Count > 0 || ChangeTracker.HasChanges();

    /// <summary>Adds a statement that changes or deletes rows without reading them. It runs when the unit of work is stored, before its other changes, and is part of it.</summary>
    public void AtStoring(Func<Task> statement) => _statements.Add(statement);

    /// <summary>Forgets all changes: nothing of them is stored.</summary>
    public void Drop()
    {
        _statements.Clear();
        ChangeTracker.Clear();
    }

    /// <summary>Stores all changes or none.</summary>
    /// <param name="holder">The process that may write, as <see cref="JournalDatabase.HolderQuery"/> has it; null where there is one process only.</param>
    /// <param name="fence">For a member of a cluster.</param>
    /// <exception cref="StorageException">The commit failed: nobody knows whether they are stored.</exception>
    public async Task StoreAsync(string? holder, SealingFence? fence)
    {
        await using var transaction = await Database.BeginTransactionAsync();
        if (holder is not null && (await Database.SqlQueryRaw<string>(JournalDatabase.HolderQuery).ToListAsync()).SingleOrDefault() != holder)
            throw new StorageException(new InvalidOperationException("Another process has taken the database."));
        if (fence is not null)
        {
            // A member that freezes now keeps others from these rows, and from replacing keys, for as long.
            await Database.ExecuteSqlRawAsync("SET LOCAL idle_in_transaction_session_timeout = '5s'");
            await fence.EnterAsync(this);
        }
        await SendAsync();
        try { await transaction.CommitAsync(); }
        catch (Exception fault) when (StorageFaults.Of(fault) is not null) { throw new StorageException(fault); }
    }

    /// <summary>Makes the changes part of a transaction of somebody else, who commits it, or sends them once more when it came to nothing.</summary>
    public async Task StoreInAsync(DbConnection connection, DbTransaction transaction)
    {
        var own = Database.GetDbConnection();
        Database.SetDbConnection(connection);
        try
        {
            await Database.UseTransactionAsync(transaction);
            await SendAsync();
        }
        finally
        {
            await Database.UseTransactionAsync(null);
            Database.SetDbConnection(own, contextOwnsConnection: true);
        }
    }

    private async Task SendAsync()
    {
        Database.AutoSavepointsEnabled = false;
        foreach (var statement in _statements) await statement();
        await SaveChangesAsync(acceptAllChangesOnSuccess: false);
    }

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.Entity<UserRow>(user =>
        {
            user.ToTable("users").HasKey(row => row.Id);
            user.HasIndex(row => row.ContactHash).IsUnique();
            user.HasIndex(row => row.TenantId);
            user.HasIndex(row => row.AgentId);
            user.HasIndex(row => row.MemberNumberHash).IsUnique();
            user.Property(row => row.Version).IsConcurrencyToken();
        });
        modelBuilder.Entity<SessionRow>(session =>
        {
            session.ToTable("sessions").HasKey(row => row.Id);
            session.HasIndex(row => row.UserId);
            session.Property(row => row.Version).IsConcurrencyToken();
        });
        modelBuilder.Entity<RefreshRow>(token =>
        {
            token.ToTable("refresh_tokens").HasKey(row => row.Hash);
            token.HasIndex(row => row.SessionId);
            token.Property(row => row.IsUsed).IsConcurrencyToken();
        });
        modelBuilder.Entity<LockRow>(door =>
        {
            door.ToTable("locks").HasKey(row => row.Door);
            door.HasIndex(row => row.ForgottenAt);
            door.Property(row => row.Version).IsConcurrencyToken();
        });
        modelBuilder.Entity<RecoveryRow>(code =>
        {
            code.ToTable("recovery_codes").HasKey(row => row.Hash);
            code.HasIndex(row => row.UserId);
        });
        modelBuilder.Entity<AuditRow>().ToTable("audit").HasKey(row => new { row.TenantId, row.Seq });
        modelBuilder.Entity<SocialRow>(account =>
        {
            account.ToTable("social_accounts").HasKey(row => row.Hash);
            account.HasIndex(row => row.UserId);
        });
        modelBuilder.Entity<CommandRow>(command =>
        {
            command.ToTable("commands").HasKey(row => row.Id);
            command.HasIndex(row => row.At);
        });
        modelBuilder.Entity<IdentityRow>(identity =>
        {
            identity.ToTable("identities").HasKey(row => new { row.Hash, row.UserId });
            identity.HasIndex(row => row.UserId);
        });
        modelBuilder.Entity<SubjectRow>(subject =>
        {
            subject.ToTable("subjects").HasKey(row => row.Hash);
            subject.HasIndex(row => row.TenantId);
            subject.HasIndex(row => row.UserId);
        });
        modelBuilder.Entity<SentRow>(sent =>
        {
            sent.ToTable("sent_messages").HasIndex(row => row.UserId);
            sent.Property(row => row.Kind).HasConversion<string>();
        });
        modelBuilder.Entity<HelpRow>(help =>
        {
            help.ToTable("help_requests").HasIndex(row => new { row.TenantId, row.AnsweredAt });
            help.Property(row => row.Kind).HasConversion<string>();
        });
        modelBuilder.Entity<FollowerRow>(follower =>
        {
            follower.ToTable("followers").HasKey(row => new { row.TenantId, row.Name });
            follower.Property(row => row.Offset).IsConcurrencyToken();
        });
        modelBuilder.Entity<RailRow>(rail =>
        {
            rail.ToTable("rails").HasKey(row => new { row.TenantId, row.Provider });
            rail.Property(row => row.Version).IsConcurrencyToken();
        });
        modelBuilder.Entity<RailItemRow>(item =>
        {
            item.ToTable("rail_items").HasKey(row => new { row.TenantId, row.Kind, row.Key });
            item.HasIndex(row => new { row.TenantId, row.DueAt });
            item.HasIndex(row => new { row.TenantId, row.IsListed });
            item.Property(row => row.Version).IsConcurrencyToken();
        });
        modelBuilder.Entity<TextRow>(text =>
        {
            text.ToTable("texts").HasIndex(row => new { row.TenantId, row.DueAt });
            text.Property(row => row.Kind).HasConversion<string>();
        });
        modelBuilder.Entity<ApiKeyRow>().ToTable("api_keys").HasIndex(row => row.TenantId);
        modelBuilder.Entity<WebhookRow>(webhook =>
        {
            webhook.ToTable("webhooks").HasIndex(row => row.TenantId);
            webhook.Property(row => row.Version).IsConcurrencyToken();
        });
        modelBuilder.Entity<WebhookMessageRow>(message =>
        {
            message.ToTable("webhook_messages").HasKey(row => new { row.WebhookId, row.Offset });
            message.HasIndex(row => new { row.WebhookId, row.LoanKey, row.Offset });
        });
        modelBuilder.Entity<DispatchRow>(dispatch =>
        {
            dispatch.ToTable("dispatches").HasKey(row => row.UserId);
            dispatch.HasIndex(row => row.DueAt);
            dispatch.Property(row => row.Version).IsConcurrencyToken();
        });
    }

    protected override void ConfigureConventions(ModelConfigurationBuilder configurationBuilder)
    {
        configurationBuilder.Properties<DateTimeOffset>().HaveConversion<InstantConverter>();
        configurationBuilder.Properties<Actors.Tenancy.UserType>().HaveConversion<NameConverter<Actors.Tenancy.UserType>>();
        configurationBuilder.Properties<Actors.Tenancy.UserStatus>().HaveConversion<NameConverter<Actors.Tenancy.UserStatus>>();
        configurationBuilder.Properties<Notice>().HaveConversion<NameConverter<Notice>>();
        configurationBuilder.Properties<Channel>().HaveConversion<NameConverter<Channel>>();
        configurationBuilder.Properties<SessionEnd>().HaveConversion<NameConverter<SessionEnd>>();
    }

    private sealed class InstantConverter()
        : ValueConverter<DateTimeOffset, long>(at => at.ToUnixTimeMilliseconds(), stored => DateTimeOffset.FromUnixTimeMilliseconds(stored));

    private sealed class NameConverter<TEnum>() : ValueConverter<TEnum, string>(value => Name(value), stored => Value(stored)) where TEnum : struct, Enum
    {
        private static readonly Dictionary<string, TEnum> ByName = Enum.GetValues<TEnum>().ToDictionary(Name);

        private static string Name(TEnum value) => JsonNamingPolicy.SnakeCaseUpper.ConvertName(value.ToString());

        private static TEnum Value(string stored) => ByName[stored];
    }
}
