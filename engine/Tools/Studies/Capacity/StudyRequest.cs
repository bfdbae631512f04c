using Aurigraph.Capacity.Search;

namespace Aurigraph.Studies.Capacity;

/// <summary>A request for a capacity study.</summary>
/// <param name="Files">Scenarios as the user named them.</param>
/// <param name="Overrides">Overrides <c>path=value</c> for all scenarios.</param>
/// <param name="Settings">Service level and seeds.</param>
/// <param name="ServiceLevel">The service level as the user wrote it; null if there is none.</param>
public sealed record StudyRequest(IReadOnlyList<string> Files, IReadOnlyList<string> Overrides, CapacitySettings Settings,
    string? ServiceLevel);
