namespace Growr.Actors.Marketplace;

/// <summary>How far this node trusts another. It says nothing about the credentials that the other issues.</summary>
public enum NodeTrust
{
    /// <summary>Nothing is known about it.</summary>
    Unknown,

    /// <summary>A trusted node trusts it.</summary>
    Introduced,

    /// <summary>The operator trusts it.</summary>
    Trusted,

    /// <summary>The operator has blocked it. Nothing of it is shown or passed on.</summary>
    Blocked,
}
