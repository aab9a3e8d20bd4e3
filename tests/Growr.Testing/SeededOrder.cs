using Xunit.v3;

namespace Growr.Testing;

/// <summary>Orders tests by the seed and their names. xunit's own order also depends on the checkout's path.</summary>
public sealed class SeededOrder : ITestCaseOrderer, ITestCollectionOrderer
{
    IReadOnlyCollection<T> ITestCaseOrderer.OrderTestCases<T>(IReadOnlyCollection<T> testCases) =>
        [.. testCases.OrderBy(one => Depth.SeedOf(Depth.Seed, one.TestCaseDisplayName))];

    // Declared collections run many classes in turn. If one began late, it would end the run alone on one core.
    IReadOnlyCollection<T> ITestCollectionOrderer.OrderTestCollections<T>(IReadOnlyCollection<T> testCollections) =>
    [
        .. testCollections.OrderBy(one => one.TestCollectionClassName is null)
            .ThenBy(one => Depth.SeedOf(Depth.Seed, one.TestCollectionDisplayName.Split(" (id:")[0])),
    ];
}
