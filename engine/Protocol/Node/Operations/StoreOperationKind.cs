namespace Aurigraph.Node.Operations;

/// <summary>The kinds of operations on a key.</summary>
public enum StoreOperationKind
{
    /// <summary>Read the value. Does not write to the log.</summary>
    Read,

    /// <summary>Set the value.</summary>
    Write,

    /// <summary>Set the value if the current one is as expected.</summary>
    CompareAndSet,

    /// <summary>Append to the value.</summary>
    Append,
}
