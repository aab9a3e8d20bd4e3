using System.Text.RegularExpressions;
using Growr.Host.Tests.Support;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Growr.Host.Tests.Features.Core.Wording;

/// <summary>A text of the sources.</summary>
/// <param name="File">Where it is written.</param>
/// <param name="Template">Its text, with {0}, {1} and so on for what is filled in.</param>
/// <param name="IsMessage">Whether it is a sentence, or known to be a part of one.</param>
/// <param name="Holes">The code of what is filled in.</param>
internal sealed record SourceMessage(string File, string Template, bool IsMessage, string[] Holes);

/// <summary>Finds what clients may be told: every sentence in the rooms that refuse, unless it is a fault.</summary>
internal static partial class SourceMessages
{
    private static readonly Lazy<List<SourceMessage>> Parsed =
        new(() => [.. Under(Path.Combine(Sources.Root, "src"))]);

    public static IReadOnlyList<SourceMessage> All => Parsed.Value;

    private static IEnumerable<SourceMessage> Under(string sources) =>
        from path in Rooms.SelectMany(room =>
                Directory.EnumerateFiles(Path.Combine(sources, room), "*.cs", SearchOption.AllDirectories).Order())
            .Append(Path.Combine(sources, "Growr.Node/Running/RefusedError.cs"))
            .Append(Path.Combine(sources, "Growr.Node/Running/StoppedRouter.cs"))
            .Append(Path.Combine(sources, "Growr.Actors.Rules/Accounting/ProvisionTable.cs"))
        let file = Path.GetRelativePath(sources, path).Replace('\\', '/')
        where !NotForClients.Any(part => file.Contains(part, StringComparison.Ordinal))
        from text in CSharpSyntaxTree.ParseText(File.ReadAllText(path)).GetRoot()
            .DescendantNodes(node => !IsText(node) && !IsForOperators(node) && !IsForPages(node)).Where(IsText)
        from named in Variants((ExpressionSyntax)text)
        let parts = WithoutName(named)
        let template = TemplateOf(parts)
        let isMessage = text.FirstAncestorOrSelf<MethodDeclarationSyntax>()?.Identifier.Text != nameof(ToString)
            && (Sentence().IsMatch(template) || IsPhrase(file, text, template))
        select new SourceMessage(file, template, isMessage && template != "{0}",
            [.. parts.OfType<ExpressionSyntax>().Select(hole => $"{hole}")]);

    private static bool IsText(SyntaxNode node) => node switch
    {
        InterpolatedStringExpressionSyntax => true,
        BinaryExpressionSyntax sum => sum.IsKind(SyntaxKind.AddExpression) && (IsText(sum.Left) || IsText(sum.Right)),
        _ => node.IsKind(SyntaxKind.StringLiteralExpression),
    };

    /// <summary>Words that are put into a sentence elsewhere.</summary>
    private static bool IsPhrase(string file, SyntaxNode text, string template) =>
        TakesPhrase().IsMatch($"{text.FirstAncestorOrSelf<InvocationExpressionSyntax>()?.Expression}")
        || (WithPhrases.Contains(Path.GetFileNameWithoutExtension(file)) && Words().IsMatch(template));

    // A kind of proposal describes itself in the words of pages, which have their own catalog.
    private static bool IsForPages(SyntaxNode node) =>
        node is ElementAccessExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.Text: "T" } };

    private static bool IsForOperators(SyntaxNode node) => node switch
    {
        AttributeSyntax => true,
        ObjectCreationExpressionSyntax made => Fault().IsMatch(made.Type.ToString()),
        InvocationExpressionSyntax call => Logging().IsMatch(call.Expression.ToString()),
        _ => false,
    };

    /// <summary>Each way in which a text can come out, as words (strings) and holes (expressions).</summary>
    private static IEnumerable<object[]> Variants(ExpressionSyntax text) => text switch
    {
        LiteralExpressionSyntax { Token.Value: string words } => [[words]],
        ParenthesizedExpressionSyntax inner => Variants(inner.Expression),
        ConditionalExpressionSyntax choice when IsText(choice.WhenTrue) || IsText(choice.WhenFalse) =>
            [.. Variants(choice.WhenTrue), .. Variants(choice.WhenFalse)],
        BinaryExpressionSyntax sum when IsText(sum) => Joined([Variants(sum.Left), Variants(sum.Right)]),
        InterpolatedStringExpressionSyntax mixed => Joined(mixed.Contents.Select(part => part switch
        {
            InterpolationSyntax hole => Variants(hole.Expression),
            _ => [[DoubledBrace().Replace(((InterpolatedStringTextSyntax)part).TextToken.ValueText, "$1")]],
        })),
        _ => [[text]],
    };

    private static IEnumerable<object[]> Joined(IEnumerable<IEnumerable<object[]>> parts) => parts.Aggregate(
        (starts, ends) => from start in starts from end in ends select (object[])[.. start, .. end]);

    /// <summary>The path in front of a reason is not translated, so it is no part of the template.</summary>
    private static object[] WithoutName(object[] parts)
    {
        if (!Name().IsMatch(TemplateOf(parts)))
            return parts;
        var last = Array.FindIndex(parts, part => part is string words && words.Contains(':'));
        return [((string)parts[last]).Split(':', 2)[1].TrimStart(), .. parts[(last + 1)..]];
    }

    private static string TemplateOf(object[] parts)
    {
        var holes = 0;
        return string.Concat(parts.Select(part => part as string ?? $"{{{holes++}}}"));
    }

    [GeneratedRegex(@"^(?=.*[a-z]{2})(?=.* )[^\n]*([.?]|[.:] \{\d+\})$")]
    private static partial Regex Sentence();

    [GeneratedRegex(@"[a-z]{2} [a-z]|\} [a-z]{3}")]
    private static partial Regex Words();

    [GeneratedRegex(@"^([a-z][\w.\[\]{}]*: |\{0\}[\w.{}]*: [a-z])")]
    private static partial Regex Name();

    [GeneratedRegex(@"([{}])\1")]
    private static partial Regex DoubledBrace();

    [GeneratedRegex(@"(Illegal\w*|TooEarly|TooLarge)$")]
    private static partial Regex TakesPhrase();

    [GeneratedRegex(
        @"^(Unreachable|Invalid(Operation|Data)|Argument\w*|IO|Crypto\w+|AskTimeout|NotSupported|PeerLost)Ex"
        + "|^(Checkpoint|DbUpdate)Exception$|^UserError$")]
    private static partial Regex Fault();

    [GeneratedRegex(@"([lL]og|GetLogger\(.*\)\s*)\.\w+$|^\.Log\w+$|\.(WithGauge|Clash)$")]
    private static partial Regex Logging();

    private static readonly string[] Rooms =
    [
        .. from project in new[] { "Growr.Actors.Rules", "Growr.Actors" }
           from module in new[] { "Common", "Funding", "Identity", "Investing", "Lending", "Payments", "Projects" }
           select $"{project}/{module}",
        "Growr.Actors.Rules/Statements", "Growr.Actors.Rules/Tenancy", "Growr.Actors.Rules/Rails",
        "Growr.Actors.Rules/Origination",
        "Growr.Actors.Rules/Marketplace/Remote", "Growr.Actors.Rules/Marketplace/Ledgers",
        "Growr.Node/Tenancy", "Growr.Features", "Growr.Web/Api", "Growr.Web/Endpoints", "Growr.Web/Http",
    ];

    private static readonly string[] WithPhrases =
    [
        "CriteriaProblems", "CriteriaReader", "DocumentSize", "LoanChecks", "OpenBusiness", "SecretLock", "TypedAmount",
        "UserLifecycle", "ValueDates",
    ];

    private static readonly string[] NotForClients =
    [
        // These write for the log and the command line.
        "Backups/Age/", "Backups/Archives/", "Backups/Places/", "Backups/BackupJob", "Backups/BackupRun",
        "Backups/BackupAlert", "Backups/BackupKeeper", "Backups/Keeping/", "Copies/OrganizationCopies",
        "GoingBack/GoingBackJob", "Databases/Servers/", "Journal/ServerSession",
        // Letters, papers and text messages have languages of their own.
        "Delivery/Letter", "Delivery/S", "Delivery/Outbox", "Delivery/Checked", "Delivery/Delivery",
        "Features/Documents/", "Features/Texts/", "Core/Wording/", "OtherPostings", "/obj/",
        "Guarantees/GuaranteePaper",
        // Descriptions of the schema, and help of the command line.
        "ArgumentWords", "FederationFields", "GrowrSchema", "JsonScalar", "LinkedFields", "TextScalar", "UseCaseFields",
        "KnownDocuments", "ApiMetrics", "AddressSecret",
        // For wallets' programmers, in ASCII as RFC 6749 demands.
        "IssuanceDesk", "KeyProof",
        // Metrics, and the log of the network.
        "CheckpointStore", "NetworkMetrics", "Neighbourhood", "WitnessingUpkeep", "RestoreCheck", "RailMetrics",
        "WalletMetrics", "SpendingMetrics",
        // Between members of a cluster.
        "/RejectJson", "/Rejected.cs", "EntityActors", "HomeFence", "WireTypes",
    ];
}
