using System.CommandLine;
using System.Net;
using Growr.Actors.Common;
using Growr.Node.Clustering;
using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary>TLS between members, as arguments.</summary>
internal sealed class MemberTlsOptions
{
    private readonly Option<string?> _certificate = new("--cluster-certificate")
    {
        Description = "With --cluster: the certificate of this member in PEM, for TLS between members. Needed on "
            + "several machines.",
        HelpName = "FILE",
    };
    private readonly Option<string?> _key = new("--cluster-key")
    {
        Description = "With --cluster-certificate: its key in PEM.",
        HelpName = "FILE",
    };
    private readonly Option<string?> _authority = new("--cluster-authority")
    {
        Description = "With --cluster-certificate: the certificate of the authority that signs for members, and for "
            + "nobody else.",
        HelpName = "FILE",
    };

    public void AddTo(Command command)
    {
        foreach (var option in (Option[])[_certificate, _key, _authority])
            command.Options.Add(option);
    }

    /// <summary>Null without TLS.</summary>
    /// <exception cref="UserError">A file is missing, or the member could be reached from elsewhere without TLS.</exception>
    public MemberTlsFiles? Read(ParseResult arguments, MemberSettings member)
    {
        var files = (arguments.GetValue(_certificate), arguments.GetValue(_key), arguments.GetValue(_authority));
        if (files is ({ } certificate, { } key, { } authority))
            return new MemberTlsFiles(new TlsFiles(certificate, key), authority);
        if (files is not (null, null, null))
            throw new UserError(
                "TLS between members needs three files: --cluster-certificate, --cluster-key and --cluster-authority.",
                UserError.Usage
            );
        return IsHere(member.Address.Host) && IsHere(member.Door.Host)
            ? null
            : throw new UserError(
                $"Members on several machines speak over TLS only. Name the files of {member.Name} with "
                    + "--cluster-certificate, --cluster-key and --cluster-authority; growr cluster certificates makes some "
                    + "to try it.",
                UserError.Usage
            );
    }

    private static bool IsHere(string host) =>
        host == "localhost" || (IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address));
}
