using Aurigraph.Experiment;

namespace Aurigraph.Live.Nodes;

/// <summary>Gives a process the <see cref="NodeVariables"/>. A variable that is set already keeps its value.</summary>
public static class NodeEnvironment
{
    /// <summary>Adds the settings to the environment of a process that is about to start.</summary>
    /// <param name="environment">Its variables.</param>
    /// <param name="container">Its container; null if that is not known.</param>
    public static void AddTo(IDictionary<string, string?> environment, Container? container = null)
    {
        foreach ((string name, string value) in NodeVariables.MissingFrom(ValueOf, container))
            environment[name] = value;

        string? ValueOf(string name) => environment.TryGetValue(name, out string? value) ? value : null;
    }

    /// <summary>Gives this process the settings that it lacks, through a <see cref="ProgramRestart"/>.</summary>
    public static void RestartIfMissing() =>
        ProgramRestart.With(NodeVariables.MissingFrom(Environment.GetEnvironmentVariable, container: null));
}
