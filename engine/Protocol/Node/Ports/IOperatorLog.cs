namespace Aurigraph.Node.Ports;

/// <summary>Takes lines for the operator of a node. Thread-safe.</summary>
public interface IOperatorLog
{
    /// <summary>Writes a step of normal operation that helps to explain an incident.</summary>
    void Inform(string text);

    /// <summary>Writes a problem that the node can live with.</summary>
    void Warn(string text);
}
