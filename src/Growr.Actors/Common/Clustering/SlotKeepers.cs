using System.Security.Cryptography;
using System.Text;
using Akka.Actor;

namespace Growr.Actors.Common;

/// <summary>
/// Which members keep all books of a slot's organizations. Each slot ranks the members by a hash, so all agree without
/// a message, and a member that comes or goes changes the order of no others. The first two keep the books, and so do
/// the home and every member with the role swarm. Whichever of them fails, the first of the rest has them.
/// </summary>
public static class SlotKeepers
{
    /// <param name="slot">The slot.</param>
    /// <param name="member">Has the role tenants.</param>
    /// <param name="others">The members that can take slots.</param>
    public static bool IsAmongFirstTwo(int slot, Address member, IEnumerable<Address> others) =>
        Ranked(slot, others.Append(member).Distinct()).Take(2).Contains(member);

    /// <summary>
    /// The members that may become a slot's home. The second in its order is not among them: after a failure it has
    /// only just begun to fetch the books.
    /// </summary>
    public static HashSet<Address> NextHomes(int slot, IEnumerable<Address> members, Func<Address, bool> keepsAll) =>
        [.. Ranked(slot, members).Where((member, rank) => rank == 0 || keepsAll(member))];

    /// <summary>Slots whose move to one of their <see cref="NextHomes"/> makes the shares more even.</summary>
    public static List<int> ToMove(
        IReadOnlyDictionary<Address, List<int>> slots, Func<Address, bool> keepsAll, int countMax)
    {
        var shares = slots.ToDictionary(member => member.Key, member => member.Value.Count);
        var moved = new List<int>();
        foreach (var (home, own) in slots.OrderByDescending(member => member.Value.Count))
            foreach (var slot in own.TakeWhile(_ => moved.Count < countMax))
            {
                var next = NextHomes(slot, slots.Keys, keepsAll).MinBy(member => shares[member])!;
                if (shares[next] + 1 >= shares[home]) continue;
                shares[next]++;
                shares[home]--;
                moved.Add(slot);
            }
        return moved;
    }

    private static IEnumerable<Address> Ranked(int slot, IEnumerable<Address> members) => members.OrderBy(
        member => Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes($"{slot} {member.Host}:{member.Port}"))),
        StringComparer.Ordinal);
}
