namespace Growr.Features.Projects;

/// <summary>Changes to the texts and pictures of a project. What you leave out stays as it is.</summary>
internal sealed record ProjectTexts
{
    /// <summary>Name, 1 to 80 characters.</summary>
    public string? Name { get; init; }

    /// <summary>Description, up to 4,000 characters.</summary>
    public string? Description { get; init; }

    /// <summary>Address of a small picture, with https.</summary>
    public string? ProfileUrl { get; init; }

    /// <summary>Address of a wide picture, with https.</summary>
    public string? BannerUrl { get; init; }

    /// <summary>Whether people outside the organization can see the project.</summary>
    public bool? IsPublic { get; init; }

    /// <summary>Whether anybody can ask to join the organization for a loan, while the project is public.</summary>
    public bool? IsOpenToNewcomers { get; init; }

    /// <summary>`version` of the project when you read it. CONFLICT if it has changed since.</summary>
    public long? ExpectedVersion { get; init; }
}
