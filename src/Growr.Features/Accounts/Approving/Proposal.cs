using System.Text.Json;
using System.Text.Json.Serialization;
using Growr.Features.Core.Store;

namespace Growr.Features.Accounts.Approving;

/// <summary>A change that one admin has asked for.</summary>
/// <param name="Subject">What it is about, such as a payment. A subject has at most one proposal of a kind.</param>
/// <param name="Change">What would be done.</param>
/// <param name="By">The admin.</param>
/// <param name="At">When it was proposed; the default where an earlier release has not stored that.</param>
/// <param name="Id">By this ID a command names the proposal that its sender has read.</param>
internal sealed record Proposal<TChange>(
    string Subject, TChange Change, ActorId By, DateTimeOffset At = default, string? Id = null)
{
    public FirstAct Act() => FirstAct.At(By, At == default ? null : At);
}

/// <summary>A stored <see cref="Proposal{TChange}"/>, with its change encrypted.</summary>
internal sealed record ProposalRow(string TenantId, string Decision, string Subject, string Id, string Change,
    string ProposedBy, DateTimeOffset At, DateTimeOffset? EndsAt)
{
    public Proposal<T> Opened<T>(OrganizationKeys keys) =>
        new(Subject, keys.OpenProposal<T>(Id, Change), new(ProposedBy), At, Id);
}

/// <summary>A change that has all the approval that it needs.</summary>
/// <param name="Change">What is to be done.</param>
/// <param name="ProposedBy">The first admin, who is the caller if nobody else was needed.</param>
/// <param name="Approved">Null if the change needs no approval.</param>
/// <param name="Ended">The proposal that was open until then.</param>
internal sealed record Agreed<TChange>(TChange Change, ActorId ProposedBy, Approved? Approved, Proposal<TChange>? Ended)
{
    [JsonIgnore]
    public bool IsAlone => Approved == Approving.Approved.Alone;
}

/// <summary>What a command has achieved. A repeat gets the first outcome.</summary>
internal enum ProposalOutcome { Waits, Done }

internal static class ProposalJson
{
    public static readonly JsonSerializerOptions Options = WireTypes.JsonOptions();

    public static string Write<T>(T value) => JsonSerializer.Serialize(value, Options);

    public static string SealProposal<T>(this OrganizationKeys keys, string id, T value) =>
        keys.SealAlike(id, Field, Write(value));

    public static T OpenProposal<T>(this OrganizationKeys keys, string id, string box) =>
        JsonSerializer.Deserialize<T>(keys.OpenAlike(id, Field, box), Options)!;

    /// <summary>Stores a proposal in the place of its subject's previous one.</summary>
    public static async Task<ProposalRow> PutAsync<T>(this AccountsDb db,
        OrganizationKeys keys, TenantId tenant, string kind, Proposal<T> proposal, TimeSpan? lifetime)
    {
        if (await db.FindAsync<ProposalRow>(tenant.Value, kind, proposal.Subject) is { } previous)
            db.Remove(previous);
        var id = proposal.Id ?? Ids.NewRandom();
        return db.Add(new ProposalRow(tenant.Value, kind, proposal.Subject, id, keys.SealProposal(id, proposal.Change),
            proposal.By.Value, proposal.At, proposal.At + lifetime)).Entity;
    }

    public static void Carry(Carrying carrying)
    {
        foreach (var row in carrying.Rows<ProposalRow>()) carrying.Text(row.Id, Field, row.Change);
    }

    private const string Field = "proposal";
}
