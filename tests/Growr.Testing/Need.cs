namespace Growr.Testing;

/// <summary>What a test needs beside the .NET SDK. <c>tests/setup</c> installs all of it.</summary>
public enum Need
{
    /// <summary>The server, its tools and PgBouncer.</summary>
    PostgreSql,

    /// <summary>Node.js and the packages of tests/peers.</summary>
    Node,

    /// <summary>Chromium.</summary>
    Browser,

    /// <summary>Namespaces and mounts.</summary>
    Root,

    /// <summary>Git with the whole history, and another build of the sources.</summary>
    Build,

    /// <summary>curl, OpenSSL, age, SeaweedFS, and the programs that read the files of deploy/.</summary>
    Tools,

    /// <summary>litecoind, a chain node with the code of Bitcoin Core 0.21.</summary>
    Chain,

    /// <summary>Minutes, or the peers of <c>tests/setup deep</c>. Only the deep run has such a test.</summary>
    Deep,
}
