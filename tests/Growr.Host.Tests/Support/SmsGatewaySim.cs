using System.Collections.Concurrent;
using System.Net;
using System.Text;
using Growr.Features.Accounts.Delivery;
using Growr.Host.Tests.Run;
using Growr.Node.Running;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Growr.Host.Tests.Support;

/// <summary>Africa's Talking and Twilio on this machine. Like them, it takes a repeat as another message.</summary>
internal sealed class SmsGatewaySim(WebApplication app) : IAsyncDisposable
{
    public const string Sid = "AC" + Zeros, Zeros = "00000000000000000000000000000000", Token = "the-token";
    public const string AfricasTalking = "africastalking:lakeside", Twilio = $"twilio:{Sid}";

    private int _ids;

    /// <summary>All requests with the right credentials.</summary>
    public ConcurrentQueue<Message> Got { get; } = [];

    /// <summary>Answers in place of taking the message.</summary>
    public RequestDelegate? Instead { get; set; }

    /// <summary>Runs between taking a message and saying so.</summary>
    public Func<Message, Task> BeforeAnswer { get; set; } = _ => Task.CompletedTask;

    public string Url => app.Urls.First();

    public static async Task<SmsGatewaySim> StartAsync()
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Services.AddSingleton<IHostLifetime, CommandLifetime>();
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        var app = builder.Build();
        var sim = new SmsGatewaySim(app);
        app.Run(sim.TakeAsync);
        await app.StartAsync();
        return sim;
    }

    public SmsSettings Settings(string gateway) => SmsOptionsTests.Read(
        $"--sms {gateway} --sms-api {Url} --sms-from NEWS --sms-codes-from CODES --sms-replies {Handset.Secret}");

    public async Task<string> CodeAsync(string phone)
    {
        await Wait.UntilAsync(() => Got.Any(one => one.To == phone));
        return TextInbox.CodeIn(Got.Last(one => one.To == phone).Text);
    }

    public static RequestDelegate Answer(int status, string body) => http =>
    {
        http.Response.StatusCode = status;
        return http.Response.WriteAsync(body);
    };

    public static RequestDelegate Recipient(int code, string status, string id = "None") => Answer(201, $$"""
        {"SMSMessageData": {"Message": "Sent to 0/1 Total Cost: 0", "Recipients": [{"statusCode": {{code}},
          "number": "+254711000091", "status": "{{status}}", "cost": "0", "messageId": "{{id}}"}] } }
        """);

    public static RequestDelegate Error(int status, int code) =>
        Answer(status, $$"""{"code": {{code}}, "message": "Not to +254711000091", "status": {{status}} }""");

    public static Task Cut(HttpContext http)
    {
        http.Abort();
        return Task.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        await app.StopAsync();
        await app.DisposeAsync();
    }

    private async Task TakeAsync(HttpContext http)
    {
        var form = (await http.Request.ReadFormAsync()).ToDictionary(one => one.Key, one => $"{one.Value}");
        var (path, headers) = (http.Request.Path, http.Request.Headers);
        var isTwilio = path == $"/2010-04-01/Accounts/{Sid}/Messages.json";
        if (isTwilio
            ? headers.Authorization != $"Basic {Convert.ToBase64String(Encoding.UTF8.GetBytes($"{Sid}:{Token}"))}"
            : path != "/version1/messaging" || headers["apikey"] != Token || form["username"] != "lakeside")
        {
            await (isTwilio ? Error(401, 20003) : Answer(401, "The supplied authentication is invalid"))(http);
            return;
        }
        var (id, instead) = ($"id{Interlocked.Increment(ref _ids)}", Instead);
        var message = isTwilio
            ? new Message(id, form["To"], form["Body"], form.GetValueOrDefault("From"), form)
            : new Message(id, form["to"], form["message"], form.GetValueOrDefault("from"), form);
        Got.Enqueue(message);
        await BeforeAnswer(message);
        await (instead ?? (isTwilio ? Answer(201, $$"""{"sid": "{{id}}", "status": "queued", "error_code": null}""")
            : headers.Accept == "application/json" ? Recipient(101, "Success", id)
            : Answer(201, "<AfricasTalkingResponse/>")))(http);
    }

    public sealed record Message(string Id, string To, string Text, string? From, Dictionary<string, string> Form);
}
