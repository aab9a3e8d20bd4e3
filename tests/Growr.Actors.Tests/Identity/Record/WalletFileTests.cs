using Growr.Actors.Common;
using Growr.Actors.Identity.Custody;
using Growr.Actors.Identity.Record;

namespace Growr.Actors.Tests.Identity.Record;

[Slow]
public sealed class WalletFileTests
{
    private const string Composed = "nueve cabras de José";
    private const string Decomposed = "nueve cabras de Jose\u0301";

    [Fact]
    public void A_file_opens_with_the_passphrase_in_composed_and_decomposed_letters()
    {
        var file = WalletFile.Write(Record(), Composed);
        Assert.True(WalletFile.TryRead(file, Decomposed, out _, out _));
        Assert.True(WalletFile.TryRead(file, Composed, out _, out _));
        Assert.False(WalletFile.TryRead(file, "nueve cabras de Jose", out _, out _));
    }

    [Fact]
    public void A_file_opens_after_it_was_mailed_pasted_and_saved()
    {
        var file = WalletFile.Write(Record(), Composed);
        foreach (
            var saved in (string[])
                [
                    file + "\r\n",
                    "\uFEFF" + file,
                    $"\"{file}\"",
                    string.Join("\r\n", file.Chunk(76).Select(line => new string(line))),
                ]
        )
            Assert.True(WalletFile.TryRead(saved, Composed, out _, out _), saved[..10]);
    }

    private static OpenRecord Record()
    {
        var id = WalletGateway.IdOf(new TenantId("coop"), new ActorId("amina"));
        using var key = Key();
        var view = new CreditRecordView(
            "did:key:z",
            Custodian.Custodial,
            OpenRecord.SealHolder(id, key, new byte[32]),
            [],
            [],
            [],
            false,
            1
        );
        return OpenRecord.TryOpen(id, view, _ => Key(), out var opened) ? opened : throw new FormatException();
    }

    private static PersonKey Key() => new("pk-1", new byte[Envelope.KeyBytes]);
}
