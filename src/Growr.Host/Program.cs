using Growr.Host.Cli;
using Growr.Host.Run;

// Other commands may run as root on a node's folder, whose own user must still be able to read what they leave there.
if (args is [RunCommand.Name, ..]) FileRights.KeepPrivate();
return await CommandLine.RunAsync(args, Console.Out, Console.Error);
