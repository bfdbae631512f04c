using Aurigraph.History.Explorer.Results;
using Aurigraph.History.Explorer.Runs;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Capacity.Questions;

namespace Aurigraph.History.Explorer.Questions;

/// <summary>Finds what a question needs in the served folder: its scenario, the terms of its study, and the cache.</summary>
/// <param name="folder">The served folder, as the user named it.</param>
/// <param name="index">Its results.</param>
internal sealed class QuestionSource(string folder, ResultIndex index)
{
    /// <summary>The command of a question writes its report here, so that it does not replace the study that was asked.</summary>
    private const string ReportName = "what-if";

    private readonly ScenarioSource _scenarios = new(index);

    /// <summary>The controls for a scenario.</summary>
    /// <exception cref="QuestionException">There is no such scenario, or it is not valid.</exception>
    public IReadOnlyList<QuestionControl> Controls(string name) => QuestionControl.Of(Load(name));

    /// <summary>Checks a question, and calculates its bound.</summary>
    /// <exception cref="QuestionException">The question cannot be asked.</exception>
    public PreparedQuestion Prepare(QuestionRequest request)
    {
        LoadedScenario scenario = Load(request.Scenario);
        StudyTerms terms = TermsOf(request.Scenario);
        var inquiry = new Inquiry(scenario, terms with { ServiceLevel = request.ServiceLevel ?? terms.ServiceLevel }, request.WhatIf ?? "");

        // The cache lies beside the folder of a study, but nothing is written outside the served folder.
        string beside = Path.Combine([folder, .. request.Scenario.Split('/').SkipLast(2)]);
        return new PreparedQuestion(
            inquiry, Path.Combine(beside, CachingRunner.FolderName), inquiry.Command(Path.Combine(beside, ReportName)));
    }

    private LoadedScenario Load(string name)
    {
        ScenarioReading reading = _scenarios.Read(name, []);
        string file = _scenarios.IsOfResult(name) ? Path.Combine(folder, name) : name;
        return reading.IsValid ? new LoadedScenario(file, [], reading.Experiment, reading)
            : throw new QuestionException(reading.Errors[0].ToString());
    }

    private StudyTerms TermsOf(string name) =>
        _scenarios.IsOfResult(name) && index.Locate(name[..^StudyTerms.ScenarioFileName.Length] + StudyTerms.FileName) is { } file
            ? StudyTerms.Read(file) : new StudyTerms();
}
