using System.Text.Json;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Output;
using Aurigraph.Runs;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;

namespace Aurigraph.Studies.Capacity.Questions;

/// <summary>The options of a study on which the answers to questions depend. A study keeps them beside its report, together with its
/// scenario, so that a later question is judged in the same way. The defaults match the command line.</summary>
public sealed record StudyTerms
{
    /// <summary>The name of their file in the folder of a study.</summary>
    public const string FileName = "terms.json";

    /// <summary>The name of the file with the scenario that the study is about. It refers to no other file.</summary>
    public const string ScenarioFileName = "scenario.yaml";

    private const int CurrentVersion = 1;
    private const long BytesMax = 100_000;

    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web) { RespectNullableAnnotations = true };

    /// <summary>The version of the file's format.</summary>
    public int Version { get; init; } = CurrentVersion;

    /// <summary>The conditions, as <c>--slo</c> takes them; null to derive them from the scenario.</summary>
    public string? ServiceLevel { get; init; }

    /// <summary>The number of seeds that the user named, from 1 to <see cref="CapacitySettings.SeedsMax"/>; null for none.</summary>
    public int? Seeds { get; init; }

    /// <inheritdoc cref="CapacitySettings.IsThorough"/>
    public bool IsThorough { get; init; }

    /// <inheritdoc cref="CapacitySettings.Fixed"/>
    public IReadOnlyList<string> Fixed { get; init; } = [];

    /// <summary>How long a load must hold, in seconds; above 0. Null if the user named no horizon.</summary>
    public double? HorizonSeconds { get; init; }

    /// <summary>Adds the terms and the scenario of a study to its report. Does nothing if the study finished no scenario.</summary>
    /// <param name="study">The study.</param>
    /// <param name="settings">Its settings.</param>
    /// <param name="scenarios">All its scenarios.</param>
    /// <param name="folder">The folder of its report.</param>
    /// <exception cref="ReportFolderException">The files cannot be written.</exception>
    public static void Save(CapacityStudy study, CapacitySettings settings, IReadOnlyList<LoadedScenario> scenarios, string folder)
    {
        ArgumentNullException.ThrowIfNull(study);
        ArgumentNullException.ThrowIfNull(settings);
        if (study.Subject is not { } subject)
            return;
        LoadedScenario scenario = scenarios.First(s => s.Experiment.Name == subject.Name);
        var terms = new StudyTerms
        {
            ServiceLevel = study.ServiceLevel,
            Seeds = settings.SearchesEachSeed ? settings.SeedCount : null,
            IsThorough = settings.IsThorough,
            Fixed = settings.Fixed,
            HorizonSeconds = settings.Horizon?.Seconds,
        };
        try
        {
            // The scenario comes last, because readers take it as the sign that the study can be asked.
            AtomicFile.Replace(Path.Combine(folder, FileName), JsonText.Of(JsonSerializer.SerializeToNode(terms, Format)!));
            AtomicFile.Replace(Path.Combine(folder, ScenarioFileName), DesignFile.TextOfStudy(scenario, scenario.Reading));
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            throw new ReportFolderException(folder, $"{problem.Message.TrimEnd('.')}.", "Free space and permissions there.", problem);
        }
    }

    /// <summary>Reads the terms of a study.</summary>
    /// <exception cref="QuestionException">The file cannot be read, or has no valid terms.</exception>
    public static StudyTerms Read(string file)
    {
        const string Damaged = $"{FileName} of the study is damaged or cannot be read; run the study again";
        try
        {
            StudyTerms? terms = JsonSerializer.Deserialize<StudyTerms>(InputFile.ReadText(file, BytesMax), Format);
            if (terms?.Version > CurrentVersion)
                throw new QuestionException($"{FileName} of the study is from a later release; use that one, or run the study again");
            bool isInRange = terms is { Seeds: null or (>= 1 and <= CapacitySettings.SeedsMax), HorizonSeconds: null or > 0 };
            return isInRange && terms!.Fixed.All(key => key is not null) ? terms : throw new QuestionException(Damaged);
        }
        catch (Exception problem) when (problem is JsonException or IOException or UnauthorizedAccessException)
        {
            throw new QuestionException(Damaged, problem);
        }
    }

    /// <summary>The settings of a study on these terms. It searches for no other hardware, because no answer depends on that.</summary>
    internal CapacitySettings Settings(IReadOnlyList<Threshold> conditions) => new(conditions, Seeds ?? StudyRequest.SeedsDefault)
    {
        SearchesEachSeed = Seeds is not null,
        IsThorough = IsThorough,
        Fixed = Fixed,
        Horizon = HorizonSeconds is { } seconds ? Duration.FromSeconds(seconds) : null,
        PlansHardware = false,
    };
}
