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
    /// <summary>Null if the text is no signal.</summary>
    public static Signal? Read(string text)
    {
        try
        {
            return JsonSerializer.Deserialize<Signal>(text);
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
    /// <summary>A worker offers its slots.</summary>
    Hello,

    /// <summary>The coordinator has another build.</summary>
    Refused,

    /// <summary>The worker may join the cluster.</summary>
    Invited,

    /// <summary>The worker is a member and gets jobs. The sender is the coordinator's end of their link.</summary>
    Enlisted,

    /// <summary>The sender ends.</summary>
    Goodbye,
}
