using System.Collections.Immutable;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Rules;
using Growr.Actors.Identity.Status;

namespace Growr.Actors.Identity.Eligibility;

/// <summary>
/// Checks 2 to 10 and 15 of the eligibility list over presented credentials, in order; every failure is collected except that a
/// presentation not made for this request (check 2) ends it. Claim values are used and forgotten: none is in the result.
/// </summary>
public sealed class EligibilityCheck
{
    private readonly EligibilityQuestion _question;
    private readonly VerificationEnvironment _environment;
    private readonly PresentedSet _shown;
    private readonly List<VerificationCheck> _checks = [];

    private EligibilityCheck(EligibilityQuestion question, VerificationEnvironment environment) =>
        (_question, _environment, _shown) = (question, environment, new PresentedSet(question, environment));

    private DateTimeOffset Now => _question.Terms.Now;

    /// <summary>Checks and gives the result, not yet signed.</summary>
    public static VerificationResult Run(EligibilityQuestion question, VerificationEnvironment environment) => RunFor(question, environment).Result;

    /// <summary>The same, with the one key that everything shown is bound to, null where that is not proven, and where the credentials' issuers say how they stand.</summary>
    public static (VerificationResult Result, VerificationKey? Holder, ImmutableArray<ReliedOnCredential> ReliesOn) RunFor(EligibilityQuestion question, VerificationEnvironment environment)
    {
        var check = new EligibilityCheck(question, environment);
        var tier = check.CheckRequest() ? check.CheckAll() : null;
        var isEligible = check._checks.All(one => one.IsOk);
        var result = new VerificationResult(question.ResultId, question.Project, question.Criteria.Version, question.SubjectDid,
            question.VerifierDid ?? question.Terms.Audience, question.Loan, isEligible, [.. check._checks], question.Terms.Now,
            question.Terms.Now + IdentityLimits.ResultLifetime, Signature: "");
        if (result.MayBeEligible) result = result with { PricingTier = tier };
        var isProven = check._checks.All(one => one.IsOk || !OfHolders.Contains(one.Check));
        return (result, isProven ? check._shown.Items.Select(item => item.Verification.Credential?.Holder).OfType<VerificationKey>()
            .FirstOrDefault() : null, [.. check.ReliesOn()]);
    }

    /// <summary>A result once more, when the holder may not be who showed it: check 5 fails.</summary>
    public static VerificationResult Refused(VerificationResult result, Refusal why) => result with
    {
        IsEligible = false, PricingTier = null,
        Checks = [.. result.Checks.Where(one => one.Check <= Checks.Holder), new VerificationCheck(Checks.Holder, IsOk: false, null, why.Code, why.Reasons[0]), .. result.Checks.Where(one => one.Check > Checks.Holder)],
    };

    private IEnumerable<ReliedOnCredential> ReliesOn() => from item in _shown.Items
                                                          where item is { IsTypeWanted: true, Verification.Credential.Status: not null }
                                                          select new ReliedOnCredential(item.CredentialId!, item.Verification.Credential!.Issuer, item.Verification.Credential.Status!);

    private bool CheckRequest()
    {
        const int check = Checks.Request;
        if (Now >= _question.RequestExpiresAt) Fail(check, null, Codes.VcInvalid, "RequestExpired");
        if (_question.Presentations.Length > IdentityLimits.PresentationsMax) Fail(check, null, Codes.VcInvalid, "TooManyPresentations");
        foreach (var item in _shown.Items)
            foreach (var failure in item.Verification.Failures.Where(failure => failure.Check == check))
                Fail(check, IdOf(item), failure.Code, failure.Reason);
        Passed(check, null);
        return _checks.All(one => one.IsOk);
    }

    private int? CheckAll()
    {
        foreach (var (id, reason) in _shown.Missing()) Fail(Checks.Complete, id, Codes.VcMissing, reason);
        Passed(Checks.Complete, null);
        ForEach(Checks.Form, CheckForm);
        CheckSamePerson();
        ForEach(Checks.Holder, CheckHolder);
        ForEach(Checks.Signature, _ => { });
        ForEach(Checks.Trust, CheckTrust);
        ForEach(Checks.Age, CheckAge);
        ForEach(Checks.Status, CheckStatus);
        var data = _shown.RuleData(_question);
        CheckRule(data);
        var tier = TierOf(data);
        CheckDebts();
        CheckAffordability(data, tier);
        return tier;
    }

    // Of a credential that is not proven only failures are told: most checks could not be made on it.
    private void ForEach(int check, Action<PresentedSet.Item> look)
    {
        foreach (var item in _shown.Items)
        {
            look(item);
            foreach (var failure in item.Verification.Failures.Where(failure => failure.Check == check))
                Fail(check, IdOf(item), failure.Code, failure.Reason);
        }
        foreach (var item in _shown.Items.Where(item => item.IsTypeWanted)) Passed(check, item.CredentialId);
    }

    private void CheckForm(PresentedSet.Item item)
    {
        if (item.Wanted is null) Fail(Checks.Form, null, Codes.VcInvalid, "NotRequested");
        else if (_shown.Items.Any(other => other.Place < item.Place && other.CredentialId == item.CredentialId && (!item.Wanted.IsMultiple || IsSame(other, item))))
            Fail(Checks.Form, item.CredentialId, Codes.VcInvalid, "PresentedTwice");
        else if (item.Verification.Credential is not null && !item.IsTypeWanted) Fail(Checks.Form, item.CredentialId, Codes.VcInvalid, "TypeNotRequested");
    }

    // Not by their text: the same credential may be shown with other claims, and under another signature of the same kind.
    private bool IsSame(PresentedSet.Item one, PresentedSet.Item other) =>
        one.Verification.Credential is { } first && other.Verification.Credential is { } second
        && (first.Issuer == second.Issuer && first.Status == second.Status
            || IsCopy(first, second) || IsCopy(second, first));

    // A former host can sign a real credential again, under another name of its issuer or another address.
    private bool IsCopy(PresentedCredential copy, PresentedCredential real) =>
        copy.Status is { } status && _environment.StatusLists.RegisterOf(copy.Issuer, status) is not null
        && _environment.Dids.AreOne(copy.Issuer, real.Issuer)
        && StatusAddress.TryPlace(real.Status, out var place) && StatusAddress.PlaceOf(status) == place;

    private void CheckHolder(PresentedSet.Item item)
    {
        if (_question.Holder is { } holder && item.Verification.Credential is { } credential && credential.Holder != holder)
            Fail(Checks.Holder, IdOf(item), Codes.HolderMismatch, "AnotherHolder");
    }

    private void CheckSamePerson()
    {
        var holders = _shown.Items.Select(item => item.Verification.Credential?.Holder).OfType<VerificationKey>().Distinct();
        if (holders.Count() > 1 && !_question.AreAllKeysOwn)
            Fail(Checks.Holder, null, Codes.HolderMismatch, "SeveralHolders");
    }

    private void CheckTrust(PresentedSet.Item item)
    {
        if (!item.IsTypeWanted) return;
        if (!_environment.Trusts(item.Wanted!, item.Verification.Credential!, _question.Project, Now)) Fail(Checks.Trust, item.CredentialId, Codes.IssuerUntrusted, "IssuerNotTrusted");
    }

    private void CheckAge(PresentedSet.Item item)
    {
        if (item.IsTypeWanted && item.Wanted!.MaxAgeDays is { } days && Now - item.Verification.Credential!.IssuedAt > TimeSpan.FromDays(days))
            Fail(Checks.Age, item.CredentialId, Codes.VcExpired, "TooOld");
    }

    private void CheckStatus(PresentedSet.Item item)
    {
        if (!item.IsTypeWanted) return;
        var failure = CredentialStatus.FailureOf(item.Verification.Credential!, _environment.StatusLists, _environment.Dids, Now);
        if (failure is var (code, reason)) Fail(Checks.Status, item.CredentialId, code, reason);
    }

    private void CheckRule(JsonElement data)
    {
        const int check = Checks.Rule;
        if (!Rule.TryParse(_question.Criteria.Rule, out var rule, out var error)) Fail(check, null, Codes.NotEligible, error!);
        else if (rule.Evaluate(data) is { IsTrue: false } outcome)
            foreach (var reason in outcome.Reasons.DefaultIfEmpty(RuleErrors.Type)) Fail(check, null, Codes.NotEligible, reason);
        Passed(check, null);
    }

    private void CheckDebts()
    {
        if (_question.Debts?.Finding is not { } finding) return;
        if (finding is DebtFinding.Complete or DebtFinding.NotKnownElsewhere)
            _checks.Add(new VerificationCheck(Checks.OtherLoans, IsOk: true, PartnerDebts.Name, Reason: $"{finding}"));
        else
            Fail(Checks.OtherLoans, PartnerDebts.Name, Codes.StatusUnavailable, $"{finding}");
    }

    private void CheckAffordability(JsonElement data, int? tier)
    {
        const int check = Checks.Affordable;
        if (_question.Criteria.Affordability is not { } terms) return;
        RateE4? priced = tier is { } index && _question.Criteria.Pricing[index].InterestRate is { } rate ? RateE4.Parse(rate) : null;
        var own = _question.MonthlyBurden(priced);
        var others = _question.OtherBurdens.Where(one => one.IsPositive).ToLookup(one => one.Currency == own.Currency);
        if (Affordability.FailureOf(terms, data, others[true].Aggregate(own, (sum, one) => sum + one)) is { } reason)
            Fail(check, terms.CredentialId, Codes.NotEligible, reason);
        else if (others.Contains(false))
            Fail(check, PartnerDebts.Name, Codes.StatusUnavailable, "DebtInOtherCurrency");
        Passed(check, terms.CredentialId);
    }

    private int? TierOf(JsonElement data)
    {
        var tiers = _question.Criteria.Pricing;
        for (var i = 0; i < tiers.Length; i++)
            if (Rule.TryParse(tiers[i].When, out var rule, out _) && rule.Evaluate(data).IsTrue) return i;
        return null;
    }

    // An id that nobody asked for is a stranger's text and is not repeated.
    private static string? IdOf(PresentedSet.Item item) => item.Wanted?.Id;

    private void Fail(int check, string? credentialId, string code, string reason) =>
        _checks.Add(new VerificationCheck(check, IsOk: false, credentialId, code, reason));

    // A check without a credential passes only when nothing at all failed in it.
    private void Passed(int check, string? credentialId)
    {
        if (!_checks.Any(one => one.Check == check && (credentialId is null || one.CredentialId == credentialId)))
            _checks.Add(new VerificationCheck(check, IsOk: true, credentialId));
    }

    // Made for this request, well-formed, of one holder, signed by their issuers.
    private static readonly int[] OfHolders = [Checks.Request, Checks.Form, Checks.Holder, Checks.Signature];
}
