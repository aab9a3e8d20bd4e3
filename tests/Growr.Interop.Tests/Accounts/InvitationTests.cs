using System.Text.Json;

namespace Growr.Interop.Tests.Accounts;

public sealed class InvitationTests
{
    [Fact]
    public async Task Codes_come_by_mail_and_text_message_alone_and_whoever_has_them_registers()
    {
        var folder = Directory.CreateTempSubdirectory("growr-invitations-");
        try
        {
            await using var post = await PostOffice.OpenAsync();
            await using var node = await InvitedNode.StartAsync(folder.FullName, post.SmtpPort, post.SmsPort);
            var told = await node.InviteAdminAsync();
            Assert.Equal((JsonValueKind.Null, "EMAIL"), (told.GetProperty("otp").ValueKind, told.GetProperty("sentBy").GetString()));
            var mail = await post.NextAsync();
            Assert.Equal(("node@growr.example", "admin@ahero.example"), (mail.GetProperty("from").GetString(), Assert.Single(mail.GetProperty("to").EnumerateArray()).GetString()));
            var mailed = PostOffice.CodeIn(Plain(mail.GetProperty("mail").GetString()!));
            var admin = await node.RegisterAdminAsync(mailed);

            await post.RefuseAsync(times: 0, status: 0);
            told = await node.DataAsync(admin, """mutation { addMember(commandId: "m2", member: { type: BORROWER, name: "Bea", phone: "+254700000001" }) { otp sentBy } }""");
            Assert.Equal((JsonValueKind.Null, "SMS"), (told.GetProperty("otp").ValueKind, told.GetProperty("sentBy").GetString()));
            var sms = (await post.NextAsync()).GetProperty("sms");
            Assert.Equal("+254700000001", sms.GetProperty("to").GetString());
            var texted = PostOffice.CodeIn(sms.GetProperty("text").GetString()!);
            await node.DataAsync(null, $$"""mutation { registerBorrower(commandId: "r1", phone: "+254700000001", otp: "{{texted}}", pin: "4829") { accessToken } }""");

            const string Login = """mutation { loginByPhone(commandId: "l1", phone: "+254700000001", pin: "4829") { accessToken } }""";
            Assert.Equal("PIN_INVALID", await node.CodeAsync(null, Login.Replace("4829", "4830", StringComparison.Ordinal)));
            Assert.Equal("UNAUTHENTICATED", await node.CodeAsync(null, Login));
            var code = PostOffice.SignInCodeIn((await post.NextAsync()).GetProperty("sms").GetProperty("text").GetString()!);
            var withCode = Login.Replace("4829\"", $"4829\", otp: \"{code}\"", StringComparison.Ordinal);
            var came = await node.DataAsync(null, withCode);
            Assert.Equal($"{came}", $"{await node.DataAsync(null, withCode)}");       // a lost answer
            Assert.Equal("OTP_INVALID", await node.CodeAsync(null, withCode.Replace("l1", "l2", StringComparison.Ordinal)));

            var said = await node.StopAsync();
            Assert.DoesNotContain(code, said, StringComparison.Ordinal);
            Assert.DoesNotContain(mailed, said, StringComparison.Ordinal);
            Assert.DoesNotContain(texted, said, StringComparison.Ordinal);
            Assert.DoesNotContain(PostOffice.Password, said, StringComparison.Ordinal);
        }
        finally { folder.Delete(recursive: true); }
    }

    [Fact]
    public async Task An_invitation_that_was_not_taken_is_sent_after_a_restart_and_its_code_lies_in_no_file()
    {
        var folder = Directory.CreateTempSubdirectory("growr-invitations-");
        try
        {
            await using var post = await PostOffice.OpenAsync();
            await post.RefuseAsync(times: 1, status: 451);
            await using (var first = await InvitedNode.StartAsync(folder.FullName, post.SmtpPort, post.SmsPort))
            {
                await first.InviteAdminAsync();
                Assert.Equal("mail", (await post.NextAsync()).GetProperty("refused").GetString());
                await first.SaysAsync("the mail server answered 451; trying again in 1 min");
                await first.StopAsync();
            }
            await using var second = await InvitedNode.StartAsync(folder.FullName, post.SmtpPort, post.SmsPort);
            var code = PostOffice.CodeIn(Plain((await post.NextAsync()).GetProperty("mail").GetString()!));
            await second.RegisterAdminAsync(code);
            await second.StopAsync();
            foreach (var file in Directory.GetFiles(folder.FullName, "accounts.db*"))
                Assert.Equal(-1, File.ReadAllBytes(file).AsSpan().IndexOf(System.Text.Encoding.ASCII.GetBytes($"code {code}")));
        }
        finally { folder.Delete(recursive: true); }
    }

    /// <summary>A mail's text with its soft line ends taken away.</summary>
    internal static string Plain(string mail) =>
        mail.Replace("=\r\n", "", StringComparison.Ordinal).ReplaceLineEndings(" ");
}
