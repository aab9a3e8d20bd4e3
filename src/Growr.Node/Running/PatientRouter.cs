using System.Diagnostics;
using Akka.Actor;
using Growr.Actors.Common;

namespace Growr.Node.Running;

/// <summary>
/// Sends the same again while nothing can be read or stored, for example because a backup holds the journal. For a node
/// whose commands come from the program itself: people and their programs are told, and decide.
/// </summary>
internal sealed class PatientRouter(IEntityRouter router) : IEntityRouter
{
    public void Tell(IEntityMessage message) => router.Tell(message);

    public async Task<object> Ask(IEntityMessage message, TimeSpan deadline)
    {
        for (var began = Stopwatch.GetTimestamp(); ;)
        {
            var isLast = Stopwatch.GetElapsedTime(began) > PatienceMax;
            try
            {
                var answer = await router.Ask(message, deadline);
                if (isLast || answer is not Replies.Refused { Refusal: { Code: Codes.Timeout, Retryable: true } })
                    return answer;
            }
            catch (AskTimeoutException) when (!isLast) { }
            await Task.Delay(AgainAfter);
        }
    }

    private static readonly TimeSpan PatienceMax = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan AgainAfter = TimeSpan.FromMilliseconds(250);
}
