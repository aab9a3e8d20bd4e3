using Growr.Host.Accounts;
using Growr.Host.Integrations;
using Growr.Host.Node;
using Growr.Host.Rails;
using Growr.Host.Telemetry;
using Growr.Host.Texts;
using Growr.Host.UseCases.Accounts;
using Growr.Host.UseCases.Credentials;
using Growr.Host.UseCases.Impact;
using Growr.Host.UseCases.Investing;
using Growr.Host.UseCases.Live;
using Growr.Host.UseCases.Loans;
using Growr.Host.UseCases.OpenId;
using Growr.Host.UseCases.Projects;
using Growr.Host.UseCases.Registers;

namespace Growr.Host.UseCases;

/// <summary>Everything that the use cases of one node share, wired.</summary>
internal sealed class Desks
{
    public Desks(GrowrNode node, AccountServices accounts, ApiMetrics metrics, LiveNews news, TextWriter log)
    {
        (Node, Accounts, News) = (node, accounts, news);
        Lending = new LendingDesk(node, accounts, metrics, new OfficeRegisters(node, accounts, metrics));
        (Borrowers, Histories) = (new Borrowers(node, accounts), new CreditHistories(Lending));
        (Intents, OpenId) = (new IntentDesk(Lending), new OpenIdDesks(node, accounts));
        (ApiKeys, Webhooks) = (new ApiKeys(accounts, node.Settings.Clock), new Webhooks(node, accounts));
        (FundingAddresses, Published) = (new FundingAddresses(node), new PublishedProjects(node));
        MobileMoney = new MobileMoney(Lending, log);
        Texts = new TextRounds(Lending, MobileMoney.Rails, log);
        Setup = new SetupCode(node.PersonKeys.Ring.IsShared ? node.Keys : null);
        SignIns = new SignInLimit(node.Settings.HttpSettings.RequestsPerSecond);
    }

    public GrowrNode Node { get; }
    public AccountServices Accounts { get; }
    public LiveNews News { get; }
    public LendingDesk Lending { get; }
    public Borrowers Borrowers { get; }
    public CreditHistories Histories { get; }
    public IntentDesk Intents { get; }
    public OpenIdDesks OpenId { get; }
    public FundingAddresses FundingAddresses { get; }
    public PublishedProjects Published { get; }
    public ApiKeys ApiKeys { get; }
    public Webhooks Webhooks { get; }
    public MobileMoney MobileMoney { get; }
    public TextRounds Texts { get; }
    public SetupCode Setup { get; }
    public SignInLimit SignIns { get; }
    public PassphraseWork Passphrases { get; } = new();
    public FileTurns Files { get; } = new(readWithin: TimeSpan.FromSeconds(60));

    /// <summary>Organizations are made one at a time.</summary>
    public SemaphoreSlim Founding { get; } = new(1);
}
