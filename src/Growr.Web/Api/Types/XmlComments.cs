using System.Reflection;
using System.Text;
using System.Text.Json;
using System.Xml;

namespace Growr.Web.Api.Types;

/// <summary>What the comments in the code say of types and their members; the compiler writes them beside each assembly.</summary>
internal sealed class XmlComments
{
    private readonly Dictionary<string, string> _summaries = [];
    private readonly HashSet<Assembly> _read = [];

    /// <summary>The comments of one assembly. Where its file was not installed with it there are none.</summary>
    private void Read(Assembly assembly)
    {
        if (!_read.Add(assembly)) return;
        var file = Path.Combine(AppContext.BaseDirectory, $"{assembly.GetName().Name}.xml");
        if (!File.Exists(file)) return;
        using var reader = XmlReader.Create(file);
        while (reader.ReadToFollowing("member"))
        {
            var name = reader.GetAttribute("name")!;
            if (name[0] == 'M') continue;       // methods are no fields of the API
            using var member = reader.ReadSubtree();
            if (member.ReadToFollowing("summary")) _summaries[name] = TextOf(member);
        }
    }

    public string? Of(Type type) => Find(type, $"T:{NameOf(type)}");

    public string? Of(MemberInfo member) => Find(
        member.DeclaringType!, $"{(member is FieldInfo ? 'F' : 'P')}:{NameOf(member.DeclaringType!)}.{member.Name}");

    private string? Find(Type type, string name)
    {
        Read(type.Assembly);
        return _summaries.GetValueOrDefault(name);
    }

    private static string NameOf(Type type) =>
        (type.IsGenericType ? type.GetGenericTypeDefinition() : type).FullName!.Replace('+', '.');

    private static string TextOf(XmlReader summary)
    {
        var text = new StringBuilder();
        while (summary.Read() && summary.Name != "summary")
            if (summary.NodeType is XmlNodeType.Text or XmlNodeType.SignificantWhitespace or XmlNodeType.Whitespace) text.Append(summary.Value);
            else if (summary.GetAttribute("cref") is { } named) text.Append(Shown(named));
        return string.Join(' ', text.ToString().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>A member that a comment names, as the API names it.</summary>
    private static string Shown(string named)
    {
        var name = named[(named.LastIndexOf('.') + 1)..];
        return named[0] == 'P' ? JsonNamingPolicy.CamelCase.ConvertName(name) : named[0] == 'F' ? JsonNamingPolicy.SnakeCaseUpper.ConvertName(name) : name;
    }
}
