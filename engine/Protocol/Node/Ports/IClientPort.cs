using Aurigraph.Node.Operations;

namespace Aurigraph.Node.Ports;

/// <summary>Sends answers to clients of the key-value store.</summary>
public interface IClientPort
{
    /// <summary>Sends an answer to the client that made the request. The answer may be lost.</summary>
    void Answer(OperationAnswer answer);
}
