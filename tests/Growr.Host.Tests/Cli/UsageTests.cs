using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Cli;

/// <summary>What the program says to a command it does not understand.</summary>
public sealed class UsageTests
{
    private const string Key = "abababababababababababababababababababababababababababababababab";

    [Theory]
    [InlineData("", "A command is missing. Commands: demo, run, book, network, dht, document, operator, backup, restore, cluster, database, ussd, sms. See growr --help.")]
    [InlineData("lend", "Unknown command \"lend\". Commands of growr: demo, run, book, network, dht, document, operator, backup, restore, cluster, database, ussd, sms. See growr --help.")]
    [InlineData("book", "A command is missing. Commands: read, verify, follow, key, audit, rebuild, recover, accept-loss. See growr book --help.")]
    [InlineData("book burn", "Unknown command \"burn\". Commands of growr book: read, verify, follow, key, audit, rebuild, recover, accept-loss.")]
    [InlineData("demo --fast", "Unknown option or argument \"--fast\". See growr demo --help.")]
    [InlineData("demo twice", "Unknown option or argument \"twice\". See growr demo --help.")]
    [InlineData("book read --peer 127.0.0.1:1", "Required argument 'KEY' missing for command: 'read'. See growr book read --help.")]
    [InlineData("book read " + Key, "Say where to get the book: --peer HOST:PORT names a node that offers it, and --bootstrap HOST:PORT finds one by the key")]
    [InlineData("book follow " + Key + " --peer 127.0.0.1:1 --bootstrap 127.0.0.1:2", "Give either --peer, which asks one node, or --bootstrap, which finds peers.")]
    [InlineData("book verify " + Key + " --bootstrap somewhere", "\"somewhere\" is not a bootstrap node.")]
    [InlineData("book read " + Key + " --peer 127.0.0.1:1 --patience soon", "\"soon\" is not a count.")]
    [InlineData("book read short --peer 127.0.0.1:1", "\"short\" is not a book key.")]
    [InlineData("book read " + Key + " --peer 127.0.0.1", "\"127.0.0.1\" is not the address of a peer.")]
    [InlineData("book read " + Key + " --peer 127.0.0.1:0", "\"127.0.0.1:0\" is not the address of a peer.")]
    [InlineData("book verify " + Key + " --peer 127.0.0.1:65536", "\"127.0.0.1:65536\" is not the address of a peer.")]
    [InlineData("book follow " + Key + " --peer somewhere:1", "\"somewhere:1\" is not the address of a peer.")]
    [InlineData("book read " + Key + " --peer 127.0.0.1:1 --limit -1",
        "\"-1\" is not a count. Write a whole number without a sign")]
    [InlineData("book read " + Key + " --peer 127.0.0.1:1 --limit ten", "\"ten\" is not a count.")]
    [InlineData("run --listen 49737", "\"49737\" is not an address to listen on.")]
    [InlineData("run --bootstrap 127.0.0.1:1", "--bootstrap, --swarm-listen and --relay-through work only with --swarm. Add --swarm, or leave them out.")]
    [InlineData("run --relay-through " + Key, "--relay-through work only with --swarm.")]
    [InlineData("run --swarm --bootstrap 127.0.0.1:1 --relay-through 127.0.0.1:1", "\"127.0.0.1:1\" is not the key of a relay. growr dht bootstrap --relay prints it")]
    [InlineData("book read " + Key + " --peer 127.0.0.1:1 --relay-through " + Key, "--relay-through works only for peers that are found")]
    [InlineData("run --swarm-listen 127.0.0.1:0", "Add --swarm, or leave them out.")]
    [InlineData("run --swarm --bootstrap 127.0.0.1:1 --swarm-listen [::]:0", "\"[::]:0\" is not an address to listen on for the DHT.")]
    [InlineData("demo --swarm --bootstrap 127.0.0.1:1", "--swarm works only with --serve. Add --serve, or leave out --swarm.")]
    [InlineData("backup", "Option '--to' is required. See growr backup --help.")]
    [InlineData("run --cluster 127.0.0.1:4053", "A member of a cluster needs --member NAME.")]
    [InlineData("run --cluster 4053 --member a --key-file k --http 127.0.0.1:0 --database Host=/tmp;Database=growr", "\"4053\" is not the address of a member. Write HOST:PORT, such as 10.0.0.11:4053.")]
    [InlineData("run --member kisumu", "--member works only in a cluster. Add --cluster HOST:PORT, or leave out --member.")]
    [InlineData("backup check", "Unknown command \"check\". Commands of growr backup: verify, list.")]
    [InlineData("backup --to a", "Give it with --passphrase-file PATH or in GROWR_BACKUP_PASSPHRASE.")]
    [InlineData("restore", "Required argument 'FILE' missing for command: 'restore'. See growr restore --help.")]
    [InlineData("dht", "A command is missing. Commands: bootstrap. See growr dht --help.")]
    [InlineData("dht bootstrap --listen 49737", "\"49737\" is not an address to listen on for the DHT.")]
    [InlineData("dht bootstrap --listen [::1]:0", "\"[::1]:0\" is not an address to listen on for the DHT.")]
    [InlineData("dht bootstrap --listen 0.0.0.0:49737", "With --listen 0.0.0.0:49737 others do not know where to reach the node.")]
    [InlineData("dht bootstrap --address 0.0.0.0:49737", "\"0.0.0.0:49737\" is not an address that others can reach.")]
    [InlineData("dht bootstrap --keys relay", "--keys works only with --relay. Add --relay, or leave out --keys.")]
    [InlineData("dht bootstrap --bootstrap somewhere", "\"somewhere\" is not a bootstrap node.")]
    [InlineData("document", "A command is missing. Commands: verify. See growr document --help.")]
    [InlineData("document verify a.pdf", "Option '--signature' is required. See growr document verify --help.")]
    [InlineData("document verify a.pdf --signature a.jws --key did:dht:a", "\"did:dht:a\" is not a did:key that can sign, nor a did:web. Write one such as did:web:loans.example.org.")]
    [InlineData("ussd http://127.0.0.1:1/ussd/africastalking/s", "Option '--phone' is required.")]
    [InlineData("ussd http://127.0.0.1:1/ussd/africastalking/s --phone 0711", "\"0711\" is not a phone number")]
    [InlineData("ussd http://127.0.0.1:1/ussd/hubtel/s --phone +254711000001", "The URL is not a node's address")]
    [InlineData("ussd ftp://127.0.0.1:1/ussd/africastalking/s --phone +254711000001", "must begin with https://")]
    public async Task A_command_that_is_not_understood_ends_with_2_and_one_line_that_says_why(string typed, string says)
    {
        var result = await InProcess.RunAsync(typed.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        Assert.Contains(says, result.Error(UserError.Usage), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_executable_ends_with_the_same_code_and_line()
    {
        var result = await GrowrProcess.RunAsync("lend");
        Assert.Contains("Unknown command", result.Error(UserError.Usage), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--help", "demo")]
    [InlineData("demo --help", "--serve")]
    [InlineData("run --help", "port 0 takes a free port")]
    [InlineData("run --help", "--verify-rate <N>")]
    [InlineData("run --help", "--public-url <URL>")]
    [InlineData("book follow --help", "--limit <N>")]
    [InlineData("book read --help", "--bootstrap <HOST:PORT>")]
    [InlineData("run --help", "--swarm-listen <HOST:PORT>")]
    [InlineData("dht bootstrap --help", "--bootstrap <HOST:PORT>")]
    public async Task Help_is_printed_and_is_no_error(string typed, string says)
    {
        var result = await InProcess.RunAsync(typed.Split(' '));
        Assert.Equal(0, result.ExitCode);
        Assert.Empty(result.Errors);
        Assert.Contains(result.Output, line => line.Contains(says, StringComparison.Ordinal));
    }
}
