using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// Recognizes erased members in a list, so that an upload does not bring them back. Only keyed hashes are kept of them.
/// Nothing could make these again, so their key is carried when the organization moves.
/// </summary>
/// <remarks>LIMIT: releases before 2.1.0 have kept no hashes of those whom they erased.</remarks>
internal sealed class ErasedMembers(KeyedHash key, HashSet<string> hashes)
{
    public static Refusal Refusal => new(Codes.IllegalState, "This person was erased, so a list cannot bring them "
        + "back. Remove the row, or invite them by hand if they have returned.")
    {
        Field = "name",
    };

    public static async Task<ErasedMembers> ReadAsync(AccountsDb db, AccountKeys keys, TenantId tenant) => new(
        KeyOf(keys.Of(tenant), tenant),
        await db.FormerMembers.Where(row => row.TenantId == tenant.Value && row.IsErased).Select(row => row.Hash)
            .ToHashSetAsync());

    /// <summary>A member who is only removed can be erased later, when the account has lost its number.</summary>
    public static async Task NoteAsync(AccountsDb db, AccountKeys keys, User member, bool isErased)
    {
        var tenant = member.Tenant;
        var key = KeyOf(keys.Of(tenant), tenant);
        var rows = await db.FormerMembers
            .Where(row => row.TenantId == tenant.Value && row.MemberId == member.Id.Value).ToListAsync();
        var added = MarksOf(member).Select(mark => HashOf(key, mark)).Except(rows.ConvertAll(row => row.Hash));
        foreach (var hash in added)
            rows.Add(db.FormerMembers.Add(new(tenant.Value, member.Id.Value, hash)).Entity);
        foreach (var row in rows)
            row.IsErased |= isErased;
    }

    public static void Carry(Carrying carrying) => KeyOf(carrying.Keys, carrying.Tenant);

    public bool HasNumber(string? number) => number is not null && Has(NumberMark(number));

    /// <param name="member">Somebody who is not here.</param>
    /// <param name="getsCard">Without a phone, the name is enough, unless two numbers tell the people apart.</param>
    public bool Includes(ImportedMember member, bool getsCard)
    {
        var number = member.Membership.Number;
        var nameMark = number is null ? NameMark(member.Name) : UnnumberedMark(member.Name);
        return HasNumber(number)
            || (getsCard && Has(nameMark))
            || member.Forms.SelectMany(form => PhoneMarks(form.Value, member.Name)).Any(Has);
    }

    private bool Has(string mark) => hashes.Count > 0 && hashes.Contains(HashOf(key, mark));

    private static IEnumerable<string> MarksOf(User member)
    {
        if (member.Membership?.Number is { } number)
            yield return NumberMark(number);
        if (MemberImports.Words(member.Name) is [])
            yield break;
        yield return NameMark(member.Name);
        if (member.Membership?.Number is null)
            yield return UnnumberedMark(member.Name);
        foreach (var mark in member.Phone is { } phone ? PhoneMarks(phone, member.Name) : [])
            yield return mark;
    }

    private static string NumberMark(string number) => $"number\0{MemberImports.Canonical(number)}";

    private static string NameMark(string name) => $"name\0{MemberImports.NameKey(name)}";

    private static string UnnumberedMark(string name) => $"name without a number\0{MemberImports.NameKey(name)}";

    // A phone number passes to other people, and a list may have more or fewer words of a name.
    private static IEnumerable<string> PhoneMarks(string phone, string name) =>
        MemberImports.Words(name).Where(word => word.Length > 1).Select(word => $"phone\0{phone}\0{word}");

    private static string HashOf(KeyedHash key, string mark) => Convert.ToHexStringLower(key.Of(mark));

    private static KeyedHash KeyOf(OrganizationKeys keys, TenantId tenant) =>
        new(keys.CarriedSecret("erased members", tenant.Value));
}

/// <summary>One keyed hash of a member who was removed or erased.</summary>
internal sealed record FormerMemberRow(string TenantId, string MemberId, string Hash)
{
    public bool IsErased { get; set; }
}
