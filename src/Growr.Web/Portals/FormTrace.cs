using System.Diagnostics;

namespace Growr.Web.Portals;

/// <summary>Tests listen here to compare the defaults of each form with those of its command.</summary>
internal static class FormTrace
{
    public static DiagnosticListener Commands { get; } = new("Growr.Forms");

    /// <returns>The ID of the form.</returns>
    public static string Note(string form, UseCase command)
    {
        Commands.Write(form, command);
        return form;
    }
}
