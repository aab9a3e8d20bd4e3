using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Common;
using Growr.Node.Lists;

namespace Growr.Actors.Tests.Lists;

public sealed class OwnerKeyTests
{
    [Fact]
    public void People_who_are_sealed_together_get_the_texts_that_stored_rows_have()
    {
        using var aes = Aes.Create();
        ActorId[] people = [new("a"), new(Ids.NewRandom()), new("a")];
        var vector = SHA256.HashData("goats"u8)[..16];

        Assert.Equal(
            people.Select(one => Convert.ToBase64String(aes.EncryptCbc(Encoding.UTF8.GetBytes(one.Value), vector))),
            new OwnerKey(aes.Key).SealAll(people, new("goats")));
    }
}
