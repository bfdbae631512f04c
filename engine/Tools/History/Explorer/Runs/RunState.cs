using System.Text.Json.Serialization;

namespace Aurigraph.History.Explorer.Runs;

/// <summary>The state of a requested run, or of a question.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<RunState>))]
internal enum RunState
{
    Waiting,
    Running,
    Done,
    Failed,
    Cancelled,
}
