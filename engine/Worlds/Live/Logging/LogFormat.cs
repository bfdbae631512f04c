namespace Aurigraph.Live.Logging;

/// <summary>How the lines of a node's log are written.</summary>
public enum LogFormat
{
    /// <summary>Time, level, node and message, for people.</summary>
    Text,

    /// <summary>The same as one JSON object on each line.</summary>
    Json,
}
