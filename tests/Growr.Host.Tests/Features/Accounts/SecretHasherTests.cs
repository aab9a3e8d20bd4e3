using Growr.Features.Accounts;
using Growr.Host.Tests.Features.Accounts.Delivery;

namespace Growr.Host.Tests.Features.Accounts;

public sealed class SecretHasherTests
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
        using var hasher = new SecretHasher(world.Keys);
        Assert.Equal(isRight, await hasher.IsRightAsync("amina", typed, await hasher.HashAsync("amina", chosen)));
    }
}
