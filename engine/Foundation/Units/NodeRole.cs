namespace Aurigraph.Units;

/// <summary>The role of a node in the network.</summary>
public enum NodeRole
{
    /// <summary>Orders, stores and executes transactions, and votes.</summary>
    Validator = 0,

    /// <summary>Admits transactions, batches them, answers clients and follows the committed stream.</summary>
    Business = 1,

    /// <summary>Archives the committed stream.</summary>
    Slim = 2,
}
