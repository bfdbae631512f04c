using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Study;

/// <summary>What the subject of a study would sustain if its user chose otherwise.</summary>
/// <param name="Change">The other choice in words, such as "100M accounts".</param>
/// <param name="Tps">Transactions per second as written; 0 if it does not fit its memory, and null if unknown.</param>
/// <param name="BestTps">The same with the best settings that were found for the stated choices; null without such settings.</param>
public sealed record StudyCase(string Change, double? Tps, double? BestTps)
{
    /// <summary>Whether the loads were simulated. Otherwise they were scaled by the lowest ceilings, which tends to be too high.</summary>
    public bool IsSimulated { get; init; }

    /// <summary>Whether the user asked for this case. <see cref="Change"/> is then the user's text.</summary>
    public bool IsAsked { get; init; }

    /// <summary>Why a simulated case lacks a load, or may sustain more than it; otherwise empty.</summary>
    public string Remark { get; init; } = "";

    /// <summary>What a simulated case changes in the scenario as written, each as a phrase with the values before and after. Empty if
    /// the scenario already was as asked, and null if the case has no valid scenario.</summary>
    public IReadOnlyList<string>? Changes { get; init; }

    /// <summary>The warnings that these changes add, as sentences.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>What the judge found for a simulated case as written; otherwise null.</summary>
    public ScenarioCapacity? Written { get; init; }

    /// <summary>The same with the best settings.</summary>
    public ScenarioCapacity? Best { get; init; }

    /// <summary>The scenario of the case, if it has the settings of the documents from which a scenario of the catalog was taken;
    /// otherwise null.</summary>
    public ExperimentDefinition? AsDocumented { get; init; }

    /// <summary>The state store of the case; null if it has no valid scenario.</summary>
    public StateEngine? Engine { get; init; }

    /// <summary>The scenarios of a simulated case.</summary>
    public IReadOnlyList<CaseFile> Files { get; init; } = [];
}

/// <summary>A scenario that is written beside a report.</summary>
/// <param name="Name">The name of the file.</param>
/// <param name="Text">Its content.</param>
public sealed record CaseFile(string Name, string Text);
