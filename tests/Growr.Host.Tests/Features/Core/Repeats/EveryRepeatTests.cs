using System.Reflection;
using Growr.Features.Core;
using Growr.Features.Integrations;
using Growr.Host.Run;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Core.Repeats;

/// <summary>Plays the stories of <c>stories.txt</c>, while a <see cref="Repeater"/> repeats their commands.</summary>
public sealed class EveryRepeatTests(StoryPlayer player) : IClassFixture<StoryPlayer>
{
    private const string List = "tests/Growr.Host.Tests/Features/Core/Repeats/stories.txt";

    /// <summary>For each story, the mutations that it must carry out.</summary>
    private static readonly ILookup<string, string> Mutations = (
        from line in File.ReadLines(Path.Combine(Sources.Root, List))
        let words = line.Split('#')[0].Split(' ', StringSplitOptions.RemoveEmptyEntries)
        from mutation in words.Skip(1)
        select (Story: words[0], Mutation: mutation)).ToLookup(pair => pair.Story, pair => pair.Mutation);

    /// <summary>All stories, or those of the mutations that <c>MUTATIONS</c> names.</summary>
    public static TheoryData<string> Stories => new(
        from story in Mutations
        where Environment.GetEnvironmentVariable("MUTATIONS")?.Split(' ').Any(story.Contains) ?? true
        select story.Key);

    [Fact]
    public void Every_mutation_of_the_schema_has_a_story()
    {
        var all = UseCaseInfo.In(Composition.Features).Where(info => info.IsCommand).Select(info => info.Name).ToList();
        var listed = Mutations.SelectMany(story => story).ToList();
        var missing = all.Except(listed).ToList();
        Assert.True(missing is [], $"In {List}, name a test that carries out {string.Join(", ", missing)}.");
        Assert.Empty(listed.Except(all));
    }

    [Fact]
    public void Every_command_with_a_receipt_says_how_it_is_repeated()
    {
        var commands = UseCaseInfo.In(Composition.Features).Where(info => info.IsCommand).ToList();
        Assert.Empty(commands.Where(info => info.GetsReceipt == (info.OnRepeat is null)).Select(info => info.Name));
        Assert.All(commands.Where(info => info.GetsReceipt), info =>
        {
            var method = info.Type.GetMethod("RepeatAsync", BindingFlags.Instance | BindingFlags.NonPublic)!;
            var answer = method.ReturnType.GenericTypeArguments[0];
            // The stories show whether a command can run again. An answer is kept only if it holds nothing private.
            var expected = method.DeclaringType == info.Type ? Repeat.OwnAnswer
                : answer == typeof(bool) || answer == typeof(WebhookTest) ? Repeat.KeptAnswer
                : info.OnRepeat!.UsesId ? Repeat.RunAgain
                : Repeat.AlreadyDone;
            Assert.Equal((info.Name, expected), (info.Name, info.OnRepeat!.Answer));
        });
    }

    [Theory, MemberData(nameof(Stories)), Requires(Need.Node)]
    public async Task No_repeat_changes_anything(string story)
    {
        var repeater = new Repeater([.. Mutations[story]]);
        var failure = await Record.ExceptionAsync(() => player.PlayAsync(story, repeater));
        var faults = repeater.Faults();
        Assert.True(faults is [] && failure is null, $"{string.Join('\n', faults)}\n{failure}");
    }
}
