using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Projects;

public sealed class SourceLimitTests
{
    [Fact]
    public void Only_sources_that_take_capital_count_towards_the_limit()
    {
        var full = Enumerable.Range(2, ProjectValidation.FundingSourcesMax - 1)
            .Aggregate(Activated(), (project, number) => project.After(AddFunding(Source($"s{number}"))).Run());
        Assert.Equal(Codes.LimitExceeded, CodeOf(full, AddFunding(Source("next"))));

        var replaced = full.After(SetFunding(FundingStatus.Inactive)).Run().After(AddFunding(Source("next"))).Run();

        Assert.Equal(FundingStatus.Active, replaced.Sources.Find("next")!.Status);
        Assert.Equal(Codes.LimitExceeded, CodeOf(replaced, SetFunding(FundingStatus.Active)));
    }

    private static ProjectCommands.SetFundingStatus SetFunding(FundingStatus status) =>
        new(Id, Next(), Admin, "junior", status);

    private static string CodeOf(Project project, IProjectCommand command) =>
        Decisions.RefusalOf(project.Decide(command, Decisions.Meta(command))).Code;
}
