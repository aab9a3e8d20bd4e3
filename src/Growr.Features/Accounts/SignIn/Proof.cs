namespace Growr.Features.Accounts;

/// <summary>By what somebody has just proven who he is.</summary>
internal enum Proof
{
    /// <summary>By an invitation or the setup code; there was no second factor to ask for.</summary>
    Registration,

    /// <summary>By a password or a PIN alone.</summary>
    Secret,

    /// <summary>By a second factor, too.</summary>
    SecondFactor,
}
