using System.Text;
using System.Text.Json.Nodes;
using Growr.Web.Ussd.Gateways;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Tests.Web.Ussd;

/// <summary>The forms of the gateways, in and out.</summary>
public sealed class GatewayTests
{
    [Fact]
    public void Gateways_are_found_by_their_names()
    {
        Assert.Equal(
            ["africastalking 160", "hubtel 182", "hollatags 160"],
            UssdGateways.All.Select(gateway => $"{gateway.Name} {gateway.LengthMax}")
        );
        Assert.IsType<Hubtel>(UssdGateways.Named("hubtel"));
        Assert.Null(UssdGateways.Named("other"));
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("&text=", "")]
    [InlineData("&text=0123%2A2", "0123*2")]
    [InlineData("&text=1**98*", "1**98*")]
    [InlineData("&text=Mama+Zo%C3%A9", "Mama Zoé")]
    public void Africas_Talking_gives_all_answers_so_far(string text, string path) =>
        Assert.Equal(new Dialled("s1", Kenyan, DialStep.Path, path), Read("africastalking", AfricasForm + text));

    [Theory]
    [InlineData("+254711000001")]
    [InlineData("254711000001")]
    public void A_plus_that_is_not_escaped_or_is_missing_changes_nothing(string phone) =>
        Assert.Equal(Kenyan, Read("africastalking", $"sessionId=s1&phoneNumber={phone}&text=")?.Phone);

    [Theory]
    [InlineData("Success")]
    [InlineData("Incomplete")]
    [InlineData("Failed")]
    public void The_end_event_is_not_a_new_start_and_its_input_is_dropped(string status) =>
        Assert.Equal(
            new Dialled("s1", Kenyan, DialStep.End, ""),
            Read("africastalking", $"{AfricasForm}&status={status}&hopsCount=2&input=1234%2A1&errorMessage=")
        );

    [Theory]
    [InlineData(false, "CON Zoé\n1 Loan")]
    [InlineData(true, "END Zoé\n1 Loan")]
    public async Task Africas_Talking_is_answered_in_plain_text(bool isLast, string text) =>
        Assert.Equal(("text/plain; charset=utf-8", text), await AnswerAsync("africastalking", AfricasForm, isLast));

    [Theory]
    [InlineData("Initiation", "Begin", "")]
    [InlineData("initiation", "Begin", "")]
    [InlineData("Response", "Answer", "0123")]
    [InlineData("response", "Answer", "0123")]
    [InlineData("Release", "End", "")]
    [InlineData("release", "End", "")]
    [InlineData("Timeout", "End", "")]
    public void Hubtel_gives_the_last_answer_and_types_in_either_case(string type, string step, string input) =>
        Assert.Equal(
            new Dialled("s1", Ghanaian, Enum.Parse<DialStep>(step), input),
            Read("hubtel", HubtelJson(type))
        );

    [Theory]
    [InlineData("2", 2)]
    [InlineData("\"2\"", 2)]
    [InlineData("null", null)]
    [InlineData("-1", null)]
    [InlineData("99999999999", null)]
    public void The_sequence_of_Hubtel_is_a_number_or_a_string(string json, int? sequence) =>
        Assert.Equal(
            new Dialled("s1", Ghanaian, DialStep.Answer, "0123") { Sequence = sequence },
            Read("hubtel", HubtelJson("Response", $",\"Sequence\":{json}"))
        );

    [Theory]
    [InlineData("\"0244000111\"")]
    [InlineData("\"+233244000111\"")]
    [InlineData("233244000111")]
    public void Hubtel_may_write_numbers_and_names_in_other_ways(string json) =>
        Assert.Equal(
            Ghanaian,
            Read("hubtel", $$"""{"type":"initiation","sessionId":"s1","mobile":{{json}} }""")?.Phone
        );

    [Theory]
    [InlineData("Platform", "Webstore")]
    [InlineData("Operator", "Hubtel-Mall")]
    [InlineData("Operator", "Android POS")]
    public void A_call_of_Hubtel_that_is_not_from_a_phone_network_is_refused(string name, string value) =>
        Assert.Null(Read("hubtel", HubtelJson("Initiation", $",\"{name}\":\"{value}\"")));

    [Theory]
    [InlineData("initiation", "", false, "response", "input")]
    [InlineData("Initiation", ",\"Platform\":\"USSD\"", false, "response", "input")]
    [InlineData("Response", ",\"Platform\":\"USSD\"", true, "release", "display")]
    [InlineData("Timeout", ",\"Platform\":\"USSD\"", false, "release", "display")]
    [InlineData("Initiation", ",\"Operator\":\"mtn\"", false, "Response", "input")]
    [InlineData("Response", ",\"Operator\":\"mtn\"", true, "Release", "display")]
    public async Task Hubtel_is_answered_with_all_required_fields_in_the_case_of_its_API(
        string asked,
        string more,
        bool isLast,
        string type,
        string data
    ) =>
        AssertJson(
            $$"""
            {"SessionId":"s1","Type":"{{type}}","Message":"Zoé\n1 Loan","Label":"Zoé","DataType":"{{data}}",
            "FieldType":"text"}
            """,
            await AnswerAsync("hubtel", HubtelJson(asked, more), isLast)
        );

    [Theory]
    [InlineData("begin", "Begin", "")]
    [InlineData("continue", "Answer", "0123")]
    [InlineData("END", "End", "")]
    public void Hollatags_gives_the_last_answer_in_a_query_or_a_form(string operation, string step, string input)
    {
        var dialled = new Dialled("5456657676", Nigerian, Enum.Parse<DialStep>(step), input);
        Assert.Equal(dialled, Read("hollatags", "", $"?{HollatagsForm(operation)}"));
        Assert.Equal(dialled, Read("hollatags", HollatagsForm(operation)));
    }

    [Fact]
    public void A_national_number_of_Hollatags_is_Nigerian() =>
        Assert.Equal(Nigerian, Read("hollatags", HollatagsForm("begin", "08031234567"))?.Phone);

    [Theory]
    [InlineData("begin", false, "continue", 1)]
    [InlineData("continue", true, "end", 4)]
    [InlineData("end", false, "end", 4)]
    public async Task Hollatags_is_answered_in_JSON(string asked, bool isLast, string operation, int type) =>
        AssertJson(
            $$"""
            {"session_operation":"{{operation}}","session_type":{{type}},"session_id":"5456657676",
            "session_msg":"Zoé\n1 Loan"}
            """,
            await AnswerAsync("hollatags", HollatagsForm(asked), isLast)
        );

    [Theory]
    [InlineData(0, false)]
    [InlineData(1, true)]
    [InlineData(200, true)]
    [InlineData(201, false)]
    public void A_session_ID_has_1_to_200_characters(int length, bool isRead) =>
        Assert.Equal(
            isRead,
            Read("africastalking", $"phoneNumber=254711000001&sessionId={new string('a', length)}") is not null
        );

    [Theory]
    [InlineData("")]
    [InlineData("%&=&%zz=%ff&&")]
    [InlineData("null")]
    [InlineData("[1]")]
    [InlineData("{")]
    [InlineData("sessionId=s1&phoneNumber=0711000001")]
    [InlineData("sessionId=s1&phoneNumber=%2B")]
    [InlineData("sessionId=s1&phoneNumber=254711000001&text=1&text=2")]
    [InlineData("session_id=1&session_msisdn=2348031234567&session_operation=pause")]
    [InlineData("""{"Type":"AddToCart","SessionId":"s1","Mobile":"233244000111"}""")]
    [InlineData("""{"Type":"Response","SessionId":{},"Mobile":"233244000111"}""")]
    [InlineData("""{"Type":"Response","SessionId":"\ud800","Mobile":"233244000111"}""")]
    [InlineData("""{"Type":"Response","SessionId":"s1","Mobile":"233244000111","mobile":"233244000112"}""")]
    public void Garbage_is_read_by_no_gateway(string body) =>
        Assert.All(UssdGateways.All, gateway => Assert.Null(Read(gateway.Name, body)));

    [Fact]
    public void Bytes_that_are_not_UTF8_are_read_by_no_gateway()
    {
        byte[] body = [.. "{\"Type\":\""u8, 0xff, 0xc0, .. "\"}"u8];
        Assert.All(UssdGateways.All, gateway => Assert.Null(gateway.Read(new DefaultHttpContext().Request, body)));
    }

    private static Dialled? Read(string gateway, string body, string query = "")
    {
        var request = new DefaultHttpContext().Request;
        request.QueryString = new QueryString(query);
        return UssdGateways.Named(gateway)!.Read(request, Encoding.UTF8.GetBytes(body));
    }

    private static async Task<(string Type, string Text)> AnswerAsync(string name, string body, bool isLast)
    {
        var gateway = UssdGateways.Named(name)!;
        var context = new DefaultHttpContext();
        using var written = new MemoryStream();
        context.Response.Body = written;
        var dialled = gateway.Read(context.Request, Encoding.UTF8.GetBytes(body));
        Assert.NotNull(dialled);
        await gateway.WriteAsync(context.Response, dialled, new Screen("Zoé\n1 Loan", isLast));
        Assert.Equal<long?>(written.Length, context.Response.ContentLength);
        return (context.Response.ContentType ?? "", Encoding.UTF8.GetString(written.ToArray()));
    }

    private static void AssertJson(string expected, (string Type, string Text) answer)
    {
        Assert.Equal("application/json", answer.Type);
        Assert.Equal(JsonNode.Parse(expected)!.ToJsonString(), JsonNode.Parse(answer.Text)!.ToJsonString());
    }

    private static string HubtelJson(string type, string more = "") =>
        $$"""{"Type":"{{type}}","SessionId":"s1","Mobile":"233244000111","Message":"0123"{{more}} }""";

    private static string HollatagsForm(string operation, string phone = "2348031234567") =>
        $"session_msisdn={phone}&session_operation={operation}&session_msg=0123&session_id=5456657676"
        + "&session_from=%2A7006%23&session_type=1&session_mno=MTN";

    private const string AfricasForm = "sessionId=s1&serviceCode=%2A384%23&phoneNumber=%2B254711000001";
    private const string Kenyan = "+254711000001";
    private const string Ghanaian = "+233244000111";
    private const string Nigerian = "+2348031234567";
}
