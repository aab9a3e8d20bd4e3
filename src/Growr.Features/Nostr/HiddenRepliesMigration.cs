using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Nostr;

/// <summary>Whether a project hides the replies to its posts.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0226_HiddenReplies")]
internal sealed class HiddenRepliesMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.AddColumn<bool>("HidesReplies", "nostr_profiles", defaultValue: false);
}
