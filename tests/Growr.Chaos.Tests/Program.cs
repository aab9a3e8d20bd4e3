using Growr.Chaos.Tests.Cluster;
using Growr.Chaos.Tests.Feeds;
using Xunit.Runner.InProc.SystemConsole;

if (args is [OurFollower.Command, var books, var peers])
    return await OurFollower.RunAsync(books.Split(','), peers.Split(','));
return Appender.IsAsked ? Appender.Run() : await ConsoleRunner.Run(args);
