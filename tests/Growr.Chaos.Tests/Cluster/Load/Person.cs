using System.Text.Json;
using Growr.Actors.Tenancy;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>Somebody with a session, who renews it when its home has changed.</summary>
internal sealed class Person(LoadBalancer balancer, Recorder recorder)
{
    private readonly SemaphoreSlim _renewing = new(1);
    private string? _refreshToken;
    private string _email = "";
    private Func<long, string>? _codeAt;
    private long _usedStep;

    public string Id { get; private set; } = "";

    public string? Token { get; private set; }

    /// <summary>How many refresh tokens the session has handed out.</summary>
    public int Tokens { get; private set; }

    /// <summary>A request that renews the session as it is now.</summary>
    public string Renewal() =>
        Mutation("refreshToken", recorder.Next(), $"refreshToken: \"{_refreshToken}\"", SignedIn);

    /// <summary>Returns a way back to the session as it is now, which is the one that a backup knows.</summary>
    public Action Remember()
    {
        var kept = _refreshToken;
        return () => _refreshToken = kept;
    }

    public static string Mutation(string field, int command, string arguments, string? selection) =>
        $$"""mutation { {{field}}(commandId: "{{command}}" {{arguments}}) {{(selection is null ? "" : $"{{ {selection} }}")}} }""";

    public async Task RegisterAsync(string field, string arguments)
    {
        Take(await ChangeAsync(field, arguments, SignedIn));
        recorder.People.Enqueue(this);
    }

    /// <summary>Of an operator's node, which lends only once it has one.</summary>
    public string RecoveryKey { get; private set; } = "";

    public async Task RegisterOperatorAsync(string setupCode)
    {
        await RegisterAsync(
            "registerOperator",
            $"""setupCode: "{setupCode}", name: "Olive", email: "olive@node.example", {Office.Password}""");
        await AddSecondFactorAsync();
        var key = await AskAsync("{ newRecoveryKey { secret recipient } }");
        RecoveryKey = key.Text("secret");
        await ChangeAsync("setBackupRecipient", $"recipient: \"{key.Text("recipient")}\"", selection: null);
    }

    public async Task RegisterAdminAsync(string email, string otp)
    {
        _email = email;
        await RegisterAsync("registerOriginator", $"{email}, otp: \"{otp}\", {Office.Password}");
        await AddSecondFactorAsync();
    }

    /// <summary>For an admin whose session has ended.</summary>
    public async Task SignInAsync()
    {
        await Wait.UntilAsync("the authenticator shows another code", () => Step > _usedStep);
        Token = null;
        var code = _codeAt!(_usedStep = Step);
        Take(await ChangeAsync("loginByEmail", $"{_email}, {Office.Password}, secondFactor: \"{code}\"", SignedIn));
    }

    private static long Step => Totp.StepAt(TimeProvider.System.GetUtcNow());

    private async Task AddSecondFactorAsync()
    {
        var secret = Totp.Secret((await ChangeAsync("beginSecondFactor", "", "secret")).Text("secret"));
        _codeAt = step => Totp.Code(secret, step);
        var code = _codeAt(_usedStep = Step);
        var confirmed = await ChangeAsync("confirmSecondFactor", $"code: \"{code}\"", $"signedIn {{ {SignedIn} }}");
        Tokens = 0;
        Take(confirmed.GetProperty("signedIn"));
    }

    public Task<JsonElement> ChangeAsync(string field, string arguments, string? selection) =>
        AskAsync(Mutation(field, recorder.Next(), arguments, selection));

    /// <exception cref="InvalidDataException">The request was refused for good.</exception>
    public async Task<JsonElement> AskAsync(string document, bool isMeasured = false)
    {
        while (true)
        {
            var token = Token;
            var answer = await balancer.AskAsync(document, token, isMeasured);
            if (answer.Status != 401 || token is null)
                return answer.Value;
            await RenewAsync(token);
        }
    }

    /// <summary>A measured request may be waiting for this one.</summary>
    private async Task RenewAsync(string refused)
    {
        await _renewing.WaitAsync();
        try
        {
            if (Token == refused)
                Take((await balancer.AskAsync(Renewal(), token: null, isMeasured: true)).Value);
        }
        finally
        {
            _renewing.Release();
        }
    }

    private void Take(JsonElement session)
    {
        (Id, Token) = (session.Text("user.id"), session.Text("accessToken"));
        _refreshToken = session.Text("refreshToken");
        Tokens++;
    }

    private const string SignedIn = "accessToken refreshToken user { id }";
}
