using System.Collections.Immutable;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Credentials;
using Growr.Features.Loans;
using Growr.Features.Projects;

namespace Growr.Features.Origination;

/// <summary>The projects that give you a loan today, each with its price and the credentials you still need.</summary>
[Named("offersForMe"), Needs(Act.ReadCreditRecord), Costly]
internal sealed record ListOffersForMe : ListQuery<Page<OfferForMe>>
{
    protected override async Task<Page<OfferForMe>> RunAsync(Call call)
    {
        var (gate, today, open) = (call.Gate, await call.TodayAsync(), new List<ProjectShown>());
        var held = (await OwnRecord.UnlessGoneAsync(gate.AskAsync(call.Caller, new ListVC(), call.Stop)) ?? [])
            .Where(one => one.LocalStatus == LocalStatus.Valid).Select(one => one.Type).ToHashSet();
        var kept = await call.Get<IKeepers>().CategoriesAsync(call.OwnRecordId());
        held.UnionWith(kept.Append(CreditHistories.OfGuarantees).Select(CredentialCategory.VctOf));
        var (issued, projects) = (await call.OffersAsync(), gate.Admit(call.Caller, Access.To(Act.ReadProjects)));
        await call.Books.CaughtUpAsync();
        foreach (var key in call.Get<LoanLookup>().ProjectKeys(call.Tenant))
            if (await projects.FindOwnProjectAsync(key) is { Status: ProjectStatus.Activated } project
                && project.Offer.StartDate <= today && today <= project.Offer.EndDate)
                open.Add(project);
        var examples = open.ToDictionary(project => project.Key, ExampleOf);
        open.RemoveAll(project => examples[project.Key] is null);
        return this.PageOf(open, "offer/", project => project.Key.Value, project => new OfferForMe(project,
        [
            .. from wanted in MissingOf(Presenting.CriteriaOf(project.Offer.EligibilityCriteria), held)
               let offer = issued.FirstOrDefault(one => wanted.Types.Contains(one.Type)
                   && (wanted.Issuers.IsEmpty
                       || wanted.Issuers.Any(did => call.Node.Verifiers.For(call.Tenant).AreOne(did, one.Issuer))))
               select new MissingCredential(offer?.Type ?? wanted.Types[0], offer is not null, offer?.Price),
        ], examples[project.Key]!));

        // Fees weigh least on the largest loan, and flat interest on the shortest.
        LoanQuote? ExampleOf(ProjectShown project)
        {
            var (offer, terms) = (project.Offer, project.Offer.LoanTerms);
            var amount = open.Select(one => one.Offer.LoanMinAmount).Where(one => one.Currency == offer.Amount.Currency)
                .Aggregate(Money.Max);
            var year = terms.PeriodUnit switch { PeriodUnit.Month => 12, PeriodUnit.Week => 52, _ => 365 };
            (Money Amount, int Duration)[] wishes =
            [
                (amount, year / terms.PeriodEvery),
                (offer.LoanMaxAmount, offer.LoanMaxDuration), (offer.LoanMaxAmount, offer.LoanMinDuration),
            ];
            return wishes.Select(wish => PlannedLoan.Nearest(offer, wish.Amount, wish.Duration))
                .Select(loan => PlannedLoan.Dated(loan, call.Organization, null, null, today, isRepeat: true))
                .Where(loan => CostCap.Allows(loan, today))
                .Select(loan => RateCap.Quote(call.Organization, project.Key, offer, loan, today))
                .FirstOrDefault(quote => !quote.IsAboveCap);
        }
    }

    /// <summary>Where the criteria leave a choice, the way that takes the fewest new credentials.</summary>
    internal static IEnumerable<CriteriaCredential> MissingOf(EligibilityCriteria criteria, IReadOnlySet<string> held)
    {
        var lacking = criteria.Credentials
            .Where(wanted => !wanted.Alternatives.Prepend(wanted).Any(way => way.Types.Any(held.Contains))).ToList();
        return criteria.Sets.IsEmpty
            ? lacking
            : criteria.Sets.Where(set => set.IsRequired).SelectMany(set => set.Options
                .Select(way => lacking.FindAll(wanted => way.Contains(wanted.Id))).MinBy(way => way.Count)!).Distinct();
    }
}

/// <summary>A project that gives loans, as one borrower finds it.</summary>
/// <param name="Project">The project.</param>
/// <param name="Missing">Kinds of credentials that the project asks for and your record lacks. Who issued yours, how
/// old
/// they are and what they say is checked when you apply.</param>
/// <param name="Example">The price of one loan, for comparison: the largest of the offers' smallest amounts, for a
/// year, or the nearest that this project allows.</param>
internal sealed record OfferForMe(ProjectShown Project, ImmutableArray<MissingCredential> Missing, LoanQuote Example);

/// <summary>A kind of credential that a borrower lacks.</summary>
/// <param name="Type">Type of the credential.</param>
/// <param name="IsIssuedHere">Whether the project takes one from your organization; ask with `requestVC`.</param>
/// <param name="Price">What your organization charges for it; null if nothing.</param>
internal sealed record MissingCredential(string Type, bool IsIssuedHere, Money? Price);
