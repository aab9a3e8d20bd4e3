using System.Text.Json;
using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Features.Loans;

public sealed class FailedCheckTests(LendingHouse house)
{
    [Fact]
    public void The_manual_has_the_table_of_the_code()
    {
        var rows = File.ReadLines(Path.Combine(Sources.Root, "docs/reference/criteria.md"))
            .SkipWhile(line => line != "| # | check | code |").Skip(2).TakeWhile(line => line.StartsWith('|'));
        Assert.Equal(Enumerable.Range(1, 16), Checks.All.Select(check => check.Number));
        Assert.Equal(
            Checks.All.Select(check => $"| {check.Number} | {check.Holds} | `{string.Join("`, `", check.Codes)}` |"),
            rows);
    }

    [Fact]
    public async Task Borrower_and_office_get_each_failed_check_as_a_record()
    {
        var project = await house.ProjectAsync("Checked goats");
        var (borrower, person) = await house.BorrowerAsync("+254799000121", standing: "PROBATION");
        var application =
            JsonSerializer.SerializeToNode(await house.ApplicationAsync(borrower, person, project, "60000"))!;
        application["presentations"]!.AsArray().RemoveAll(shown => $"{shown!["credentialId"]}" == "fin");
        var answer = await borrower.AskAsync(Apply, new { id = house.NewCommand(), application });
        var told = Of(answer.GetProperty("errors")[0].GetProperty("extensions"));
        Assert.Equal(
            [
                (Checks.Complete, Codes.VcMissing, "fin", "This credential is required and was not shown."),
                (Checks.Rule, Codes.NotEligible, null, "membership is not in good standing: see the cooperative"),
                (Checks.Limits, Codes.LimitExceeded, null,
                    "the amount is above 50000.00 KES, the largest loan of this project."),
            ],
            told.Take(3));
        Assert.All(told, failed => Assert.Contains(failed.Code, Checks.All[failed.Check - 1].Codes));
        var listed = await house.Admin.DataAsync($$"""
            { declinedApplications(projectKey: "{{project}}") {
                edges { node { failedChecks { check code credentialId words } } } } }
            """);
        Assert.Equal(told, Of(listed.GetProperty("declinedApplications").Nodes().Single()));
    }

    private static List<(int Check, string Code, string? Credential, string Words)> Of(JsonElement told) =>
    [
        .. told.GetProperty("failedChecks").EnumerateArray().Select(one => (
            one.GetProperty("check").GetInt32(), TextOf(one, "code"), one.GetProperty("credentialId").GetString(),
            TextOf(one, "words"))),
    ];
}
