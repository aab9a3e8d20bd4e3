using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>The first tables. Names no type of a particular database, so that each makes its own of them. Never changed; a further one follows it.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0001_Accounts")]
internal sealed class AccountsMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("users",
            columns: table => new
            {
                Id = table.Column<string>(),
                TenantId = table.Column<string>(),
                Type = table.Column<string>(),
                Status = table.Column<string>(),
                Locale = table.Column<string>(),
                Name = table.Column<byte[]>(),
                Contact = table.Column<byte[]>(),
                ContactHash = table.Column<string>(),
                SecretHash = table.Column<string>(nullable: true),
                InvitationHash = table.Column<string>(nullable: true),
                InvitationExpiresAt = table.Column<long>(nullable: true),
                LastCommand = table.Column<string>(nullable: true),
                CreatedAt = table.Column<long>(),
                LastLoginAt = table.Column<long>(nullable: true),
                Version = table.Column<long>(),
            },
            constraints: table => table.PrimaryKey("PK_users", row => row.Id));
        migrationBuilder.CreateTable("sessions",
            columns: table => new
            {
                Id = table.Column<string>(),
                UserId = table.Column<string>(),
                TenantId = table.Column<string>(),
                CreatedAt = table.Column<long>(),
                RefreshedAt = table.Column<long>(),
                ExpiresAt = table.Column<long>(),
                EndedAt = table.Column<long>(nullable: true),
                EndedBy = table.Column<string>(nullable: true),
                Version = table.Column<long>(),
            },
            constraints: table => table.PrimaryKey("PK_sessions", row => row.Id));
        migrationBuilder.CreateTable("refresh_tokens",
            columns: table => new { Hash = table.Column<string>(), SessionId = table.Column<string>(), IsUsed = table.Column<bool>() },
            constraints: table => table.PrimaryKey("PK_refresh_tokens", row => row.Hash));
        migrationBuilder.CreateTable("locks",
            columns: table => new
            {
                Door = table.Column<string>(),
                Tries = table.Column<int>(),
                Locks = table.Column<int>(),
                ShutUntil = table.Column<long>(nullable: true),
                ForgottenAt = table.Column<long>(),
                Version = table.Column<long>(),
            },
            constraints: table => table.PrimaryKey("PK_locks", row => row.Door));
        migrationBuilder.CreateIndex("IX_users_ContactHash", "users", "ContactHash", unique: true);
        migrationBuilder.CreateIndex("IX_users_TenantId", "users", "TenantId");
        migrationBuilder.CreateIndex("IX_sessions_UserId", "sessions", "UserId");
        migrationBuilder.CreateIndex("IX_refresh_tokens_SessionId", "refresh_tokens", "SessionId");
        migrationBuilder.CreateIndex("IX_locks_ForgottenAt", "locks", "ForgottenAt");
    }
}
