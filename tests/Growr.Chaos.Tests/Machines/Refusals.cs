namespace Growr.Chaos.Tests.Machines;

/// <summary>What a running machine must refuse: clients without TLS or a secret, and files that do not fit.</summary>
internal static class Refusals
{
    public static async Task CheckAsync(Deployment deployment)
    {
        var server = deployment.Servers[0];
        var address = server.Machine.Address;
        var own = $"{deployment.Files}/{server.Name}";
        var curl = "cd /etc/patroni; curl -sS --http1.1 --cacert machines-ca.pem";
        var psql = $"/etc/patroni/bin/psql -c SELECT -h {address}";
        (string Script, string Reason)[] attempts =
        [
            OnlyWithCertificate("2379/version", "etcdserver"),
            OnlyWithCertificate("2380/version", "etcdserver"),
            (". /etc/patroni/etcdctl.env; unset ETCDCTL_USER; etcdctl get --prefix /", "permission denied"),
            OnlyWithCertificate("8008/cluster", "sync_standby"),
            ($"{curl} -f {Certificate} -X POST https://{address}:8008/reload", "401"),
            ($"PGSSLMODE=disable {psql} -U growr", "no pg_hba.conf entry"),
            ($"PGPASSWORD=wrong {psql} -U growr", "password authentication failed"),
            ($"{psql} -U postgres", "no pg_hba.conf entry"),
            ($"{deployment.Files}/{deployment.Servers[1].Name}/install-files", "does not have that address"),
            ($"{own}/install-files --replace", "needs no --replace"),
            ($"cp -r {own} /run/other; echo other >/run/other/shared.key; /run/other/install-files", "another cluster"),
        ];
        foreach (var (script, reason) in attempts)
            Assert.Contains(reason, await server.RunAsync($"! ({script}) 2>&1"), StringComparison.Ordinal);

        // A reset can overtake the alert that names the reason, so the same request is made with a certificate first.
        (string, string) OnlyWithCertificate(string place, string answer) =>
            ($"{curl} {Certificate} https://{address}:{place}; {curl} https://{address}:{place}", answer);
    }

    private const string Certificate = "--cert patroni.pem --key patroni.key";
}
