using Growr.Actors.Common;
using Growr.Features.Accounts;
using Growr.Features.Registers;
using Microsoft.Data.Sqlite;

namespace Growr.Host.Tests.Features.Loans;

public sealed class RegisterTests(LendingHouse house)
{
    [Fact]
    public async Task Whose_loans_of_an_earlier_release_are_is_found_in_the_records_once_and_kept()
    {
        var (borrower, person) = await house.BorrowerAsync("+254744000001");
        var applied = (
            await borrower.DataAsync(
                LendingHouse.Apply,
                new
                {
                    id = house.NewCommand(),
                    application = await house.ApplicationAsync(borrower, person, house.Project),
                }
            )
        ).GetProperty("applyForLoan");
        var (did, id) = (
            LendingHouse.TextOf(applied, "userDid"),
            new ActorId(LendingHouse.TextOf(await borrower.DataAsync("{ me { id } }"), "me", "id"))
        );
        await using (
            var table = new SqliteConnection(
                $"Data Source={Path.Combine(house.DataFolder, "accounts.db")};Pooling=False"
            )
        )
        {
            await table.OpenAsync();
            await using var forget = table.CreateCommand();
            forget.CommandText = "DELETE FROM subjects WHERE UserId = $id";
            forget.Parameters.AddWithValue("$id", id.Value);
            Assert.Equal(1, await forget.ExecuteNonQueryAsync());
        }
        var tenant = new TenantId(house.Organization);
        Assert.Empty(await house.Gate.Get<Subjects>().FindAsync(tenant, [did]));
        var found = await house.Gate.Get<NameSearch>().OwnersAsync(tenant, [
            did,
            "did:key:zNobody",
        ]);
        Assert.Equal((id, null), (found[did], found["did:key:zNobody"]));
        Assert.Equal(2, (await house.Gate.Get<Subjects>().FindAsync(tenant, [did, "did:key:zNobody"])).Count);
    }
}
