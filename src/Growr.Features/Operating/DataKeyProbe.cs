using System.Security.Cryptography;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Operating;

/// <summary>
/// Keeps a node from being ready while its keys open none of its accounts, since nobody could sign in.
/// </summary>
internal sealed class DataKeyProbe(GrowrNode node, ILogger<DataKeyProbe> log)
{
    // Neither one damaged row nor one organization's damaged key may take the whole node out of service.
    private const string SomeNames = """SELECT "TenantId", "Id", "Name" FROM users LIMIT 10""";
    private const string NamesOfSeveral = """
        SELECT "TenantId", "Id", "Name" FROM users
        WHERE "Id" IN (SELECT min("Id") FROM users GROUP BY "TenantId" LIMIT 100)
        """;

    private bool _areOpened, _isLogged;

    /// <exception cref="CryptographicException">The keys are missing, or belong to other data.</exception>
    public Task AskAsync()
    {
        var accounts = node.Tenancy.Tables.Accounts;
        if (_areOpened || node.Settings.Http is null || !accounts.UseNow(tables => tables.Has("users")))
            return Task.CompletedTask;
        _areOpened = AnyOpens(SomeNames) || AnyOpens(NamesOfSeveral);
        if (_areOpened) return Task.CompletedTask;
        if (!_isLogged)
            log.LogError("The data keys are missing or do not open the accounts, so nobody can sign in. Stop the node, "
                + "and put its folder custody back, or restore a backup with its keys.");
        _isLogged = true;
        throw new CryptographicException("The data keys do not open the accounts.");

        bool AnyOpens(string query)
        {
            var names = accounts.UseNow(tables => tables.Rows(query,
                row => new SealedName(row.GetString(0), row.GetString(1), (byte[])row[2])));
            return names is [] || names.Exists(name => name.OpensWith(node.Get<AccountKeys>()));
        }
    }
}
