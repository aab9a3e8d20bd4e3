using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Payments;

public sealed class JointTransferTests
{
    private static readonly EntityId Id = ProofIds.Of(new TenantId("coop"), "Bank", "5/12");
    private static readonly Proof Half = Proof.Empty(Id).After(Claim(Part("a", 2_120)));

    internal static JointTransfer Part(string name, long amount) =>
        new("5/12", PaymentRail.Bank, true, Today, Kes(4_240), [new(new(name), new($"loan-{name}"), Kes(amount))]);

    [Fact]
    public void Parts_share_a_reference_up_to_their_total()
    {
        Assert.Equal(Kes(0), Half.After(Claim(Part("b", 2_120))).Transfer!.Rest);
        Assert.Equal(Codes.Duplicate, CodeOf(Half, Claim(Part("b", 2_121))));
    }

    [Fact]
    public void A_part_has_the_day_total_direction_and_reference_of_its_transfer_and_a_loan_of_its_own()
    {
        var part = Part("b", 100);
        JointTransfer[] misfits =
        [
            part with { On = Today.AddDays(1) }, part with { Total = Kes(5_000) }, part with { IsIncoming = false },
            part with { Proof = "51/2" }, part with { Parts = [new(new("b"), new("loan-a"), Kes(100))] },
        ];

        Assert.All(misfits, misfit => Assert.Equal(Codes.Duplicate, CodeOf(Half, Claim(misfit))));
    }

    [Fact]
    public void A_claim_that_only_joins_begins_no_transfer_and_leaves_a_holder_to_the_guard()
    {
        var join = Claim(Part("b", 100)) with { OnlyJoins = true };
        var shared = Half.After(Claim(Part("b", 100)) with { Transfer = null, IsApart = true });

        Assert.Equal(Kes(2_020), Half.After(join).Transfer!.Rest);
        Assert.All([Proof.Empty(Id), shared], proof => Assert.Equal(Codes.NotFound, CodeOf(proof, join)));
        Assert.Equal(Codes.NotFound, CodeOf(Half, join with { Transfer = Part("b", 100) with { On = default } }));
    }

    [Fact]
    public void An_entry_without_a_total_neither_gains_parts_nor_becomes_one()
    {
        var whole = Claim(Part("b", 100)) with { Transfer = null };

        Assert.Equal(Codes.Duplicate, CodeOf(Half, whole));
        Assert.Equal(Codes.Duplicate, CodeOf(Proof.Empty(Id).After(whole), Claim(Part("a", 100))));
    }

    [Fact]
    public void A_released_part_frees_its_amount_and_the_last_one_frees_the_reference()
    {
        var release = new ProofCommands.ReleaseProof(Id, Next(), Admin, "coop/payments/a");

        Assert.Equal(Kes(4_140), Half.After(Claim(Part("b", 100))).After(release).Transfer!.Rest);
        Assert.Null(Half.After(release).Transfer);
    }

    [Fact]
    public void An_admin_corrects_a_total_down_to_its_parts_until_a_provider_reports_it()
    {
        var set = new ProofCommands.SetTotal(Id, Next(), Admin, Kes(2_120));
        var reported = Half.After(set with { By = ActorId.System, Total = Kes(2_000) });

        Assert.Equal(Kes(0), Half.After(set).Transfer!.Rest);
        Assert.Equal(Codes.Validation, CodeOf(Half, set with { Total = Kes(2_119) }));
        Assert.Equal(Kes(-120), reported.Transfer!.Rest);
        Assert.Equal(Codes.IllegalState, CodeOf(reported, set));
    }

    [Fact]
    public void A_correction_counts_only_for_the_total_that_its_admins_saw()
    {
        var seen = new TotalCorrection(Half.Transfer!.Total, Admin, Reason: null);
        var set = new ProofCommands.SetTotal(Id, Next(), Admin, Kes(9_000)) { Correction = seen };

        Assert.Equal(Codes.Conflict, CodeOf(Half.After(set), set with { Total = Kes(8_000) }));
    }

    [Fact]
    public void A_repeat_must_have_the_typed_total_although_a_reported_one_counts()
    {
        var typed = PaymentExamples.AddRepayment() with { TransferTotal = Kes(9_000) };
        var reported = typed with { ReportedTotal = Kes(4_240) };

        Assert.Equal(Kes(4_240), PaymentExamples.Added(reported).Facts!.TransferTotal);
        Assert.Equal(Meant(typed), Meant(reported));
        Assert.NotEqual(Meant(typed), Meant(typed with { TransferTotal = Kes(5_000) }));

        static IEntityCommand Meant(IEntityCommand command) => command.AsMeant;
    }

    private static string CodeOf(Proof proof, IProofCommand command) =>
        Decisions.RefusalOf(proof.Decide(command, Decisions.Meta(command))).Code;

    private static ProofCommands.ClaimProof Claim(JointTransfer part) =>
        new(Id, Next(), ActorId.System, $"coop/payments/{part.Parts[0].PaymentKey}") { Transfer = part };
}
