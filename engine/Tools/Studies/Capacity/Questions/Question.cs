using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Planning;

namespace Aurigraph.Studies.Capacity.Questions;

/// <summary>Asks what a scenario would sustain with some changes.</summary>
/// <param name="Text">The changes, separated by commas, such as <c>disk=nvme,clients=http</c>. They apply in that order.</param>
public sealed record Question(string Text)
{
    /// <summary>Whether the asker must not learn which files this machine has.</summary>
    internal bool IsClosed { get; init; }

    /// <summary>Why the text is no question, with a remedy; null if it is one.</summary>
    public string? Error => Changes()
        .Select(change => change is [{ Length: > 0 } word, { Length: > 0 } value] ? QuestionWords.Error(word, value, IsClosed)
            : "a word and a value were expected, for example disk=nvme, or disk=nvme,clients=http")
        .FirstOrDefault(error => error is not null);

    /// <summary>Applies a question without an <see cref="Error"/> to a scenario.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="problem">Why the changes give no valid scenario, or would not reach a simulation; otherwise empty.</param>
    /// <returns>Null if there is a problem.</returns>
    public LoadedScenario? Of(LoadedScenario scenario, out string problem)
    {
        try
        {
            problem = "";
            return AppliedTo(scenario);
        }
        catch (QuestionException refusal)
        {
            problem = refusal.Message;
            return null;
        }
    }

    private LoadedScenario AppliedTo(LoadedScenario scenario)
    {
        // No probe has faults or addresses, and they may name nodes that the question removes.
        List<string> pending = [.. DesignFile.WithoutNodeNames(scenario)], ofKeys = [];
        foreach (string[] change in Changes())
        {
            string[] settings = QuestionWords.Settings(scenario, change[0], change[1]);
            pending.AddRange(settings);
            ofKeys.AddRange(QuestionWords.IsKey(change[0]) ? settings : []);
            // Some keys are valid only together, so a step between them need not be.
            if (DesignFile.Changed(scenario, pending) is { } changed)
                (scenario, pending) = (changed, []);
        }
        if (pending.Count > 0 && DesignFile.Read(scenario, pending).Errors is [var error, ..])
            throw new QuestionException($"{error.Path}: {error.Message}".TrimStart(':', ' '));
        ScenarioWarning? idle = ofKeys.Count == 0 ? null
            : DesignFile.Read(scenario, ofKeys).Warnings.FirstOrDefault(warning => warning.Code == ScenarioWarning.NoEffect);
        return idle is null ? scenario : throw new QuestionException(char.ToLowerInvariant(idle.Text[0]) + idle.Text[1..].TrimEnd('.'));
    }

    /// <summary>Each change, split at its first equals sign. A comma within brackets belongs to a value.</summary>
    private IEnumerable<string[]> Changes()
    {
        int depth = 0, start = 0;
        for (int at = 0; at < Text.Length; at++)
        {
            depth += Text[at] switch { '[' or '{' => 1, ']' or '}' => -1, _ => 0 };
            if (Text[at] != ',' || depth > 0)
                continue;
            yield return Text[start..at].Split('=', 2, StringSplitOptions.TrimEntries);
            start = at + 1;
        }
        yield return Text[start..].Split('=', 2, StringSplitOptions.TrimEntries);
    }
}
