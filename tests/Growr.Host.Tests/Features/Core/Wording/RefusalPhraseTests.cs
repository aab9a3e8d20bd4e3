using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Wording;
using Growr.Node.Running;
using Growr.Web.Api;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Tests.Features.Core.Wording;

public sealed class RefusalPhraseTests
{
    private static Translation French => Translation.Find("fr")!;

    [Theory]
    [InlineData("goats in project two")]
    [InlineData("Line 5 Traders")]
    [InlineData("{1}")]
    public void A_value_with_the_words_of_a_template_stays_as_it_is(string key)
    {
        Refusal[] refusals =
        [
            NoLoan(key),
            Decision.Refuse(Codes.NotFound, $"There is no loan {key} " + $"in project {1}."),
            new RefusedError(Codes.NotFound, $"There is no loan {key} in project {1}.").Refusal,
        ];
        Assert.All(refusals, one => Assert.Equal(NoLoanInFrench(key), French.Say(one).Message));
    }

    [Fact]
    public void The_reason_that_repeats_a_message_is_translated_like_it()
    {
        var error = RefusedError.Invalid("key", $"There is no loan {"Line 5 Traders"} in project {1}.");
        Assert.Equal($"key: {NoLoanInFrench("Line 5 Traders")}", Assert.Single(French.Say(error.Refusal).Reasons));
    }

    [Fact]
    public async Task An_HTTP_problem_keeps_the_template_of_its_refusal()
    {
        using var body = new MemoryStream();
        var http = new DefaultHttpContext { Request = { Headers = { AcceptLanguage = "fr" } } };
        http.Response.Body = body;
        await HttpProblem.Of(NoLoan("Line 5 Traders")).WriteAsync(http);
        var said = JsonElement.Parse(body.ToArray()).GetProperty("message").GetString();
        Assert.Equal(NoLoanInFrench("Line 5 Traders"), said);
    }

    [Fact]
    public void Our_own_words_in_a_hole_are_translated_as_in_a_stored_refusal()
    {
        var now = DateTimeOffset.UnixEpoch;
        (Refusal Refusal, string Words)[] cases =
        [
            (ValueDate.TooEarly(new(2026, 1, 5), new(2026, 2, 1), "the loan was paid out"), "paid out"),
            (DocumentSize.TooLarge($"aliases can have at most {5} characters"), "at most"),
            (DocumentSize.TooLarge("aliases can have at most 5 characters"), "at most"),
            (new SecretLock(0, 1, now.AddMinutes(5)).RefusalAt(LockPolicy.SignInMessage, now)!, "5 minutes"),
        ];
        var swahili = Translation.Find("sw")!;
        Assert.All(cases, one =>
        {
            Assert.NotNull(one.Refusal.ToPhrase().Template);
            Assert.Equal(swahili.Say(one.Refusal.Message), swahili.Say(one.Refusal).Message);
            Assert.DoesNotContain(one.Words, swahili.Say(one.Refusal).Message, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void A_quoted_value_stays_even_if_it_is_a_message()
    {
        Phrase message = $"\"{"No such loan."}\" is not a factor with at most 4 decimals.";
        Assert.StartsWith("\"No such loan.\" n'est pas", French.Say(message), StringComparison.Ordinal);
    }

    [Fact]
    public void The_template_changes_neither_equality_nor_the_stored_form()
    {
        var (fresh, stored) = (NoLoan("a"), new Refusal(Codes.NotFound, "There is no loan a in project 1."));
        Assert.Equal((stored, stored.GetHashCode(), $"{stored}"), (fresh, fresh.GetHashCode(), $"{fresh}"));
        Assert.Equal(JsonSerializer.Serialize(stored), JsonSerializer.Serialize(fresh));
        Assert.Equal(NoLoanInFrench("a"), French.Say(stored).Message);
    }

    [Fact]
    public void A_replaced_message_loses_the_template() =>
        Assert.Equal("Prêt introuvable.", French.Say(NoLoan("a") with { Message = "No such loan." }).Message);

    private static Refusal NoLoan(string key) => new(Codes.NotFound, $"There is no loan {key} in project {1}.");

    private static string NoLoanInFrench(string key) => $"Il n'y a pas de prêt {key} dans le projet 1.";
}
