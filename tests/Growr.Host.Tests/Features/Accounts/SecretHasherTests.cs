using System.Text.RegularExpressions;
using Growr.Features.Accounts;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Accounts;

public sealed class SecretHasherTests(ToldFolder told)
{
    private const string Composed = "nueve cabras de José";
    private const string Decomposed = "nueve cabras de Jose\u0301";

    [Theory]
    [InlineData(Composed, Decomposed, true)]
    [InlineData(Decomposed, Composed, true)]
    [InlineData(Composed, "nueve cabras de Jose", false)]
    public async Task A_password_with_accents_opens_from_every_keyboard(string chosen, string typed, bool isRight)
    {
        await using var world = await PostedWorld.OpenAsync();
        using var hasher = new SecretHasher(world.Keys, new());
        var stored = await hasher.HashAsync(UserAccounts.NodeTenant, "amina", chosen);
        Assert.Equal(isRight, await hasher.IsRightAsync("amina", typed, stored));
    }

    [Fact]
    public void The_program_stores_hashes_at_their_full_cost()
    {
        using var folder = told.Copy();
        var stored = string.Concat(Directory.GetFiles(folder.Path, "accounts.db*").Select(File.ReadAllText));
        var costs = Regex.Matches(stored, @"argon2id(?:@[\w-]+)?(\$\d+\$\d+\$)")
            .Select(found => found.Groups[1].Value);
        Assert.Equal(["$19456$2$"], costs.Distinct());
    }
}
