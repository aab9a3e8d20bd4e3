using System.Security.Cryptography;
using Growr.Features.Backups.Age;
using Growr.Features.Core;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup.Scheduled;

public sealed class AgeTests
{
    private const int Chunk = AgeChunks.PlainBytes;

    private readonly RecoveryKey _key = RecoveryKey.New();

    public static TheoryData<int> Sizes => [0, 1, Chunk - 1, Chunk, Chunk + 1, 2 * Chunk, (257 * Chunk) + 5];

    [Theory, MemberData(nameof(Sizes)), Requires(Need.Tools)]
    public async Task The_program_age_opens_our_files_and_we_open_its_files(int size)
    {
        using var folder = new TestFolder();
        var plain = RandomNumberGenerator.GetBytes(size);
        await File.WriteAllBytesAsync(Path.Combine(folder.Path, "ours"), Encrypt(plain));
        folder.Write("our.key", _key.Reveal());

        var itsKey = await Bash.RunAsync($"""
            age-keygen -o its.key
            age -d -i our.key ours | age -r {_key.Recipient} -r "$(age-keygen -y its.key)" >its
            cat its.key
            """, folder.Path);

        var its = await File.ReadAllBytesAsync(Path.Combine(folder.Path, "its"));
        Assert.All([_key, RecoveryKey.Parse(itsKey)!], key => Assert.True(Decrypt(its, key).SequenceEqual(plain)));
    }

    [Fact]
    public void Every_cut_and_every_changed_byte_is_noticed()
    {
        var file = Encrypt([1, 2, 3]);
        Assert.Equal([1, 2, 3], Decrypt(file, _key));
        for (var at = 0; at < file.Length; at++)
        {
            Assert.Throws<UserError>(() => Decrypt(file[..at], _key));
            Assert.Throws<UserError>(() => Decrypt([.. file[..at], (byte)(file[at] ^ 1), .. file[(at + 1)..]], _key));
        }
    }

    [Theory, InlineData("19"), InlineData("64"), InlineData("0"), InlineData("-1")]
    public void A_file_cannot_make_a_passphrase_take_any_amount_of_memory(string workFactor) =>
        Assert.Throws<InvalidDataException>(() => new AgePassphrase("four random words here")
            .Unwrap([new(["scrypt", AgeHeader.Encode(new byte[16]), workFactor], new byte[32])], "The file"));

    [Fact]
    public void Whole_chunks_cannot_be_dropped_or_added()
    {
        var file = Encrypt(new byte[3 * Chunk]);
        var (last, middle) = (^AgeChunks.SealedBytes, ^(2 * AgeChunks.SealedBytes));
        Assert.All((byte[][])[file[..last], [.. file[..middle], .. file[last..]], [.. file, 0]], changed =>
            Assert.Contains("damaged or incomplete", Assert.Throws<UserError>(() => Decrypt(changed, _key)).Message));
    }

    [Fact]
    public void A_key_can_be_typed_in_groups_and_small_letters_but_not_with_a_mistake()
    {
        var text = _key.Reveal();
        var typed = string.Join(" \r\n", text.ToLowerInvariant().Chunk(6).Select(group => new string(group)));
        Assert.Equal(text, RecoveryKey.Parse(typed)!.Reveal());
        Assert.All(Enumerable.Range(0, text.Length), at =>
        {
            Assert.Null(RecoveryKey.Parse(text[..at]));
            Assert.Null(RecoveryKey.Parse(text.Remove(at, 1).Insert(at, text[at] == 'X' ? "Y" : "X")));
        });
    }

    [Fact]
    public void A_secret_or_a_weak_key_is_not_a_recipient()
    {
        Assert.Null(AgeRecipient.Parse(_key.Reveal()));
        Assert.Null(AgeRecipient.Parse(LongBech32.Write("age", LongBech32.GroupsOf(new byte[32]))));
    }

    private byte[] Encrypt(byte[] plain)
    {
        var file = new MemoryStream();
        using (var writer = new AgeWriter(file, AgeRecipient.Parse($"{_key.Recipient}")!)) writer.Write(plain);
        return file.ToArray();
    }

    private static byte[] Decrypt(byte[] file, RecoveryKey key)
    {
        using var reader = new AgeReader(new MemoryStream(file), key, "The file");
        var plain = new MemoryStream();
        reader.CopyTo(plain);
        return plain.ToArray();
    }
}
