using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Identity.Schemas;

namespace Growr.Host.Tests.Web.Api;

/// <summary>One credential of each category with every claim filled in. But for choices, codes and small numbers no value is found anywhere else.</summary>
internal static class CanaryCredentials
{
    public static IEnumerable<(string Category, JsonNode Claims)> All => Claims().Select(one => (one.Key, one.Value!));

    /// <summary>What is searched for.</summary>
    public static string[] Values { get; } = [.. Filled().Where(one => one.Field.Kind is ClaimKind.Text or ClaimKind.Number or ClaimKind.Date).Select(one => one.Value).Where(value => value.Length >= 6)];

    /// <summary>Each claim there is, with what is filled in; fails for one that was forgotten.</summary>
    private static IEnumerable<(ClaimField Field, string Value)> Filled()
    {
        var claims = Claims();
        foreach (var category in CredentialCategory.Offered)
            foreach (var field in category.Fields)
            {
                var value = field.Name.Split('.').Aggregate(claims[category.Name], (at, name) => at?[name]) ?? throw new InvalidOperationException($"{category.Name} lacks {field.Name}.");
                foreach (var one in value is JsonArray items ? items : [value.DeepClone()])
                    yield return (field, one!.GetValueKind() == JsonValueKind.String ? one.GetValue<string>() : one.ToJsonString());
            }
    }

    private static JsonObject Claims() => JsonNode.Parse("""
        {
          "kyc": {
            "given_name": "Xanthippegiven", "family_name": "Quetzalfamily", "birthdate": "1987-03-29", "nationality": "KE", "national_id_type": "NATIONAL_ID",
            "national_id_digest": "Canary0digest000000000000000000000000000000", "phone_number_verified": true,
            "address": { "country": "KE", "region": "Tharakaregion", "locality": "Mukurulocality" }, "age_equal_or_over": { "18": true, "21": true },
            "kyc_level": "STANDARD", "aml_clear": true, "checked_at": "2025-09-17"
          },
          "financial-data": {
            "provider_type": "MOBILE_MONEY", "period_start": "2025-10-03", "period_end": "2025-12-29", "currency": "KES", "avg_monthly_inflow": "48213.77", "avg_monthly_outflow": "7341.19",
            "avg_balance": "1939.51", "min_balance": "1207.83", "transactions_count": 738214961, "account_age_months": 738214973, "debt_to_income": "0.173829", "products": ["canaryproduct", "canarysecond"]
          },
          "savings-history": {
            "currency": "KES", "months_observed": 738215017, "deposits_count": 738215029, "on_schedule_ratio": "0.948271", "avg_deposit": "1483.27", "balance": "39127.61",
            "first_deposit": "2019-04-11", "last_deposit": "2025-11-23"
          },
          "credit-history": {
            "loans_total": 738216031, "loans_repaid_on_time": 738216043, "loans_repaid_late": 738216059, "loans_defaulted": 738216067, "loans_active": 738216071, "currency": "KES",
            "principal_repaid_total": "91827.43", "max_days_past_due": 738216083, "last_repaid_at": "2025-08-19", "source": "LENDER"
          },
          "business-activity": {
            "sector": "G4711", "activity": "Canary feather trade", "started_on": "2016-07-13", "employees": 738217049, "period_start": "2024-02-07", "period_end": "2025-02-06", "currency": "KES",
            "revenue": "618273.91", "costs": "403918.27", "forecast_revenue": "729183.64", "peak_months": [3, 11]
          },
          "ownership": {
            "asset_type": "LAND", "asset_digest": "Canary1digest000000000000000000000000000000", "quantity": "17.382941", "unit": "HA", "currency": "KES", "value": "827364.19", "encumbered": false,
            "share": "0.627183", "as_of": "2025-06-21"
          },
          "community-membership": {
            "organization_did": "did:web:canary-cooperative.example", "organization_name": "Canaryorganization", "role": "MEMBER", "member_since": "2021-05-23", "standing": "GOOD", "guarantee_group": "G-CANARY-77"
          },
          "social-endorsement": {
            "endorser_did": "did:web:canary-neighbour.example", "endorser_reputation": 738218021, "relationship": "NEIGHBOUR", "known_since": "2011-10-09", "strength": 4, "statement": "Sings before sunrise"
          },
          "financial-health": {
            "program": "Canary bookkeeping", "provider_name": "Canary school", "topics": ["canarytopic", "canarylesson"], "hours": 738219037, "score": 738219041, "max_score": 738219053, "passed": true,
            "completed_at": "2023-03-17"
          }
        }
        """)!.AsObject();
}
