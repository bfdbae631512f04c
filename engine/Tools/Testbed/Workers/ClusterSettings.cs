using Aurigraph.Experiment;
using Aurigraph.Runs;

namespace Aurigraph.Testbed.Workers;

/// <summary>What both a coordinator and a worker need to know.</summary>
/// <param name="Kinds">The types of all jobs. A worker runs no others.</param>
/// <param name="Wait">How long to wait without any worker, or without a coordinator.</param>
/// <param name="Log">Receives a line when a member comes, goes or waits. Called from any thread.</param>
public sealed record ClusterSettings(IReadOnlyList<Type> Kinds, TimeSpan Wait, Action<string> Log)
{
    /// <summary>Version and build of the code that runs jobs. All members must have the same.</summary>
    public string Build { get; init; } = ProgramBuild.Of([.. Kinds, typeof(ClusterSettings)]);

    /// <summary>File with the secret that all members share; null for none.</summary>
    public string? Secret { get; init; }

    /// <summary>Certificates, which take the place of a secret; null for none.</summary>
    public CertificateFiles? Certificates { get; init; }
}
