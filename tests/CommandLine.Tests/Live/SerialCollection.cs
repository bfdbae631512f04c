namespace Aurigraph.CommandLine.Tests.Live;

/// <summary>Tests that measure the memory of this process; no other test runs in it at the same time.</summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class SerialCollection
{
    public const string Name = "alone";
}
