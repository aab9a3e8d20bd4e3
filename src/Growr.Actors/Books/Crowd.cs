namespace Growr.Actors.Books;

/// <summary>Counts persons until there are enough to hide each of them.</summary>
internal sealed class Crowd
{
    private readonly HashSet<string> _persons = [];

    public bool HidesOne => _persons.Count >= Coarse.PersonsMin;

    public void Add(string person)
    {
        if (!HidesOne) _persons.Add(person);
    }
}
