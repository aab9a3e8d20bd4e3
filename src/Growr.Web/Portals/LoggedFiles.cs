using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.MemberFiles;

namespace Growr.Web.Portals;

/// <summary>Files about people, which are in the audit log before they leave.</summary>
internal static class LoggedFiles
{
    public static Task<Download> ExportAsync(this Visit visit, string name, Func<Task<Download>> make) =>
        visit.HandleFileAsync(new("export", Features.Core.Access.To(Act.ReadLoans)) { Target = name }, _ => make());

    public static async Task ServeAttachmentAsync(this Visit visit, ActorId member, string id, ProfileReason? reason) =>
        visit.File = await visit.HandleFileAsync(
            Attachments.Reading with { Target = member.Value, Reason = reason },
            call => Download.OfAttachmentAsync(call, member, id, reason));
}
