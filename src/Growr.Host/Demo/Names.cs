namespace Growr.Host.Demo;

/// <summary>The names of the members who join while the demo is served: the same in every run.</summary>
internal static class Names
{
    /// <summary>The lengths of the two lists have no common divisor, so the first 1,147 names all differ.</summary>
    public static string Of(int member) => $"{Given[member % Given.Length]} {Family[member % Family.Length]}";

    private static readonly string[] Given =
    [
        "Mercy", "Peter", "Akinyi", "Samuel", "Faith", "Amina", "Joseph", "Beatrice", "Daniel", "Naomi", "Zawadi",
        "Collins", "Rose", "Hassan", "Lydia", "Adhiambo", "Moses", "Eunice", "Brian", "Neema", "Caroline", "Isaac",
        "Winnie", "Baraka", "Agnes", "Dennis", "Rehema", "Millicent", "Victor", "Sarah", "Awino", "George", "Judith",
        "Salma", "Francis", "Lilian", "Imani",
    ];

    private static readonly string[] Family =
    [
        "Onyango", "Wafula", "Okoth", "Kiprop", "Mutua", "Abdalla", "Ouma", "Nyambura", "Simiyu", "Owino", "Mwangi",
        "Ochieng", "Cherono", "Said", "Moraa", "Oduor", "Langat", "Auma", "Makokha", "Odero", "Wambui", "Opiyo",
        "Kerubo", "Maina", "Anyango", "Rotich", "Bakari", "Obiero", "Musyoka", "Nekesa", "Okello",
    ];
}
