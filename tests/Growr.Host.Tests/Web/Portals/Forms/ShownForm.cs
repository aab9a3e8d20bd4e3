using System.Net;
using System.Text.RegularExpressions;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>A form as a page shows it.</summary>
/// <param name="Name">With the key of its row, if it has one.</param>
/// <param name="Action">Null if its own page takes it.</param>
/// <param name="Inputs">Also the hidden ones.</param>
internal sealed partial record ShownForm(string Name, string? Action, List<ShownForm.Input> Inputs)
{
    public string Kind => Name.Split(':')[0];

    public static IEnumerable<ShownForm> In(string html) =>
        from form in Form().Matches(html)
        let tag = form.Groups[1].Value
        where Attribute(tag, "method") == "post"
        select new ShownForm(Attribute(tag, "data-name")!, Attribute(tag, "action"),
            [.. Control().Matches(form.Value).Select(InputOf)]);

    /// <param name="typed">Another value for a field; null leaves it as it is shown.</param>
    public HttpContent Filled(Func<Input, string?> typed)
    {
        var parts = new MultipartFormDataContent();
        foreach (var input in Inputs)
            if ((typed(input) ?? input.Value) is not { } value)
                continue;
            else if (input.Type == "file")
                parts.Add(new StringContent(value), input.Name, "file.csv");
            else
                parts.Add(new StringContent(value), input.Name);
        return parts;
    }

    private static Input InputOf(Match control)
    {
        var (tag, inner) = (control.Groups["tag"].Value, control.Groups["inner"].Value);
        var (type, isRequired) = (Attribute(tag, "type") ?? tag.Split(' ')[0], Attribute(tag, "required") is not null);
        var options = inner.Split("<option").Skip(1).OrderBy(option => Attribute(option, "selected") is null);
        return new(Attribute(tag, "name")!, type == "text" ? Attribute(tag, "inputmode") ?? type : type, isRequired,
            type switch
            {
                "select" => options.Select(option => Attribute(option, "value")).FirstOrDefault(),
                "checkbox" or "radio" when !isRequired && Attribute(tag, "checked") is null => null,
                _ => Attribute(tag, "value") ?? WebUtility.HtmlDecode(inner),
            })
        {
            FirstChoice = options.Select(option => Attribute(option, "value")).FirstOrDefault(value => value is not ""),
            LastChoice = options.Select(option => Attribute(option, "value")).LastOrDefault(),
        };
    }

    private static string? Attribute(string tag, string name) =>
        Attributes().Matches(tag).FirstOrDefault(one => one.Groups[1].Value == name) is { } found
            ? WebUtility.HtmlDecode(found.Groups[2].Value)
            : null;

    [GeneratedRegex("(?s)<form([^>]*)>.*?</form>")]
    private static partial Regex Form();

    [GeneratedRegex("(?s)<(?<tag>input[^>]*)>|<(?<tag>(select|textarea)[^>]*)>(?<inner>.*?)</(select|textarea)>")]
    private static partial Regex Control();

    [GeneratedRegex("\\s([\\w-]+)(?:=\"([^\"]*)\")?")]
    private static partial Regex Attributes();

    /// <summary>A field. The type of a text is its keyboard, if it has one; a box without a tick has no value.
    /// </summary>
    internal sealed record Input(string Name, string Type, bool IsRequired, string? Value)
    {
        /// <summary>For a list that begins empty; null for other fields.</summary>
        public string? FirstChoice { get; init; }

        public string? LastChoice { get; init; }

        public bool IsTyped => Type is not ("hidden" or "select" or "checkbox" or "radio");
    }
}
