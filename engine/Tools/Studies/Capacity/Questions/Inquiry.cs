using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Planning;

namespace Aurigraph.Studies.Capacity.Questions;

/// <summary>One question that was checked against its scenario, and what is known about it without a simulation.</summary>
public sealed class Inquiry
{
    private readonly LoadedScenario _changed;

    /// <summary>Checks a question, and calculates its bound.</summary>
    /// <param name="scenario">The scenario. If it was read without access to files, the question has none either.</param>
    /// <param name="terms">How the answer is judged.</param>
    /// <param name="text">The changes, as <c>--what-if</c> takes them; empty to ask about the scenario as it is.</param>
    /// <exception cref="QuestionException">The question or the terms are not valid for the scenario, or the simulations would not fit
    /// into the memory of this machine.</exception>
    public Inquiry(LoadedScenario scenario, StudyTerms terms, string text)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(terms);
        Scenario = scenario;
        Question = string.IsNullOrWhiteSpace(text) ? null : new Question(text) { IsClosed = scenario.Reading.IsClosed };
        Study = RequestOf(scenario, terms);
        _changed = Question is null ? scenario : Applied(Question, scenario);
        if (scenario.Experiment.Live.Slowdown != 1)
            throw new QuestionException("a study is about full speed and takes no scale model; remove live.slowdown from the scenario");
        PeakBytes = Math.Max(SimulationMemory.Peak(scenario.Experiment), SimulationMemory.Peak(_changed.Experiment));
        if (RunEstimate.MemoryShortage("the largest run", PeakBytes, ThisMachine.Memory) is { } shortage)
            throw new QuestionException($"{shortage}; ask for fewer nodes or accounts");
        BoundTps = StudyRun.Calculated(_changed.Experiment)?.Tps;
    }

    /// <summary>The lowest ceiling of the changed scenario, in transactions per second. It is 0 if the scenario does not fit its memory,
    /// and null if nothing limits the rate.</summary>
    public double? BoundTps { get; }

    /// <summary>The estimated memory of the largest simulation, in bytes.</summary>
    public double PeakBytes { get; }

    /// <summary>The scenario without the changes.</summary>
    internal LoadedScenario Scenario { get; }

    /// <summary>Null if nothing is changed.</summary>
    internal Question? Question { get; }

    /// <summary>The study of the scenario without the changes.</summary>
    internal StudyRequest Study { get; }

    /// <summary>Whether another question is about an equal scenario on equal terms, so that both have the same study.</summary>
    internal bool HasStudyOf(Inquiry other) =>
        Scenario.Reading.ResolvedYaml == other.Scenario.Reading.ResolvedYaml && Study.ReplayCommand == other.Study.ReplayCommand;

    /// <summary>Whether another question has the same answer, because its changes, its scenario and its terms are equal.</summary>
    public bool Repeats(Inquiry other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return Question == other.Question && HasStudyOf(other);
    }

    /// <summary>The text of a file with the changed scenario. It refers to no other file.</summary>
    public string ScenarioText() => DesignFile.TextOfStudy(_changed, _changed.Reading);

    /// <summary>The command that gives the same answer, with shell quoting.</summary>
    /// <param name="folder">The folder for its report.</param>
    public string Command(string folder)
    {
        StudyRequest asking = Study with { Files = [ReplayCommand.Word(Scenario.File)], Questions = Question is null ? [] : [Question] };
        return $"{asking.ReplayCommand} --out {ReplayCommand.Word(folder)}";
    }

    private static LoadedScenario Applied(Question question, LoadedScenario scenario) => question.Error is { } error
        ? throw new QuestionException(error) : question.Of(scenario, out string problem) ?? throw new QuestionException(problem);

    private static StudyRequest RequestOf(LoadedScenario scenario, StudyTerms terms)
    {
        IReadOnlyList<string> errors = [];
        IReadOnlyList<Threshold> conditions = terms.ServiceLevel is null
            ? DefaultServiceLevel.Standard.Conditions : ServiceLevelReader.Read(terms.ServiceLevel, out errors);
        if (errors.Concat(KindMetrics.UnknownKinds(conditions, scenario.Experiment.Workload)).FirstOrDefault() is { } error)
            throw new QuestionException($"service level: {error}");
        return new StudyRequest([scenario.File], scenario.Overrides, terms.Settings(conditions), terms.ServiceLevel);
    }
}
