using System.Text.Json;
using System.Text.Json.Serialization;

namespace Aurigraph.Testbed.Workers;

/// <summary>A message of the handshake. A worker says hello every second, so any signal may be lost. Signals travel as JSON text, which
/// builds that differ in everything else can still read.</summary>
/// <param name="Kind">What it says.</param>
/// <param name="Name">The worker's name, or a text that is new with each start of the coordinator.</param>
/// <param name="Build">The sender's build.</param>
/// <param name="Slots">How many jobs a worker takes at a time.</param>
internal sealed record Signal(SignalKind Kind, string Name, string Build, int Slots = 0)
{
    /// <summary>In a hello: the host that the worker stands for; null if it offers to run jobs.</summary>
    public string? Host { get; init; }

    /// <summary>In a refusal: its cause and remedy.</summary>
    public string? Reason { get; init; }

    /// <summary>The reason for refusing a worker of another build.</summary>
    public static string OtherBuild(string? host, string ofWorker, string ofCoordinator) =>
        $"The worker{(host is null ? "" : $" for host {host}")} is build {ofWorker}, and the coordinator is {ofCoordinator}. "
        + "Install the same package on all machines.";

    /// <summary>Null if the text is not a signal.</summary>
    public static Signal? Read(string text)
    {
        try
        {
            // Its texts are printed.
            return JsonSerializer.Deserialize<Signal>(text) is { } signal
                && !$"{signal.Name}{signal.Build}{signal.Host}{signal.Reason}".Any(char.IsControl) ? signal : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public string Write() => JsonSerializer.Serialize(this);
}

/// <summary>What a signal says.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<SignalKind>))]
internal enum SignalKind
{
    /// <summary>A worker offers its slots, or its machine as a host.</summary>
    Hello,

    /// <summary>The coordinator has another build, or another reason to end the worker.</summary>
    Refused,

    /// <summary>The coordinator takes only workers of the other <see cref="MemberRole"/>.</summary>
    OtherRole,

    /// <summary>The worker may join the cluster.</summary>
    Invited,

    /// <summary>The worker is a member and gets work. The sender is the coordinator's end of their link.</summary>
    Enlisted,

    /// <summary>The sender ends.</summary>
    Goodbye,
}
