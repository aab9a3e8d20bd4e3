using System.Reflection;
using Xunit.Sdk;
using Xunit.v3;

namespace Growr.Testing;

/// <summary>
/// Gives each test the trait <c>Suite</c> from the <see cref="TestPlan"/>. Both <c>tests/run</c> and
/// <c>dotnet test</c> select by that trait, so they cannot disagree.
/// </summary>
public sealed class PlannedTestFramework : XunitTestFramework
{
    protected override ITestFrameworkDiscoverer CreateDiscoverer(Assembly assembly) =>
        new Discoverer(new XunitTestAssembly(assembly, version: assembly.GetName().Version));

    private sealed class Discoverer(IXunitTestAssembly assembly) : XunitTestFrameworkDiscoverer(assembly)
    {
        private readonly TestPlan _plan = new(File.ReadLines(Path.Combine(AppContext.BaseDirectory, "plan.txt")));
        private readonly ChangedTests _changed = new(Environment.GetEnvironmentVariable("CHANGED_FILES") ?? "");

        protected override ValueTask<bool> FindTestsForMethod(
            IXunitTestMethod testMethod,
            ITestFrameworkDiscoveryOptions discoveryOptions,
            Func<ITestCase, ValueTask<bool>> discoveryCallback) =>
            base.FindTestsForMethod(
                testMethod, discoveryOptions, test => discoveryCallback(WithSuite((XunitTestCase)test)));

        private XunitTestCase WithSuite(XunitTestCase test)
        {
            var hasChanged = _changed.Contains(test.TestClassName, test.SourceFilePath);
            var suite = _plan.SuiteOf($"{test.TestClassName}.{test.TestMethodName}", test.Traits, hasChanged);
            test.Traits["Suite"] = [suite];
            return test;
        }
    }
}
