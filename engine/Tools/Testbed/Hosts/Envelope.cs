using Aurigraph.Runs.Jobs;
using Aurigraph.Testbed.Workers;

namespace Aurigraph.Testbed.Hosts;

/// <summary>A message on the link between a coordinator and a host.</summary>
/// <param name="Message">The message.</param>
/// <param name="Call">The number of the request that it is or answers; 0 if no answer is awaited.</param>
internal sealed record Envelope(HostMessage Message, long Call);

/// <summary>Puts messages on a link as JSON, and takes them off.</summary>
internal static class Envelopes
{
    /// <summary>Sends a message without waiting.</summary>
    public static void Send(this MemberLink link, HostMessage message, long call = 0) =>
        link.Send(JobJson.Write(new Envelope(message, call)));

    /// <summary>Reads a message.</summary>
    /// <exception cref="System.Text.Json.JsonException">The text is something else.</exception>
    public static Envelope Open(this ArrivedText arrival) => JobJson.Read<Envelope>(arrival.Text);
}
