using Growr.Actors.Accounting;

namespace Growr.Features.Accounting;

/// <summary>A posting in a <see cref="Spool"/>. Closed months store this form too, so it must stay readable.</summary>
internal static class PostingBytes
{
    public static byte[] Of(Posting posting)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        writer.Write(posting.On.DayNumber);
        writer.Write(posting.Text);
        writer.Write(posting.Document);
        writer.Write(posting.Lines.Length);
        foreach (var (account, amount) in posting.Lines)
        {
            writer.Write(account.Number);
            writer.Write(account.Name);
            writer.Write(amount.MinorUnits);
            writer.Write(amount.Currency.Code);
        }
        writer.Write(posting.ProjectKey?.Value ?? "");
        writer.Write(posting.LoanKey?.Value ?? "");
        writer.Write(posting.Reference ?? "");
        if (posting is not { Guarantee: null, Branch: 0 })
            writer.Write(posting.Guarantee ?? 0);
        if (posting.Branch != 0)
            writer.Write(posting.Branch);
        return bytes.ToArray();
    }

    public static Posting Read(byte[] bytes)
    {
        using var reader = new BinaryReader(new MemoryStream(bytes));
        var (on, text, document) = (DateOnly.FromDayNumber(reader.ReadInt32()), Text(), Text());
        var lines = new PostingLine[reader.ReadInt32()];
        for (var at = 0; at < lines.Length; at++)
            lines[at] = new(new(reader.ReadInt32(), Text()), new(reader.ReadInt64(), Currency.Parse(Text())));
        return Posting.Of(on, text, document, lines) with
        {
            ProjectKey = Text() is not "" and var project ? new ProjectKey(project) : null,
            LoanKey = Text() is not "" and var loan ? new LoanKey(loan) : null,
            Reference = Text() is not "" and var reference ? reference : null,
            Guarantee = Later() is > 0 and var guarantee ? guarantee : null,
            Branch = Later(),
        };

        int Later() => reader.BaseStream.Position < bytes.Length ? reader.ReadInt32() : 0;

        string Text() => reader.ReadString();
    }
}
