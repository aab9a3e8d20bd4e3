using System.Security.Cryptography;
using System.Text;

namespace Growr.Web.Http;

/// <summary>The secret end of an address, by which the node knows a gateway that signs nothing.</summary>
internal static class AddressSecret
{
    public const int LengthMin = 16;

    /// <exception cref="UserError">It could be guessed, or is not the same in every address.</exception>
    public static string Checked(string secret, string option) =>
        secret.Length >= LengthMin && secret.All(one => char.IsAsciiLetterOrDigit(one) || one is '-' or '_')
            ? secret
            : throw new UserError($"The secret of {option} needs at least {LengthMin} letters and digits. Make one "
                + "with \"openssl rand -hex 16\".", UserError.Usage);

    public static bool IsSame(string secret, string? shown) =>
        CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(secret), Encoding.UTF8.GetBytes(shown ?? ""));
}
