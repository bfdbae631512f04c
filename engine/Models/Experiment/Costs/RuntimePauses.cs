using Aurigraph.NetworkModels;

namespace Aurigraph.Experiment;

/// <summary>Pauses that stop a whole process, for example for garbage collection or compilation.</summary>
/// <param name="Every">Time from the end of a pause to the start of the next.</param>
/// <param name="Length">Length of a pause.</param>
public sealed record RuntimePauses(LatencyModel Every, LatencyModel Length);
