using Growr.Actors.Statements;
using Growr.Features.Statements;

namespace Growr.Web.Portals.Office;

/// <summary>
/// The table that came with a form, or with an earlier one. It is kept, so that a person can give its columns other
/// meanings without sending it again.
/// </summary>
internal sealed class KeptUpload(Visit visit, SentForm form)
{
    public ImportChoices Choices { get; private set; } = ImportChoices.Of(form, isOfLoans: false);

    /// <summary>As far as they were read, also of a file that is refused.</summary>
    public IReadOnlyList<SentColumn> Columns { get; private set; } = [];

    public bool IsRead { get; private set; }

    public StatementWishes Wishes => new()
    {
        DateOrder = form.OptionalChoice<DateOrder>("dateOrder"),
        DecimalSeparator = form.OptionalChoice<DecimalSeparator>("decimalSeparator"),
        Renamed = Choices.Renamed,
    };

    public Task<T> HandleAsync<T>(FileUse use, Func<Call, SentFile, Task<T>> work) =>
        visit.HandleFileAsync(use, async call =>
        {
            if (Choices.Kept is "")
                Choices = await Choices.KeepAsync(call, form, visit.Stop);
            await using var kept = Choices.Open(call, visit.Words);
            return await call.Get<FileTurns>().WorkAsync(call.Tenant, kept, file => work(call, file), visit.Stop);
        });

    public Task<Actors.Statements.Statement> ReadStatementAsync(SentFile file, StatementHints hints) =>
        NoteColumnsAsync(file.ReadStatementAsync(hints), statement => statement.Columns);

    public Task<ListFile> ReadListAsync(SentFile file, ListForm kind, StatementHints hints) => NoteColumnsAsync(
        file.ReadListAsync(kind, hints with
        {
            DateOrder = Wishes.DateOrder,
            Renamed = Choices.Renamed,
            Hidden = HiddenAnswers.Of(form.OptionalChoice<HiddenAnswer>),
        }),
        list => list.Columns);

    private async Task<T> NoteColumnsAsync<T>(Task<T> reading, Func<T, IReadOnlyList<SentColumn>> columnsOf)
    {
        try
        {
            var read = await reading;
            Columns = columnsOf(read);
            IsRead = true;
            return read;
        }
        catch (StatementException wrong)
        {
            Columns = wrong.Columns;
            throw;
        }
    }
}
