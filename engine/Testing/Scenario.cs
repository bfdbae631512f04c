using System.ComponentModel;
using System.Globalization;
using System.Runtime.InteropServices;
using Aurigraph.Applications;
using Aurigraph.Measurement;
using Aurigraph.Reports;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Hosting;
using Aurigraph.Simulation;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace Aurigraph.Sim.Testing;

/// <summary>A scenario with its overrides, ready to run.</summary>
public sealed class Scenario : IXunitSerializable
{
    private static readonly RunIdentity Identity = new(ProgramRelease.Version, new MachineEnvironment(
        RuntimeInformation.OSDescription, RuntimeInformation.ProcessArchitecture.ToString(), Environment.ProcessorCount,
        RuntimeInformation.FrameworkDescription));

    private string _file = "";
    private string[] _overrides = [];

    /// <summary>Only for xunit, which restores test cases from text.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Scenario()
    {
    }

    /// <summary>Names a scenario. <see cref="Run(CancellationToken)"/> reads it.</summary>
    /// <param name="file">A file relative to the test project, or the name of a catalog scenario.</param>
    public Scenario(string file)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(file);
        _file = file;
    }

    /// <summary>The nearest folder with a project file above the running tests; without one, the folder of the tests.</summary>
    internal static string ProjectFolder { get; } = FindProject(new DirectoryInfo(AppContext.BaseDirectory)) ?? AppContext.BaseDirectory;

    /// <summary>Returns this scenario with further overrides.</summary>
    /// <param name="overrides">Each is <c>path=value</c>, as for <c>--set</c>.</param>
    public Scenario With(params string[] overrides) => new(_file) { _overrides = [.. _overrides, .. overrides] };

    /// <summary>Simulates the scenario in virtual time. Writes no files.</summary>
    /// <param name="cancellation">Cancels the run.</param>
    /// <exception cref="XunitException">The scenario has errors. The message lists them all.</exception>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    public ScenarioRun Run(CancellationToken cancellation = default) => SimulateAsOnNodes(null, cancellation);

    /// <summary>Simulates a scenario that selects your own application. Nodes execute the application's code, and its invariant is
    /// checked, only with <c>simulation.detail: full</c>. Parallel tests may use different objects with the same name.</summary>
    /// <param name="application">The application.</param>
    /// <param name="cancellation">Cancels the run.</param>
    /// <exception cref="XunitException">The scenario or the application has errors, or the scenario does not select the
    /// application.</exception>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    public ScenarioRun Run(IApplication application, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(application);
        return HostedApplication.Of(application).During(() => SimulateAsOnNodes(application, cancellation));
    }

    /// <summary>Nodes use the invariant culture, whatever the language of their machine.</summary>
    private ScenarioRun SimulateAsOnNodes(IApplication? application, CancellationToken cancellation)
    {
        (CultureInfo formats, CultureInfo language) = (CultureInfo.CurrentCulture, CultureInfo.CurrentUICulture);
        CultureInfo.CurrentCulture = CultureInfo.CurrentUICulture = CultureInfo.InvariantCulture;
        try
        {
            return Simulate(application, cancellation);
        }
        finally
        {
            (CultureInfo.CurrentCulture, CultureInfo.CurrentUICulture) = (formats, language);
        }
    }

    private ScenarioRun Simulate(IApplication? application, CancellationToken cancellation)
    {
        string path = Path.GetFullPath(_file, ProjectFolder);
        string source = File.Exists(path) || Path.HasExtension(path) ? path : _file;
        ScenarioReading reading = ScenarioReader.Read(source, _overrides);
        if (!reading.IsValid)
            throw new XunitException(string.Join('\n', reading.Errors));
        if (application is not null && reading.Experiment.OwnApplication() is null)
            throw new XunitException($"{source} does not select the application; add `application: {application.Name}`.");
        var events = new RareEvents();
        RunResult result = SimulationRun.Execute(reading.Experiment, Identity, -1, events, null, cancellation).Result;
        cancellation.ThrowIfCancellationRequested();
        if (application is not null)
            result = result with { Warnings = [.. reading.Warnings.Select(w => new Warning(w.Code, w.Text)).Union(result.Warnings)] };
        string program = application?.GetType().Assembly.GetName().Name ?? ProgramName.Tool;
        string command = $"{program} run {Quote(source)}{string.Concat(_overrides.Select(o => $" --set {Quote(o)}"))}";
        return new ScenarioRun(reading.Experiment, ResultCompletion.Complete(result, reading.Experiment), events, command);
    }

    /// <summary>The file and the overrides; they name the test case.</summary>
    public override string ToString() => string.Join(' ', _overrides.Prepend(_file));

    void IXunitSerializable.Serialize(IXunitSerializationInfo info)
    {
        info.AddValue("file", _file);
        info.AddValue("overrides", _overrides);
    }

    void IXunitSerializable.Deserialize(IXunitSerializationInfo info) =>
        (_file, _overrides) = (info.GetValue<string>("file"), info.GetValue<string[]>("overrides"));

    private static string? FindProject(DirectoryInfo? folder) => folder is null ? null
        : folder.EnumerateFiles("*.??proj", new EnumerationOptions { IgnoreInaccessible = true }).Any() ? folder.FullName
        : FindProject(folder.Parent);

    private static string Quote(string word) => $"'{word.Replace("'", "'\\''", StringComparison.Ordinal)}'";
}
