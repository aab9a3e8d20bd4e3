using Growr.Actors.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;

namespace Growr.Host.Tests.Web.Portals;

[Collection(typeof(InBrowser))]
public sealed class WithoutGatewaysTests(Chromium chromium) : IAsyncLifetime
{
    private readonly Inspector _inspector = new("");
    private PortalNode _node = null!;

    public async ValueTask InitializeAsync() => _node = await PortalNode.StartAsync(clock: new TestClock());

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task Every_role_joins_replaces_a_forgotten_secret_and_changes_it()
    {
        var lender = await Lender.FoundAsync(_node.Api.Gate, hasProject: false);
        var scene = await new Scene(new(), _node, lender).OpenAsync();
        await using var admin = await Visitor.AsAsync(chromium, await scene.BrowserAsync(), _inspector);
        await using var host =
            await Visitor.AsAsync(chromium, await scene.BrowserAsync(await scene.OperatorAsync()), _inspector);
        foreach (var role in Enum.GetValues<UserType>())
            await WalkAsync(role, UserLifecycle.IsMember(role) ? admin : host);
        await host.GoAsync("node/organizations");
        await host.GoAsync("node");
        await host.FollowAsync("E-mail, for invitations and forgotten passwords");
        await host.SeesAsync("--smtp-from");
        Assert.Equal("", _node.Log.Faults);
        _inspector.Report("no gateways");
    }

    private async Task WalkAsync(UserType role, Visitor helper)
    {
        var hasPin = UserLifecycle.UsesPhone(role);
        var people = UserLifecycle.IsMember(role) ? "office/people" : "node/people";
        var contact = hasPin ? $"+25472200010{(int)role}" : $"person{(int)role}@lake.example";
        string[] secrets = hasPin
            ? ["739154", "582913", "460271"]
            : ["nine goats in the field", "seven hens in the house", "three cows at the river"];
        await using var person = await Visitor.ComeAsync(chromium, _node, "en", _inspector, hasScripts: true);

        await helper.GoAsync(people);
        await helper.SendAsync(
            "invite", "name=Mary Akoth", $"type={role}", $"{(people == "node/people" ? "email" : "phone")}={contact}");
        await person.GoAsync($"join/{await HandedCodeAsync(helper, contact)}");
        await person.SendAsync("join", [$"contact={contact}", .. Twice(secrets[0])]);
        var key = UserLifecycle.NeedsSecondFactor(role) ? await person.ProtectAsync(_node.Clock) : null;
        var id = await person.Page.GetAttributeAsync("body", "data-person");

        await helper.GoAsync($"{people}/{id}");
        await (hasPin ? helper.SendAsync("pin") : helper.SendAsync("password", "spoken=yes"));
        await person.Page.Context.ClearCookiesAsync();
        await person.GoAsync($"forgot/{await HandedCodeAsync(helper, contact)}");
        Assert.DoesNotContain("Get a code by e-mail", await person.TextAsync());
        await person.SendAsync("choose", [$"contact={contact}", .. Twice(secrets[1])]);
        if (key is not null)
        {
            await SignInAsync(person, contact, secrets[1], key: null);
            await person.IsRefusedAsync("secondFactor");
        }
        if (!hasPin)
            await SignInAsync(person, contact, secrets[1], key);

        await person.GoAsync("me");
        await person.SendAsync("secret", [$"currentSecret={secrets[0]}", .. Twice(secrets[2])]);
        await person.IsRefusedAsync("currentSecret");
        await person.SendAsync("secret", [$"currentSecret={secrets[1]}", .. Twice(secrets[2])]);
        await person.SeesAsync("It is changed, and you are signed out on all other devices.");
        await person.Page.Context.ClearCookiesAsync();
        await SignInAsync(person, contact, secrets[2], key);
        Assert.Equal(id, await person.Page.GetAttributeAsync("body", "data-person"));
    }

    private async Task SignInAsync(Visitor person, string contact, string secret, byte[]? key)
    {
        // Each code of an authenticator works once.
        await _node.Node.AdvanceAsync(TimeSpan.FromSeconds(30));
        var factor = key is null ? "" : Totp.Code(key, Totp.StepAt(_node.Clock.GetUtcNow()));
        await person.GoAsync(contact.Contains('@') ? "sign-in?by=email&to=/me" : "sign-in?to=/me");
        await (contact.Contains('@')
            ? person.SendAsync("email", $"email={contact}", $"password={secret}", $"secondFactor={factor}")
            : person.SendAsync("phone", $"phone={contact}", $"pin={secret}"));
    }

    private static async Task<string> HandedCodeAsync(Visitor helper, string contact)
    {
        Assert.Contains($"Mary Akoth {contact}", await helper.ReadAsync("section:has([data-code])"));
        return await helper.ReadAsync("[data-code]");
    }

    private static string[] Twice(string secret) => [$"secret={secret}", $"again={secret}"];
}
