namespace Aurigraph.Live.Tests;

/// <summary>Tests that measure the memory of this process, or listen again on a port that they have closed. No other test runs in this
/// process at the same time: a child process that it starts would hold a copy of the closed socket for a moment.</summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class SerialCollection
{
    public const string Name = "alone";
}
