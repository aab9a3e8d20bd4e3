using Akka.Actor;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Funding;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Sessions;
using Growr.Actors.Identity.Trust;
using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Host.Clustering;
using Growr.Host.Ussd;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Growr.Host.Node;

/// <summary>The actor system of a node: its entities, their journal, and what they say to one another.</summary>
internal static class NodeActors
{
    public static IHost Build(NodeFolder folder, NodeSettings settings, MemberHomes? homes, Switchboard switchboard)
    {
        var app = Microsoft.Extensions.Hosting.Host.CreateEmptyApplicationBuilder(null);
        app.Logging.ClearProviders();
        app.Services.AddSingleton<IHostLifetime, CommandLifetime>();
        var proofs = new ProofGuard(folder.Journal);
        app.Services.AddSingleton(proofs);
        var entities = new EntityActors { Admit = folder.Release.Admit, Steps = proofs.Around }
            .Add<Project, IProjectCommand, IProjectEvent>(EntityKinds.Projects, settings.Clock)
            .Add<Loan, ILoanCommand, ILoanEvent>(EntityKinds.Loans, settings.Clock)
            .Add<FundingAccount, IFundingCommand, IFundingEvent>(EntityKinds.Funding, settings.Clock)
            .Add<ProjectInvestor, IIntentCommand, IIntentEvent>(EntityKinds.Intents, settings.Clock)
            .Add<Payment, IPaymentCommand, IPaymentEvent>(EntityKinds.Payments, settings.Clock)
            .Add<Proof, IProofCommand, IProofEvent>(EntityKinds.Proofs, settings.Clock)
            .Add<CashFloat, ICashFloatCommand, ICashFloatEvent>(EntityKinds.Floats, settings.Clock)
            .Add<BusinessDay, IBusinessDayCommand, IBusinessDayEvent>(EntityKinds.Days, settings.Clock)
            .Add<PresentationSession, IPresentationCommand, IPresentationEvent>(EntityKinds.Sessions, settings.Clock)
            .Add<Issuer, IIssuerCommand, IIssuerEvent>(EntityKinds.Issuers, settings.Clock)
            .Add<CreditRecord, ICreditRecordCommand, ICreditRecordEvent>(EntityKinds.Records, settings.Clock)
            .Add<Behalf, IBehalfCommand, IBehalfEvent>(EntityKinds.Behalf, settings.Clock)
            .Add<HolderClaim, IHolderCommand, IHolderEvent>(EntityKinds.Holders, settings.Clock)
            .Add<Arrival, IArrivalCommand, IArrivalEvent>(EntityKinds.Arrivals, settings.Clock)
            .Add<Expected, IExpectedCommand, IExpectedEvent>(EntityKinds.Expected, settings.Clock)
            .Add<Payout, IPayoutCommand, IPayoutEvent>(EntityKinds.Payouts, settings.Clock)
            .Add<TrustList, ITrustCommand, ITrustEvent>(EntityKinds.Trust, settings.Clock);
        if (settings.Http is not null || settings.HasSessions)
            entities.Add(EntityKinds.Logins, (_, _) =>
                Props.Create(() => new IdentitySessionActor(settings.Clock, folder.UnlockedKeys))
            );
        entities.Add(EntityKinds.Dialogues, (_, _) => Props.Create(() => new UssdSessionActor(switchboard)));
        if (homes is not null)
            entities.Add(EntityKinds.Homes, (id, _) => Props.Create(() => new SlotHomeActor(id, homes)));
        app.Services.AddAkka(ClusterHosting.SystemName, akka =>
            (settings.Member is { } member ? akka.WithCluster(member, AllWireTypes, TlsOf(settings)) : akka.WithClusterOfOne(port: 0, AllWireTypes))
                .WithGrowrJournal(folder.Journal, homes?.Fence)
                .WithEntities(entities, homes is null ? null : homes.IsReady)
                .AddHocon(FeedDispatcher.Hocon, HoconAddMode.Append)
                .AddHocon(Quiet, HoconAddMode.Prepend)
        );
        return app.Build();
    }

    // What a person must know is in answers and exit codes; the actors end when the command says so, not with the first signal.
    private static readonly string Quiet = $$"""
        akka {
          loglevel = ERROR, stdout-loglevel = OFF, loggers = ["{{typeof(ErrorLog).AssemblyQualifiedName}}"]
          coordinated-shutdown.run-by-clr-shutdown-hook = off
        }
        """;

    private static SslOptions? TlsOf(NodeSettings settings) =>
        settings.MemberTls is { } files ? new MemberTls(files, settings.Clock, Console.Error).AsActors() : null;

    private static WireTypes AllWireTypes =>
        WireTypes.Of(
            CommonWire.Types,
            MemberWire.Types,
            ProjectWire.Types,
            LoanWire.Types,
            FundingWire.Types,
            IntentWire.Types,
            PaymentWire.Types,
            ProofWire.Types,
            CashFloatWire.Types,
            BusinessDayWire.Types,
            PresentationWire.Types,
            IdentitySessionWire.Types,
            IssuerWire.Types,
            CreditRecordWire.Types,
            TrustWire.Types,
            BehalfWire.Types,
            RailWire.Types,
            UssdWire.Types
        );
}
