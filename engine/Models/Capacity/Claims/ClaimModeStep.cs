using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Claims;

/// <summary>A step of claim mode.</summary>
/// <param name="Text">What this step switches off, for readers.</param>
/// <param name="Experiment">The experiment without this and without everything that earlier steps switch off.</param>
public sealed record ClaimModeStep(string Text, ExperimentDefinition Experiment);
