using Aurigraph.Node.Ports;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Logging;

/// <summary>Writes the lines of a node into its log.</summary>
internal sealed class OperatorLog(ILogger log) : IOperatorLog
{
    /// <inheritdoc/>
    public void Inform(string text) => log.Inform(text);

    /// <inheritdoc/>
    public void Warn(string text) => log.Warn(text);
}
