using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Integrations;
using Growr.Features.Investing;
using Growr.Features.Registers;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts;

/// <summary>Access neither comes from a stolen password alone, nor outlives a new one, nor is left out of lists.
/// </summary>
public sealed class StepUpTests(WalletHouse house) : IClassFixture<WalletHouse>
{
    private const string Password = WalletOffice.Password, NewPassword = "eleven hens on the roof";

    private Lender _lender = null!;
    private Caller _admin = null!;

    [Fact]
    public async Task A_key_takes_a_code_of_the_second_factor_and_its_repeat_takes_none()
    {
        await OpenAsync();
        var code = await _lender.Gate.SecondFactorAsync(_admin);

        await RefusedAsync(Codes.Validation, _lender.DoAsync(Key("Till"), _admin));
        await RefusedAsync(Codes.OtpInvalid, _lender.DoAsync(Key("Till", "AAAA-AAAA-AAAA"), _admin));
        var made = await _lender.Gate.DoAsync(_admin, "lost", Key("Till", code));

        Assert.Equal(made.Token, (await _lender.Gate.DoAsync(_admin, "lost", Key("Till", code))).Token);
        await RefusedAsync(Codes.OtpInvalid, _lender.DoAsync(Key("Other", code), _admin));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_new_password_asks_which_keys_stay(bool isForgotten)
    {
        await OpenAsync();
        var own = await _lender.DoAsync(Key("Bank feed"), _admin);
        await _lender.DoAsync(Key("Thief"), _admin);
        var email = (await _lender.AskAsync(new GetUser(_admin.User)))!.Email!;
        var otp = isForgotten ? (await _lender.DoAsync(new ResetPassword(_admin.User))).Otp! : "";

        var asked = await Assert.ThrowsAsync<KeysUndecidedError>(() => ChangeAsync(null));
        Assert.Contains($"Bank feed ({own.Id})", asked.Message, StringComparison.Ordinal);
        await Assert.ThrowsAsync<KeysUndecidedError>(() => ChangeAsync(new("key-mistyped")));
        await ChangeAsync(own.Id);

        Assert.Equal([("Bank feed", ApiKeyStatus.Active), ("Thief", ApiKeyStatus.Revoked)], await KeysAsync());

        Task ChangeAsync(ActorId? kept) => isForgotten
            ? _lender.DoAsync(new SetPassword(email, otp, NewPassword, kept is { } one ? [one] : null), Caller.Public)
            : _lender.DoAsync(new ChangeSecret(Password, NewPassword, kept is { } id ? [id] : null), _admin);
    }

    [Fact]
    public async Task The_page_offers_the_keys_and_revokes_those_that_are_not_ticked()
    {
        await OpenAsync();
        var own = await _lender.DoAsync(Key("Bank feed"), _admin);
        await _lender.DoAsync(Key("Thief"), _admin);
        var browser = await new Scene(new(), house.Portal, _lender).BrowserAsync(_admin);
        string[] typed = [$"currentSecret={Password}", $"secret={NewPassword}", $"again={NewPassword}"];

        var asked = await browser.PostAsync("me", "secret", typed);
        asked.Says("API keys that stay");
        await browser.PostAsync("me", asked.Form("secret", [.. typed, $"keptKeys-{own.Id}=yes"]));

        Assert.Equal([("Bank feed", ApiKeyStatus.Active), ("Thief", ApiKeyStatus.Revoked)], await KeysAsync());
    }

    [Fact]
    public async Task An_investors_new_account_takes_an_authenticator_that_is_a_day_old()
    {
        var office = await OpenAsync();
        var (intent, investor) =
            await office.IntentAsync(await office.SourceAsync(FundingNetwork.Bank, "KES"), 900, "7788");
        await RefusedAsync(Codes.Forbidden, _lender.DoAsync(new ChangeDetails(intent, "9900", Password), investor));

        // The session in which the first authenticator is set up may be a thief's.
        var code = await _lender.Gate.SecondFactorAsync(investor, daysAgo: 0);
        var change = new ChangeDetails(intent, "9900", Password, code);
        await RefusedAsync(Codes.Forbidden, _lender.DoAsync(change, investor));

        house.Portal.Clock.Advance(TimeSpan.FromDays(1));
        await RefusedAsync(Codes.Validation, _lender.DoAsync(change with { SecondFactor = null }, investor));
        Assert.Equal("9900", (await _lender.DoAsync(change, investor)).NewAccount?.InvestorAddress);
    }

    [Fact]
    public async Task Lists_and_counts_include_auditors()
    {
        await OpenAsync();
        var before = (await _lender.AskAsync(new ListMembers())).TotalCount;
        await _lender.DoAsync(new AddMember(
            new() { Type = UserType.Auditor, Name = "Ruth", Email = $"{Ids.NewRandom()}@ahero.example" }));

        var members = await _lender.AskAsync(new ListMembers());
        var counts = await _lender.AskAsync(new ListMemberCounts { Only = _lender.Tenant }, _lender.Operator);

        Assert.Equal(before + 1, members.TotalCount);
        Assert.Contains(members.Edges, edge => edge.Node.Type == UserType.Auditor);
        Assert.Contains(counts.Edges, edge => edge.Node.Type == UserType.Auditor);
    }

    private async Task<WalletOffice> OpenAsync()
    {
        var office = await house.OfficeAsync("KES");
        _lender = office.Lender;
        _admin = await _lender.AdminAsync(by: _lender.Operator);
        return office;
    }

    private CreateApiKey Key(string name, string? code = null) =>
        new(name, [ApiRight.ReadLoans], _lender.Gate.Node.Now.Date.AddYears(1), code);

    private async Task<List<(string, ApiKeyStatus)>> KeysAsync()
    {
        var keys = await _lender.Gate.Get<ApiKeys>().ListAsync(_lender.Tenant);
        return [.. keys.Select(key => (key.Name, key.Status)).Order()];
    }

    private static async Task RefusedAsync(string code, Task work) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<RefusedError>(() => work)).Refusal.Code);
}
