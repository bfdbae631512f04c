using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios;

/// <summary>Collects the errors of a file, so that all of them can be reported at once.</summary>
internal sealed class ScenarioErrors
{
    /// <summary>Errors that are kept. Any further ones are only counted.</summary>
    public const int Limit = 100;

    /// <summary>Longest key and message, in characters. Only those that quote overlong input reach these.</summary>
    private const int PathMax = 300, MessageMax = 2_000;

    private readonly List<ScenarioError> _errors = [];
    private int _beyond;

    /// <summary>Number of errors, including those that were only counted.</summary>
    public int Count => _errors.Count + _beyond;

    /// <summary>Adds an error at the position of a node.</summary>
    public void Add(SourceNode at, string path, string message) => Add(at.File, at.Line, at.Column, path, message);

    /// <summary>Adds an error at a position. Line 0 means the whole file. Duplicates are ignored.</summary>
    public void Add(SourceFile file, int line, int column, string path, string message)
    {
        Add(new ScenarioError(file.Name, file.IsOverride ? 0 : line, file.IsOverride ? 0 : column, path, message));
    }

    /// <summary>Adds the errors of another file. Duplicates are ignored.</summary>
    public void Add(IEnumerable<ScenarioError> errors)
    {
        foreach (ScenarioError error in errors)
            Add(error);
    }

    private void Add(ScenarioError error)
    {
        error = error with { Path = PrintableText.Short(error.Path, PathMax), Message = PrintableText.Short(error.Message, MessageMax) };
        if (_errors.Contains(error))
            return;
        if (_errors.Count < Limit)
            _errors.Add(error);
        else
            _beyond++;
    }

    /// <summary>All errors, grouped by file and sorted by position.</summary>
    public IReadOnlyList<ScenarioError> ToList()
    {
        var files = _errors.Select(f => f.File).Distinct().ToList();
        var sorted = _errors.OrderBy(f => files.IndexOf(f.File)).ThenBy(f => f.Line).ThenBy(f => f.Column).ToList();
        if (_beyond > 0)
            sorted.Add(new ScenarioError(sorted[^1].File, 0, 0, "", $"and {_beyond} more; correct these first"));
        return sorted;
    }
}
