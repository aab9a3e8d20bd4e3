using System.Diagnostics;
using Growr.Actors.Marketplace.Watching;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals;

/// <summary>The warnings about a lender, in plain words.</summary>
internal static class WarningWords
{
    public static string HostChange(this Words words, DateOnly day) =>
        words["Changed host on {0}. Newer signatures of the former host do not count.", day];

    public static (string Title, string Meaning) Warning(this Words words, LenderWarning warning) => warning switch
    {
        LenderWarning.Conflict => (
            words["Two versions of its books"],
            words["This lender has signed two histories that contradict each other."] + " "
                + words["Its score stays 0, its figures are left out of all sums, and it is sent no new request."]),
        LenderWarning.Restarted => (
            words["Books started again"],
            words[
                "This lender has replaced its books, for example after a move or data loss. The new ones are shown."]),
        LenderWarning.Restated => (
            words["Figures changed afterwards"],
            words["This lender has changed or removed figures of a month that it had published."]),
        LenderWarning.Withdrew => (
            words["Project withdrawn"],
            words["This lender has stopped publishing a project in which money may still be owed."]),
        LenderWarning.Silent => (
            words["No new figures"],
            words["Money may still be owed in a project that has had no new figures for 75 days or more."]),
        LenderWarning.Gone => (
            words["No longer listed"],
            words["Its node no longer lists this lender. You see what it published last."]),
        LenderWarning.FormerConflict => (
            words["Had two versions of its books"],
            words["This lender once signed two histories. The operator of this node has accepted its new books."]),
        LenderWarning.OtherHost => (
            words["Followed at another host"],
            words["A witness follows this lender at another host. Pay nothing until your operator has checked."]),
        _ => throw new UnreachableException($"{warning}"),
    };
}
