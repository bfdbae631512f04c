namespace Aurigraph.Checkers.Linearizability;

/// <summary>How an operation ended, as seen by the process that invoked it.</summary>
public enum OperationOutcome
{
    /// <summary>It took place between its invocation and its return, and got the recorded answer.</summary>
    Completed,

    /// <summary>It returned and did not take place.</summary>
    Failed,

    /// <summary>It never returned. It may take place at any time after its invocation, or never.</summary>
    Unknown,
}
