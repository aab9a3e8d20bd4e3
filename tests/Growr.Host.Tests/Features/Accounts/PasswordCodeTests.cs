using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts;

[Slow]
public sealed class PasswordCodeTests : IAsyncLifetime
{
    private const string Old = "nine goats under the tree", New = "seven hens behind the house";

    private PortalNode _node = null!;
    private Lender _lender = null!;
    private Scene _scene = null!;
    private Caller _maker = null!, _owner = null!;

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _lender = await Lender.FoundAsync(_node.Api.Gate, hasProject: false);
        _scene = new(new(), _node, _lender);
        _maker = await _lender.AdminAsync(_lender.Operator);
        _owner = await _lender.AdminAsync(_lender.Operator);
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task A_code_never_gives_its_maker_an_account_that_counts_as_a_second_person()
    {
        var reset = new ResetPassword(_owner.User);
        var code = (await _lender.Gate.DoAsync(_maker, "kept", reset)).Otp!;
        Assert.Equal(code, (await _lender.Gate.DoAsync(_maker, "kept", reset)).Otp);
        Assert.Equal(_maker.User, Assert.Single((await OwnerAsync()).SetUpBy));
        var version = (int)(await OwnerAsync()).Version;
        await RefusedAsync(Codes.Forbidden, _lender.DoAsync(new ConfirmAdmin(_owner.User, version), _maker));

        // The maker keeps the code, or its request, until the account is confirmed.
        await RefusedAsync(Codes.Validation, _lender.DoAsync(new ConfirmAdmin(_owner.User), _lender.Operator));
        await _lender.DoAsync(new ConfirmAdmin(_owner.User, (int)(await OwnerAsync()).Version), _lender.Operator);
        await RefusedAsync(RepeatedCommand.AlreadyDone.Code, _lender.Gate.DoAsync(_maker, "kept", reset));
        await RefusedAsync(Codes.OtpInvalid, UseAsync(code));
        Assert.Empty((await OwnerAsync()).SetUpBy);

        // The maker uses it while the operator speaks to the owner.
        code = await CodeAsync(_maker);
        var confirm = new ConfirmAdmin(_owner.User, (int)(await OwnerAsync()).Version);
        await UseAsync(code.Insert(4, " ").ToUpperInvariant());
        await RefusedAsync(Codes.Conflict, _lender.DoAsync(confirm, _lender.Operator));
        await RefusedAsync(Codes.OtpInvalid, UseAsync(code));
    }

    [Fact]
    public async Task A_code_ends_after_ten_minutes_or_with_its_maker_and_a_day_has_three()
    {
        var late = await CodeAsync(_maker);
        await _node.Node.AdvanceAsync(TimeSpan.FromMinutes(11));
        await RefusedAsync(Codes.OtpExpired, UseAsync(late));
        foreach (var maker in (Caller[])[_maker, await _scene.JoinAsync(UserType.NodeOperator, _lender.Operator)])
        {
            var code = await CodeAsync(maker);
            await _lender.DoAsync(new BlockUser(maker.User, "Dismissed"), _lender.Operator);
            await RefusedAsync(Codes.OtpInvalid, UseAsync(code));
        }
        await RefusedAsync(Codes.RateLimited, CodeAsync(_lender.Operator));
    }

    [Fact]
    public async Task Nobody_gets_a_code_for_an_account_beyond_their_reach()
    {
        var investor = await _scene.JoinAsync(UserType.Investor);
        var auditor = await _scene.JoinAsync(UserType.Auditor);
        var host = await _scene.JoinAsync(UserType.NodeOperator, _lender.Operator);
        var stranger = await Lender.FoundAsync(_lender.Gate, number: 1, hasProject: false);
        var adminAsOperator = _lender.Operator with { User = _maker.User };
        (Caller By, Caller For, string Code)[] refused =
        [
            (_maker, investor, Codes.NotFound), (_maker, host, Codes.NotFound), (_maker, _maker, Codes.IllegalState),
            (_maker, _lender.Agent.Caller, Codes.IllegalState), (stranger.Admin, _owner, Codes.NotFound),
            (_lender.Agent.Caller, _owner, Codes.NotFound), (auditor, _owner, Codes.Forbidden),
            (investor, _owner, Codes.Forbidden), (host, auditor, Codes.NotFound),
            (adminAsOperator, investor, Codes.Forbidden), (adminAsOperator, host, Codes.Forbidden),
        ];
        foreach (var (by, owner, code) in refused)
            await RefusedAsync(code, _lender.DoAsync(new ResetPassword(owner.User), by));
    }

    [Fact]
    public async Task A_changed_password_ends_the_other_sessions_and_an_open_code()
    {
        var elsewhere = await _scene.BrowserAsync(_owner);
        Assert.Equal(200, (await elsewhere.GetAsync("me")).Status);
        var code = await CodeAsync(_maker);
        await RefusedAsync(Codes.Unauthenticated, _lender.DoAsync(new ChangeSecret("a guess", New), _owner));
        await RefusedAsync(Codes.Validation, _lender.DoAsync(new ChangeSecret(Old, "short"), _owner));
        await RefusedAsync(Codes.Validation, _lender.DoAsync(new ChangeSecret(Old, Old), _owner));
        await RefusedAsync(Codes.PinWeak, _lender.DoAsync(new ChangeSecret(Lender.Pin, "1234"), _lender.Agent.Caller));

        await _lender.DoAsync(new ChangeSecret(Old, New), _owner);

        Assert.Equal(307, (await elsewhere.GetAsync("me")).Status);
        await RefusedAsync(Codes.OtpInvalid, UseAsync(code));
        var email = (await OwnerAsync()).Email!;
        await RefusedAsync(Codes.Unauthenticated, _lender.DoAsync(new LoginByEmail(email, Old), Caller.Public));
        await _lender.DoAsync(new LoginByEmail(email, New), Caller.Public);
    }

    private async Task<User> OwnerAsync() => (await _lender.AskAsync(new GetUser(_owner.User)))!;

    private async Task<string> CodeAsync(Caller by) => (await _lender.DoAsync(new ResetPassword(_owner.User), by)).Otp!;

    private async Task UseAsync(string code) =>
        await _lender.DoAsync(new SetPassword((await OwnerAsync()).Email!, code, New), Caller.Public);

    private static async Task RefusedAsync(string code, Task tried) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<RefusedError>(() => tried)).Refusal.Code);
}
