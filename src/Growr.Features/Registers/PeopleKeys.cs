using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Growr.Features.Registers;

/// <summary>
/// Encrypts the index of an organization's people, with keys that derive from its data key. Each byte of a term's hash
/// is a keyed hash of the text up to there, so all terms with one beginning are one range. Whose a term is, is
/// encrypted together with it: without the key, terms lead neither to a person nor to each other.
/// </summary>
internal sealed class PeopleKeys(byte[] dataKey)
{
    private readonly byte[] _boxes = Derived(dataKey, "boxes");
    private readonly byte[] _terms = Derived(dataKey, "terms");
    private readonly byte[] _holders = Derived(dataKey, "holders");

    /// <summary>Tells these keys from others.</summary>
    public string Name { get; } = Convert.ToHexString(Derived(dataKey, "name"));

    /// <summary>A short form of an ID. Two people who shared one would only be candidates for each other.</summary>
    public static long HandleOf(string id) =>
        BinaryPrimitives.ReadInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(id)));

    public PersonRow Seal(PersonEntry person, long rank)
    {
        var plain = JsonSerializer.SerializeToUtf8Bytes<string?[]>([person.Name, person.Contact, person.Number]);
        var box = RandomNumberGenerator.GetBytes(Head + plain.Length);
        using var cipher = new AesGcm(_boxes, Block);
        cipher.Encrypt(box.AsSpan(Block..Head), plain, box.AsSpan(Head), box.AsSpan(..Block),
            Encoding.UTF8.GetBytes(person.Id.Value));
        return new(person.Id.Value, person.Type, person.Status, person.AgentId,
            person.Place.CreatedAt.ToUnixTimeMilliseconds(), rank, box, person.Branch);
    }

    public IEnumerable<PersonEntry> Open(params IEnumerable<PersonRow> rows)
    {
        using var cipher = new AesGcm(_boxes, Block);
        foreach (var row in rows)
        {
            var plain = new byte[row.Box.Length - Head];
            cipher.Decrypt(row.Box.AsSpan(Block..Head), row.Box.AsSpan(Head), row.Box.AsSpan(..Block), plain,
                Encoding.UTF8.GetBytes(row.Id));
            var texts = JsonSerializer.Deserialize<string[]>(plain)!;
            yield return new(new(row.Id), row.Type, row.Status, texts[0], texts[1], row.Agent,
                new(DateTimeOffset.FromUnixTimeMilliseconds(row.CameAt), row.Id))
            {
                Number = texts[2],
                Branch = row.Branch,
            };
        }
    }

    /// <summary>For each term of a person its hash, followed by its encrypted holder.</summary>
    public IEnumerable<byte[]> EntriesOf(PersonEntry person)
    {
        var (hashes, handle) = (HashesOf([.. Term.AllOf(person)]), HandleOf(person.Id.Value));
        var holders = new byte[hashes.Length * Block];
        for (var at = 0; at < hashes.Length; at++)
        {
            BinaryPrimitives.WriteInt64BigEndian(holders.AsSpan(at * Block), handle);
            hashes[at].AsSpan(^sizeof(long)..).CopyTo(holders.AsSpan(at * Block + sizeof(long)));
        }
        holders = Encrypted(_holders, holders);
        return hashes.Select((hash, at) => (byte[])[.. hash, .. holders.AsSpan(at * Block, Block)]);
    }

    /// <summary>Between these are the entries of all terms that fit, and by chance a few others.</summary>
    public (byte[] From, byte[] Until) RangeOf(Term term)
    {
        var from = HashesOf([term])[0][..(KindBytes + BytesOf(term).Length)];
        return (from, [.. from, .. Enumerable.Repeat(byte.MaxValue, 3 * Block)]);
    }

    public IEnumerable<long> HandlesIn(IEnumerable<byte[]> entries)
    {
        using var aes = Aes.Create();
        aes.Key = _holders;
        return aes.DecryptEcb(entries.SelectMany(entry => entry[^Block..]).ToArray(), PaddingMode.None)
            .Chunk(Block).Select(holder => BinaryPrimitives.ReadInt64BigEndian(holder));
    }

    /// <summary>AES is the keyed hash: a block has the kind, a length, and so much of the filled-up text.</summary>
    private byte[][] HashesOf(Term[] terms)
    {
        var blocks = new byte[terms.Length * TextMax * Block];
        for (var at = 0; at < terms.Length; at++)
        {
            var text = BytesOf(terms[at]);
            for (var length = 1; length <= TextMax; length++)
            {
                var block = blocks.AsSpan((at * TextMax + length - 1) * Block, Block);
                (block[0], block[1]) = ((byte)terms[at].Kind, (byte)length);
                text.AsSpan(0, Math.Min(length, text.Length)).CopyTo(block[2..]);
            }
        }
        blocks = Encrypted(_terms, blocks);
        return
        [
            .. terms.Select((term, at) => (byte[])
                [(byte)term.Kind, .. Enumerable.Range(at * TextMax, TextMax).Select(block => blocks[block * Block])]),
        ];
    }

    private static byte[] BytesOf(Term term)
    {
        var text = Encoding.UTF8.GetBytes(term.Text);
        return term.Kind > TermKind.Digits ? SHA256.HashData(text)[..TextMax] : text[..Math.Min(text.Length, TextMax)];
    }

    private static byte[] Encrypted(byte[] key, byte[] blocks)
    {
        using var aes = Aes.Create();
        aes.Key = key;
        return aes.EncryptEcb(blocks, PaddingMode.None);
    }

    private static byte[] Derived(byte[] key, string use) =>
        HMACSHA256.HashData(key, Encoding.UTF8.GetBytes($"people index/{use}"));

    private const int Block = 16;
    private const int TextMax = Block - 2;
    private const int KindBytes = 1;

    // The tag and the nonce of a box.
    private const int Head = Block + 12;
}
