using System.Text.RegularExpressions;
using Growr.Features.Core;
using Growr.Features.Core.Wording;
using Growr.Host.Run;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Web.Portals.Forms;

public sealed class EveryCommandTests
{
    private const string Joins = "The form of /join sends registerInvited, which does it for every kind of person.";
    private const string Script = "The script of /wallet sends it, because only the browser has the key.";

    private static readonly Dictionary<string, string> WithoutForm = new()
    {
        ["refreshToken"] = "No person gives it: a browser renews its session by itself, at /session.",
        ["createPairwiseDid"] = "Only a wallet program needs this name. For an application the node makes it itself.",
        ["validateVC"] = "It takes what a program has signed or been told. Every application runs the same check.",
        ["copyRecordToWallet"] = Script,
        ["finishWalletMove"] = Script,
        ["collectHistory"] = Script,
        ["confirmCredentialStored"] = Script,
        ["registerBorrower"] = Joins,
        ["registerInvestor"] = Joins,
        ["registerOriginator"] = Joins,
        ["resumePayouts"] = "It takes a statement as text. The form of /office/money/held does the same with a file.",
    };

    [Fact]
    public void Every_command_has_a_form_or_a_reason()
    {
        var made = PageSources.Files.SelectMany(file => file)
            .SelectMany(text => Regex.Matches(text, @"\b(?:new|static) (?:\w+\.)*(\w+)"))
            .Select(found => found.Groups[1].Value).ToHashSet();
        var without = UseCaseInfo.In(Composition.Features)
            .Where(one => one.IsCommand && !made.Contains(one.Type.Name)).Select(one => one.Name).ToList();
        Assert.True(without.TrueForAll(WithoutForm.ContainsKey),
            $"No page gives: {string.Join(", ", without.Except(WithoutForm.Keys))}");
        Assert.Empty(WithoutForm.Keys.Except(without));
    }

    [Fact]
    public void The_audit_log_has_words_for_every_command_and_file_in_every_language()
    {
        var files =
            from project in (string[])["Growr.Features", "Growr.Web"]
            from file in Directory.EnumerateFiles(
                Path.Combine(Sources.Root, "src", project), "*", SearchOption.AllDirectories)
            where Path.GetExtension(file) is ".cs" or ".razor"
            from use in Regex.Matches(
                File.ReadAllText(file), """(?:FileUse|FileUse \w+ =\s+new|FileAsync\(new)\("(\w+)""")
            select use.Groups[1].Value;
        var actions = Composition.Features.Types.Where(type => type.IsSubclassOf(typeof(UseCase)))
            .Select(UseCaseInfo.Of).Where(one => one.IsCommand).Select(one => one.Name).Concat(files).ToList();
        foreach (var code in Translation.All.Select(language => language.Code))
            Assert.True(actions.Except(AuditWords.Catalog.Find(code)?.Texts.Keys ?? []).ToList() is var missing
                && missing is [], $"Add to Wording/Audit/{code}.json: {string.Join(", ", missing)}");
    }
}
