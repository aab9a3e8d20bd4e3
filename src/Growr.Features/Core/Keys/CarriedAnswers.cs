using System.Data.Common;
using System.Security.Cryptography;
using System.Text;

namespace Growr.Features.Core;

/// <summary>
/// The answers that an organization has brought from its first host. They never change, and are read once. Only its
/// question finds and decrypts an answer, so a text is erased with its box, which is part of the question.
/// <para>
/// Answers are carried because events cannot be encrypted again. A copy has only texts that decrypt as its
/// organization's, or an admin could paste in a neighbour's encrypted text and read it. Each sign-in hashes its PIN
/// with the organization's own key, so that a move resets fewer PINs.
/// </para>
/// </summary>
internal sealed class CarriedAnswers(KeySet own, Func<List<CarriedRow>> read) : ICarriedAnswers
{
    public const string Table = "carried";

    private readonly Lock _reading = new();

    private Dictionary<string, string> Boxes
    {
        get
        {
            lock (_reading) return field ??= read().ToDictionary(row => row.Id, row => row.Answer);
        }
    }

    public string Answer(string question, Func<string> derive) =>
        Boxes is { Count: > 0 } boxes && boxes.TryGetValue(IdOf(own, question), out var box)
            ? KeySet.Open(own.TokenSecret(Table, question), Table, Convert.FromBase64String(box))
            : derive();

    public static List<CarriedRow> Read(DbConnection tables, TenantId tenant) => !tables.Has(Table) ? [] : tables.Rows(
        """SELECT "Id", "Answer" FROM carried WHERE "TenantId" = @p1""",
        row => new CarriedRow(tenant.Value, row.GetString(0), row.GetString(1)), tenant.Value);

    public static CarriedRow RowOf(KeySet own, TenantId tenant, string question, string answer)
    {
        var key = own.TokenSecret(Table, question);
        var box = KeySet.Seal(key, HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(answer)), Table, answer);
        return new(tenant.Value, IdOf(own, question), Convert.ToBase64String(box));
    }

    private static string IdOf(KeySet own, string question) => own.Lookup(Table, question)[..32];
}

/// <param name="TenantId">The organization.</param>
/// <param name="Id">A keyed hash of the question.</param>
/// <param name="Answer">Encrypted with a key that is derived from the question.</param>
internal sealed record CarriedRow(string TenantId, string Id, string Answer);
