using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;

namespace Growr.Actors.Lending;

/// <summary>
/// The rules of an application for somebody else: it names the loan, and the borrower's code agrees to exactly this loan, once, within ten
/// minutes and three tries. Whether she gets it is then decided as if she had applied. Survives a restart like everything that is stored.
/// </summary>
public sealed record Behalf(EntityId Id) : IAggregate<Behalf, IBehalfCommand, IBehalfEvent>
{
    private BehalfEvents.BorrowerAsked? Asked { get; init; }

    private int WrongCodes { get; init; }

    private bool IsAgreed { get; init; }

    public static Behalf Empty(EntityId id) => new(id);

    public Decision<IBehalfEvent> Decide(IBehalfCommand command, EventMeta meta) => command switch
    {
        BehalfCommands.AskBorrower when Asked is not null =>
            Refuse(Codes.Duplicate, $"There is already an application with the key {Id.Key}. Send a new key."),
        BehalfCommands.AskBorrower ask when !ask.Amount.IsPositive || ask.Duration < 1 =>
            Refuse(Codes.Validation, $"A loan of {ask.Amount} with {ask.Duration} instalments is not possible. Give "
                + $"an amount above zero and at least 1 instalment."),
        BehalfCommands.AskBorrower ask when !Agreeing.IsHash(ask.CodeHash) =>
            Refuse(Codes.Validation, "The hash of the code must have 64 digits and letters from a to f."),
        BehalfCommands.AskBorrower ask => Accept<IBehalfEvent>(new BehalfEvents.BorrowerAsked(meta, ask.Borrower, ask.ProjectKey, ask.Amount, ask.Duration, ask.CodeHash,
            meta.At + Servicing.CodeLifetime) { DueDates = ask.DueDates }),
        BehalfCommands.Agree agree when Asked is null || agree.By != Asked.Meta.By =>
            Refuse(Codes.NotFound, $"No application of yours with the key {Id.Key} waits for the borrower's code. Ask "
                + $"for a code first (requestApplicationOtp)."),
        BehalfCommands.Agree when IsAgreed =>
            Refuse(Codes.OtpInvalid, "This code has already been used. Ask for a new one."),
        BehalfCommands.Agree when WrongCodes >= OneTimeCodes.WrongCodesMax => TooManyTries,
        BehalfCommands.Agree when meta.At >= Asked.ExpiresAt =>
            Refuse(Codes.OtpExpired, "This code has expired. Ask for a new one."),
        BehalfCommands.Agree agree when OneTimeCodes.IsSame(Asked.CodeHash, agree.CodeHash) => Accept<IBehalfEvent>(new BehalfEvents.BorrowerAgreed(meta)),
        BehalfCommands.Agree => Accept<IBehalfEvent>(new BehalfEvents.AgreementCodeRejected(meta,
            Left is 0 ? TooManyTries : Refuse(Codes.OtpInvalid, OneTimeCodes.WrongCode(Left)))),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    public Behalf Apply(IBehalfEvent @event) => @event switch
    {
        BehalfEvents.BorrowerAsked asked => this with { Asked = asked },
        BehalfEvents.AgreementCodeRejected => this with { WrongCodes = WrongCodes + 1 },
        BehalfEvents.BorrowerAgreed => this with { IsAgreed = true },
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    public IWire Answer(IEntityQuery query) => query switch
    {
        BehalfQueries.GetBehalf when Asked is null => new Replies.Absent(Id),
        BehalfQueries.GetBehalf => new BehalfView(Asked.Meta.By, Asked.Borrower, Asked.ProjectKey, Asked.Amount, Asked.Duration, Asked.ExpiresAt, IsAgreed) { DueDates = Asked.DueDates },
        _ => new Replies.NotUnderstood(Id, query.GetType().Name),
    };

    private int Left => OneTimeCodes.WrongCodesMax - WrongCodes - 1;

    private static Refusal TooManyTries =>
        Refuse(Codes.OtpLocked, "Too many wrong codes were entered. Ask for a new one.");
}
