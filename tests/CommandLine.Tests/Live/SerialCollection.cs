namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Tests that depend on the memory or the timing of this process; no other test runs in it at the same time.</summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class SerialCollection
{
    public const string Name = "alone";
}
