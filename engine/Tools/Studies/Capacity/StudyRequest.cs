using Aurigraph.Capacity.Search;
using Aurigraph.Studies.Capacity.Questions;
using Aurigraph.Units;

namespace Aurigraph.Studies.Capacity;

/// <summary>A request for a capacity study.</summary>
/// <param name="Files">Scenarios as the user named them.</param>
/// <param name="Overrides">Overrides <c>path=value</c> for all scenarios.</param>
/// <param name="Settings">Service level and seeds.</param>
/// <param name="ServiceLevel">The service level as the user wrote it; null if there is none.</param>
public sealed record StudyRequest(IReadOnlyList<string> Files, IReadOnlyList<string> Overrides, CapacitySettings Settings,
    string? ServiceLevel)
{
    /// <summary>The number of seeds unless the user names one.</summary>
    public const int SeedsDefault = 5;

    /// <summary>Questions about the subject of the study; none has an error.</summary>
    public IReadOnlyList<Question> Questions { get; init; } = [];

    /// <summary>The command that repeats the study. It names the seeds only if the user did, because that changes the search.</summary>
    internal string ReplayCommand
    {
        get
        {
            List<string> words = [$"{ProgramName.Text} capacity", .. Files];
            if (ServiceLevel is not null && ServiceLevel != DefaultServiceLevel.Standard.Text)
                words.Add($"--slo \"{ServiceLevel}\"");
            words.AddRange(Overrides.Select(o => $"--set \"{o}\""));
            words.AddRange(Questions.Select(question => $"--what-if {Runs.ReplayCommand.Word(question.Text)}"));
            words.AddRange(Settings.Fixed.Select(key => $"--fix {Runs.ReplayCommand.Word(key)}"));
            if (Settings.SearchesEachSeed)
                words.Add(FormattableString.Invariant($"--seeds {Settings.SeedCount}"));
            if (Settings.IsThorough)
                words.Add("--thorough");
            if (Settings.WithCurves)
                words.Add("--curves");
            if (!Settings.PlansHardware)
                words.Add("--no-plan");
            if (Settings.Horizon is { Seconds: var seconds })
            {
                words.Add(seconds % 3_600 == 0 ? FormattableString.Invariant($"--horizon {seconds / 3_600}h")
                    : FormattableString.Invariant($"--horizon {seconds}s"));
            }
            return string.Join(' ', words);
        }
    }
}
