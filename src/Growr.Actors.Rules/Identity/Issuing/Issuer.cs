using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Identity.Status;
using static Growr.Actors.Common.Decision;

namespace Growr.Actors.Identity.Issuing;

/// <summary>
/// What an organization issued and how it stands: the index behind its status list. Who holds a credential and what it says is not
/// here. A restart loses nothing; a place once given is never given again.
/// </summary>
public sealed record Issuer(EntityId Id) : IAggregate<Issuer, IIssuerCommand, IIssuerEvent>
{
    private IssuedCredentials Credentials { get; init; } = new();

    private StatusMarks Marks { get; init; } = new();

    private ImmutableArray<DateTimeOffset> KeysRetiredAt { get; init; } = [];

    private ImmutableList<CredentialWish> Wishes { get; init; } = [];

    /// <summary>Credentials by what they are about, oldest first.</summary>
    private Items<string, ImmutableArray<string>> About { get; init; } = new();

    private ImmutableDictionary<string, CategoryOffer> Offers { get; init; } = ImmutableDictionary<string, CategoryOffer>.Empty;

    public static bool IsLong => true;

    public static Issuer Empty(EntityId id) => new(id);

    public Decision<IIssuerEvent> Decide(IIssuerCommand command, EventMeta meta) => command switch
    {
        IssuerCommands.ReserveCredential reserve => Reserve(reserve, meta),
        IssuerCommands.SetCredentialState set when Credentials.Find(set.CredentialId) is { } known =>
            Set(set, known, meta),
        IssuerCommands.SetCredentialState =>
            Refuse(Codes.NotFound, "Your organization has not issued a credential with this ID."),
        IssuerCommands.EndFormer end => Former(end).Where(one => one.State is CredentialState.Valid or CredentialState.Suspended && meta.At < one.ExpiresAt).ToArray() is { Length: > 0 } former
            ? Accept([.. former.Select(one => (IIssuerEvent)new IssuerEvents.CredentialStateSet(meta, one.Id, one.StatusIndex, CredentialState.Superseded, StatusReason.Superseded))])
            : AlreadyDone<IIssuerEvent>(),
        IssuerCommands.AskForCredential ask => Ask(ask, meta),
        IssuerCommands.SetOffer set => Set(set, meta),
        IssuerCommands.AnswerWish answer => Wishes.Find(one => one.Borrower == answer.Borrower && one.Category == answer.Category) is { } wish
            ? Accept<IIssuerEvent>(new IssuerEvents.WishAnswered(meta, wish.Id, IsIssued: true))
            : AlreadyDone<IIssuerEvent>(),
        IssuerCommands.DeclineWish decline => Wishes.Exists(one => one.Id == decline.WishId)
            ? Accept<IIssuerEvent>(new IssuerEvents.WishAnswered(meta, decline.WishId, IsIssued: false))
            : Refuse(Codes.NotFound, "There is no open request for a credential with this ID."),
        IssuerCommands.RotateKey when new IssuerKeys(KeysRetiredAt).LeftAt(meta.At) == 0 =>
            Refuse(Codes.LimitExceeded, $"This issuer has used {IdentityLimits.IssuerKeysMax} keys within five years. "
                + $"It can have another one when the oldest of them has been out of use for five years."),
        IssuerCommands.RotateKey rotate => Accept([.. Enumerable.Repeat<IIssuerEvent>(
            new IssuerEvents.KeyRotated(meta), 1 + Math.Max(0, rotate.FirstKey - KeysRetiredAt.Length))]),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    public Issuer Apply(IIssuerEvent @event) => @event switch
    {
        IssuerEvents.CredentialIssued issued => this with
        {
            About = issued.SubjectTag is { } subject ? About.SetItem(subject, About.GetValueOrDefault(subject, []).Add(issued.CredentialId)) : About,
            Credentials = Credentials.Add(issued, new IssuedCredential(
                issued.CredentialId, issued.Category, issued.HolderThumbprint,
                issued.StatusIndex, issued.Replaces is { } old ? Credentials[old].IssuedAt : issued.Meta.At, issued.ExpiresAt, CredentialState.Valid) { Replaces = issued.Replaces }),
        },
        IssuerEvents.CredentialStateSet set => this with
        {
            Credentials =
                Credentials.With(Credentials[set.CredentialId] with { State = set.State, Reason = set.Reason }),
            Marks = Marks.After(set),
        },
        IssuerEvents.StatusListOpened => this with { Marks = Marks.WithNextList() },
        IssuerEvents.CredentialAskedFor asked => this with { Wishes = Wishes.Add(new CredentialWish(asked.WishId, asked.Borrower, asked.Category, asked.Meta.At)) },
        IssuerEvents.OfferSet set => this with { Offers = Offers.SetItem(set.Offer.Category, set.Offer) },
        IssuerEvents.WishAnswered answered => this with { Wishes = Wishes.RemoveAll(one => one.Id == answered.WishId) },
        IssuerEvents.KeyRotated rotated => this with { KeysRetiredAt = KeysRetiredAt.Add(rotated.Meta.At) },
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    public CommandReply Reply(IIssuerCommand command, Replies.Done done) => command switch
    {
        IssuerCommands.ReserveCredential reserve => new IssuerReplies.Issued(done.CommandId, Credentials[reserve.CredentialId], done.Version),
        IssuerCommands.SetCredentialState set => new IssuerReplies.Issued(done.CommandId, Credentials[set.CredentialId], done.Version),
        IssuerCommands.EndFormer end => new IssuerReplies.Ended(done.CommandId, [.. Former(end).Where(one => one.State == CredentialState.Superseded).Select(one => one.StatusIndex)], done.Version),
        _ => done,
    };

    public IWire Answer(IEntityQuery query) => query switch
    {
        IssuerQueries.ListIssued list => PageOf(list),
        IssuerQueries.GetIssuedAt find => new IssuedPage(Credentials.At(find.StatusIndex) is { } found
            ? [find.IsNewest ? Credentials.UnderEachKey(found)[^1] : found] : [], false),
        IssuerQueries.GetRegister find => Credentials.PartWith(find.Place, find.IsSingle, Marks),
        IssuerQueries.GetOffers =>
            new CategoryOffers([.. CredentialCategory.Offered.Select(category => OfferOf(category.Name))]),
        IssuerQueries.GetWishes => new CredentialWishes([.. Wishes]),
        IssuerQueries.GetKeys => new IssuerKeys(KeysRetiredAt),
        IssuerQueries.GetStatusEntries entries => Marks.EntriesOf(entries.List),
        _ => new Replies.NotUnderstood(Id, query.GetType().Name),
    };

    /// <summary>The value of an entry in the list.</summary>
    public static int ValueOf(CredentialState state) => state switch
    {
        CredentialState.Valid => CredentialStatus.Valid,
        CredentialState.Revoked => CredentialStatus.Revoked,
        CredentialState.Suspended => CredentialStatus.Suspended,
        CredentialState.Superseded => CredentialStatus.Superseded,
        _ => throw new UnreachableException(state.ToString()),
    };

    private Decision<IIssuerEvent> Reserve(IssuerCommands.ReserveCredential reserve, EventMeta meta)
    {
        if (CredentialCategory.Named(reserve.Category) is null)
            return Refuse(Codes.Validation, CredentialCategory.Unknown(reserve.Category), "category");
        if (reserve.InPlaceOf is null && reserve.By != ActorId.System && !OfferOf(reserve.Category).IsOpen) return Refuse(Codes.Forbidden, NotOffered, "category");
        if (reserve.ValidityMonths is < 1 or > IdentityLimits.ValidityMonthsMax)
            return Refuse(Codes.Validation, $"A credential can be valid for 1 to {IdentityLimits.ValidityMonthsMax} "
                + $"months, such as 12.",
                "validityMonths");
        if (!Ids.IsValid(reserve.CredentialId) || reserve.IndexFrom is < 0 or >= IdentityLimits.StatusEntries)
            return Refuse(Codes.Validation, "This is not the ID of a credential, or not a place in the status list.",
                "credentialId");
        if (Credentials.Find(reserve.CredentialId) is not null)
            return Refuse(Codes.Duplicate, "This credential has already been issued.");
        var old = reserve.InPlaceOf is { } before ? Credentials.At(before) : null;
        if (reserve.InPlaceOf is not null && (old is null || old.Category != reserve.Category))
            return Refuse(Codes.NotFound, "Your organization has not issued a credential with this ID.");
        if (old is { State: not (CredentialState.Valid or CredentialState.Suspended) } || old?.ExpiresAt <= meta.At)
            return Refuse(Codes.IllegalState, "This credential has expired, or was revoked or replaced. Issue a new "
                + "one instead.");
        var place = FreePlace(reserve.IndexFrom);
        var issued = new IssuerEvents.CredentialIssued(meta, reserve.CredentialId, reserve.Category, reserve.HolderThumbprint,
            reserve.ContentTag, place, old?.ExpiresAt ?? meta.At.AddMonths(reserve.ValidityMonths))
        {
            Replaces = old?.Id,
            SubjectTag = old is null ? reserve.SubjectTag : Credentials.SubjectOf(old.Id) ?? reserve.SubjectTag,
            ClaimsDigest = reserve.ClaimsDigest,
        };
        List<IIssuerEvent> events = StatusAddress.ListOf(place) < Marks.ListCount
            ? [issued]
            : [new IssuerEvents.StatusListOpened(meta), issued];
        if (old is { State: CredentialState.Suspended, Reason: { } reason })
            events.Add(new IssuerEvents.CredentialStateSet(meta, issued.CredentialId, place, old.State, reason));
        return Accept([.. events]);
    }

    /// <summary>The first free place from an index on, in the first list that is not full.</summary>
    private int FreePlace(int index)
    {
        var start = Credentials.Count / IdentityLimits.StatusEntriesUsedMax * IdentityLimits.StatusEntries;
        while (Credentials.Uses(start + index)) index = (index + 1) % IdentityLimits.StatusEntries;
        return start + index;
    }

    private Decision<IIssuerEvent> Ask(IssuerCommands.AskForCredential ask, EventMeta meta) =>
        CredentialCategory.Named(ask.Category) is null
            ? Refuse(Codes.Validation, CredentialCategory.Unknown(ask.Category), "category")
        : !OfferOf(ask.Category).IsOpen ? Refuse(Codes.Forbidden, NotOffered, "category")
        : Wishes.Exists(one => one.Borrower == ask.By && one.Category == ask.Category) ? AlreadyDone<IIssuerEvent>()
        : Wishes.Count >= IdentityLimits.WishesMax ? Refuse(Codes.LimitExceeded,
            $"{IdentityLimits.WishesMax} people already wait for credentials of this issuer. Try again when some have "
                + $"got theirs.")
        : Accept<IIssuerEvent>(new IssuerEvents.CredentialAskedFor(meta, ask.WishId, ask.By, ask.Category));

    private Decision<IIssuerEvent> Set(IssuerCommands.SetCredentialState set, IssuedCredential known, EventMeta meta)
    {
        // What was replaced may prove to be wrong afterwards: a loan that it was shown for is then not paid out.
        if (known.State != set.State && (known.State == CredentialState.Revoked || known.State == CredentialState.Superseded && set.State != CredentialState.Revoked))
            return Refuse(Codes.IllegalState, "A credential that was revoked or replaced cannot be used again. Issue "
                + "a new one.");
        // Only this one has ended when its holder has it under her next key; all else is said of what it says, whichever key it is for.
        var changed = (set.State == CredentialState.Superseded ? [known] : Credentials.UnderEachKey(known))
            .FindAll(one => one.State != set.State && (set.State == CredentialState.Revoked || one.State is CredentialState.Valid or CredentialState.Suspended));
        return changed.Count == 0
            ? AlreadyDone<IIssuerEvent>()
            : Accept([.. EventsOf(set, changed, meta)]);
    }

    /// <summary>The list shows replaced copies as suspended for as long as the copy in force is.</summary>
    private IEnumerable<IIssuerEvent> EventsOf(
        IssuerCommands.SetCredentialState set, List<IssuedCredential> changed, EventMeta meta)
    {
        var copies = Credentials.UnderEachKey(changed[0]);
        var isSuspended = copies.Exists(one => StateOf(one) == CredentialState.Suspended);
        foreach (var one in copies)
        {
            var reason = changed.Contains(one) ? set.Reason : one.Reason ?? set.Reason;
            var next = new IssuerEvents.CredentialStateSet(meta, one.Id, one.StatusIndex, StateOf(one), reason)
            {
                IsCopySuspended = isSuspended && StateOf(one) == CredentialState.Superseded,
            };
            if (changed.Contains(one) || next.ListValue() != Marks.ValueAt(one.StatusIndex))
                yield return next;
        }

        CredentialState StateOf(IssuedCredential one) => changed.Contains(one) ? set.State : one.State;
    }

    private IEnumerable<IssuedCredential> Former(IssuerCommands.EndFormer end) =>
        About.GetValueOrDefault(end.SubjectTag, []) is var about
            && (end.CredentialId is { } newest ? about.IndexOf(newest) : about.Length) is > 0 and var at
                ? about.Take(at).Select(id => Credentials[id]) : [];

    private Decision<IIssuerEvent> Set(IssuerCommands.SetOffer set, EventMeta meta) =>
        CredentialCategory.Named(set.Offer.Category) is null
            ? Refuse(Codes.Validation, CredentialCategory.Unknown(set.Offer.Category), "category")
        : set.Offer.Category == CredentialCategory.GuaranteeHistory ? Refuse(Codes.Forbidden, NotOffered, "category")
        : set.Offer.Price is { IsPositive: false } ? Refuse(Codes.Validation,
            $"{set.Offer.Price} is not a price. Give an amount above zero, or leave it out if the credential is free.",
                "price")
        : OfferOf(set.Offer.Category) == set.Offer ? AlreadyDone<IIssuerEvent>()
        : Accept<IIssuerEvent>(new IssuerEvents.OfferSet(meta, set.Offer));

    /// <summary>Every kind is issued, for nothing, unless the organization says something else. What the node issues by itself is no offer.</summary>
    private CategoryOffer OfferOf(string category) => Offers.GetValueOrDefault(category)
        ?? new CategoryOffer(category, IsOpen: category != CredentialCategory.GuaranteeHistory, Price: null);

    private IssuedPage PageOf(IssuerQueries.ListIssued list)
    {
        var count = Math.Clamp(list.First, 0, IdentityLimits.IssuedPageMax);
        var found = Credentials.After(list.After).Where(list.Means).Take(count + 1).ToList();
        return new IssuedPage([.. found.Take(count)], found.Count > count);
    }
    private const string NotOffered = "This organization does not issue credentials of this kind.";
}
