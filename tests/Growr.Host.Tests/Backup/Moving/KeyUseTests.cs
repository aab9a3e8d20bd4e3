using System.Collections.Concurrent;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using Growr.Features.Core;
using Growr.Host.Run;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>A move loses what the node's keys have made, so key-uses.txt must account for each use.</summary>
public sealed class KeyUseTests
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance
        | BindingFlags.Static | BindingFlags.DeclaredOnly;

    // Data keys travel, and opening makes nothing.
    private static readonly string[] Harmless =
        ["Of", "RenewalsOf", "Seal", "Open", "KeyOf", "OpenAlike", "ToString", "Forget"];

    [Fact]
    public void Every_use_of_the_keys_says_what_becomes_of_it_in_a_move()
    {
        var declared = File.ReadLines($"{Sources.Root}/tests/Growr.Host.Tests/Backup/Moving/key-uses.txt")
            .Where(line => line is not ("" or ['#', ..])).ToList();
        var found = UsesIn(Composition.Features.Assemblies.SelectMany(assembly => assembly.GetTypes())).ToList();
        var differences = found.Except(declared).Select(use => $"Add to key-uses.txt: {use}")
            .Concat(declared.Except(found).Select(use => $"Remove from key-uses.txt: {use}")).ToList();
        Assert.True(differences is [], string.Join('\n', differences));
    }

    [Fact]
    public void A_use_is_found_in_a_lambda_of_another_assembly() => Assert.Equal(
        ["KeyUseTests AccountKeys.Lookup 1"], UsesIn(Undeclared.Method.DeclaringType!));

    private static Func<AccountKeys, string> Undeclared => keys => keys.Lookup("voucher", "1");

    private static IEnumerable<string> UsesIn(params IEnumerable<Type> types) =>
        from type in types
        where Outermost(type) != typeof(OrganizationKeys)
        from method in type.GetMembers(Declared).OfType<MethodBase>()
        from called in CallsOf(method)
        where MakesSomething(called)
        group called by $"{Outermost(type).Name} {called.DeclaringType!.Name}.{called.Name}" into uses
        orderby uses.Key
        select $"{uses.Key} {uses.Count()}";

    private static bool MakesSomething(MethodBase called) => called.DeclaringType == typeof(Call)
        ? called.Name == nameof(Call.NewKey)
        : (called.DeclaringType == typeof(AccountKeys) || called.DeclaringType == typeof(OrganizationKeys))
            && !called.IsConstructor && called.IsPublic && !Harmless.Contains(called.Name);

    private static Type Outermost(Type type) => type.DeclaringType is { } outer ? Outermost(outer) : type;

    /// <summary>The methods of the keys, or of a call, whose tokens follow an instruction that calls.</summary>
    private static IEnumerable<MethodBase> CallsOf(MethodBase method)
    {
        var code = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        var tokens = Tokens.GetOrAdd(method.Module, TokensIn);
        for (var at = 0; at + sizeof(int) < code.Length; at++)
            if (code[at] is (byte)ILOpCode.Call or (byte)ILOpCode.Callvirt or unchecked((byte)ILOpCode.Ldftn)
                && tokens.TryGetValue(BitConverter.ToInt32(code, at + 1), out var called))
                yield return called;
    }

    private static Dictionary<int, MethodBase> TokensIn(Module module)
    {
        Type[] owners = [typeof(AccountKeys), typeof(OrganizationKeys), typeof(Call)];
        if (module == typeof(AccountKeys).Module)
            return owners.SelectMany(type => type.GetMethods(Declared))
                .ToDictionary(method => method.MetadataToken, MethodBase (method) => method);
        using var file = new PEReader(File.OpenRead(module.FullyQualifiedName));
        var tables = file.GetMetadataReader();
        return (from handle in tables.MemberReferences
                let member = tables.GetMemberReference(handle)
                where member.Parent.Kind == HandleKind.TypeReference
                let owner = tables.GetString(tables.GetTypeReference((TypeReferenceHandle)member.Parent).Name)
                where owners.Any(type => type.Name == owner)
                select MetadataTokens.GetToken(handle))
            .ToDictionary(token => token, token => module.ResolveMethod(token)!);
    }

    private static readonly ConcurrentDictionary<Module, Dictionary<int, MethodBase>> Tokens = [];
}
