using System.Collections.Concurrent;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Credentials;
using Growr.Features.Registers;

namespace Growr.Features.Loans;

/// <summary>Applications that were declined, with the reasons.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Search">Words that must all fit: beginnings of the borrower's name, digits of the phone number, the
/// amount, or the key.</param>
[Named("declinedApplications"), Needs(Act.ReadLoans), ForKeys(ApiRight.ReadLoans)]
internal sealed record ListDeclinedApplications(ProjectKey? ProjectKey = null, string? Search = null)
    : ListQuery<CountedPage<DeclinedApplication>>
{
    protected override async Task<CountedPage<DeclinedApplication>> RunAsync(Call call)
    {
        call.Needs(Scope.OwnOrganization);
        var register = call.Get<OfficeRegisters>().Of(call.OwnTenant);
        var found = (await register.DeclinedAsync())
            .Where(one => ProjectKey is null || one.Value.ProjectKey == ProjectKey)
            .Select(one => new Listed<DeclinedEntry>("", one.Key, one.Value)).ToList();
        if (SearchText.Of(Search) is { } search)
        {
            call.NeedsPeople();
            var people = await BorrowersAsync(call, register, found.Select(one => one.Item.Key));
            found.RemoveAll(one =>
                !search.Fits(people.GetValueOrDefault(one.Item.Key), [one.Item.Amount], one.Item.Key.Value));
        }
        var projects = new ConcurrentDictionary<ProjectKey, Task<ProjectView?>>();
        var page = await Listed<DeclinedEntry>.PageAsync(this, "DECLINED", isDown: false, found, async one =>
        {
            var borrower = (await BorrowersAsync(call, register, [one.Key])).Values.Select(BorrowerName.Of);
            var application = await ApplicationAsync(call, register, one.Key);
            var project = await projects.GetOrAdd(one.ProjectKey, key => call.Node.Projects.Find(call.Tenant, key));
            var failed = application?.Declined is { } why && project is not null
                ? Declines.Explained(why, Presenting.CriteriaOf(project.Offer.EligibilityCriteria))
                : [];
            var shown = DeclinedApplication.Of(
                one, application, call.Caller.KnowsPeople ? borrower.SingleOrDefault() : null);
            return shown with { FailedChecks = [.. failed.Select(check => check.In(call.Caller.Language))] };
        });
        return new(page, found.Count);
    }

    /// <summary>The books do not say whose they were: that is asked of each application.</summary>
    private static async Task<Dictionary<LoanKey, PersonEntry>> BorrowersAsync(
        Call call, Register register, IEnumerable<LoanKey> declined)
    {
        var names = new Dictionary<LoanKey, string>();
        foreach (var keys in declined.Chunk(AtOnce))
        {
            var applications = await Task.WhenAll(keys.Select(key => ApplicationAsync(call, register, key)));
            foreach (var (key, application) in keys.Zip(applications))
                if (application is not null)
                    names[key] = application.Application.SubjectDid;
        }
        var people = await register.BorrowersAsync(names.Values);
        return names.Where(one => people.ContainsKey(one.Value)).ToDictionary(one => one.Key, one => people[one.Value]);
    }

    /// <summary>An application does not change once it is declined.</summary>
    private static async Task<ApplicationView?> ApplicationAsync(Call call, Register register, LoanKey key) =>
        register.Applications.TryGetValue(key, out var known)
            ? known
            : register.Applications[key] = await call.FindApplicationAsync(key);

    private const int AtOnce = 32;
}
